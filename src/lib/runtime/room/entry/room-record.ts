/** What a seat stores about each room that it was in, to find it again after a reload. */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/client.ts';
import { buildVersion } from '#runtime/version/version.ts';
import { peerPlaceSchema, type PeerPlace } from './rendezvous.ts';
import type { Seat } from '../seats/seats.ts';

const recordKey = (code: string): string => `door/${code}`;

const roomRecordSchema = v.strictObject({
  facilitator: replicaIdSchema,
  wantsSeat: v.boolean(),
  /** Whether the seat was in the hall last. */
  isInHall: v.boolean(),
  /** Absent: the page's own server. */
  peers: v.exactOptional(peerPlaceSchema),
});
export type RoomRecord = v.InferOutput<typeof roomRecordSchema>;

/** `null` if the seat was never in the room with this code. */
export async function roomRecordOf(seat: Seat, code: string): Promise<RoomRecord | null> {
  const kept = await seat.get(recordKey(code));
  const record = v.safeParse(roomRecordSchema, kept.ok ? kept.value : undefined);
  return record.success ? record.output : null;
}

export async function keepRoomRecord(seat: Seat, code: string, record: RoomRecord): Promise<void> {
  await seat.put(recordKey(code), record);
}

/** Stores whether this member wants a seat in the room. */
export async function keepWantsSeat(seat: Seat, code: string, wantsSeat: boolean): Promise<void> {
  const record = await roomRecordOf(seat, code);
  if (record) await keepRoomRecord(seat, code, { ...record, wantsSeat });
}

/** Stores this page's version with the seat. Resolves to whether an earlier page used the seat with another version. */
export async function keepVersion(seat: Seat): Promise<boolean> {
  const kept = await seat.get('version');
  if (!kept.ok || kept.value === buildVersion) return false;
  await seat.put('version', buildVersion);
  return seat.pageIncarnation > 1;
}

/** The PeerServer of the seat's room; `null` if the room uses the page's own server. */
export async function peersOf(seat: Seat): Promise<PeerPlace | null> {
  return (await roomRecordOf(seat, seat.room))?.peers ?? null;
}
