/** What a seat stores about each room that it was in, to find it again after a reload. */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { buildVersion } from '#runtime/version/version.ts';
import { peerServerConfigSchema, type PeerServerConfig } from './rendezvous.ts';
import type { Seat } from '../seats/seats.ts';

const recordKey = (code: string): string => `door/${code}`;

const roomRecordSchema = v.strictObject({
  facilitator: replicaIdSchema,
  wantsSeat: v.boolean(),
  /** Whether the seat was in the hall last. */
  isInHall: v.boolean(),
  /** The room's PeerServer. Absent if the room uses the page's own server. */
  peers: v.exactOptional(peerServerConfigSchema),
});
export type RoomRecord = v.InferOutput<typeof roomRecordSchema>;

/** Loads the seat's record of the room with this code; `null` if the seat was never in that room. */
export async function loadRoomRecord(seat: Seat, code: string): Promise<RoomRecord | null> {
  const stored = await seat.get(recordKey(code));
  const record = v.safeParse(roomRecordSchema, stored.ok ? stored.value : undefined);
  return record.success ? record.output : null;
}

export async function saveRoomRecord(seat: Seat, code: string, record: RoomRecord): Promise<void> {
  await seat.put(recordKey(code), record);
}

/** Stores whether this member wants a seat in the room. */
export async function saveWantsSeat(seat: Seat, code: string, wantsSeat: boolean): Promise<void> {
  const record = await loadRoomRecord(seat, code);
  if (record) await saveRoomRecord(seat, code, { ...record, wantsSeat });
}

/** Stores this page's version with the seat. Resolves to whether an earlier page used the seat with another version. */
export async function saveBuildVersion(seat: Seat): Promise<boolean> {
  const stored = await seat.get('version');
  if (!stored.ok || stored.value === buildVersion) return false;
  await seat.put('version', buildVersion);
  return seat.pageIncarnation > 1;
}

/** The PeerServer of the seat's room; `null` if the room uses the page's own server. */
export async function loadPeerServerConfig(seat: Seat): Promise<PeerServerConfig | null> {
  return (await loadRoomRecord(seat, seat.room))?.peers ?? null;
}
