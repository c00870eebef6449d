/**
 * The seats of this browser: creates, reopens, offers and forgets them. A seat is held by one tab at a time (seat-claim.ts);
 * its key, its counters and its log are one database (tab/storage/seat-db.ts).
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import { deleteAllRecordings, deleteRecordings } from '#runtime/tab/storage/recording-db.ts';
import { deleteSeatDb, type OpenDbFailure } from '#runtime/tab/storage/seat-db.ts';
import {
  addToSeatIndex,
  listAllSeatIds,
  removeFromSeatIndex,
  dropSeatOfTab,
  seatOfTab,
  setSeatOfTab,
} from '#runtime/tab/storage/seat-index.ts';
import { SeatRecords, type SeatMetadata } from '#runtime/tab/storage/seat-records.ts';
import { claimNewSeat, claimSeat, isSeatHeld, type SeatLock } from '../entry/seat-claim.ts';
import { generateIdentity } from './identity.ts';
import { Seat } from './seat.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { delay } from '#runtime/platform/clock.ts';

export { Seat } from './seat.ts';

export type SeatRole = SeatMetadata['role'];

export interface NewSeat {
  /** Code of the room; empty while it has none ({@link Seat.setRoom}). */
  readonly room: string;
  readonly name: string;
  readonly role: SeatRole;
}

export type SeatOutcome =
  | { readonly ok: true; readonly seat: Seat }
  /**
   * `none`: this tab never had a seat here. `held`: another tab has it, so this one is a duplicate. `lost`: its disk is
   * gone, so this person can only continue as a new member. `otherVersion`: the same, but the disk is still there, and
   * another version of Synod can open it. `failed`: it may work later. `error` is the same in words.
   */
  | {
      readonly ok: false;
      readonly why: 'none' | 'held' | OpenDbFailure['why'];
      readonly error: string;
    };

/** "You were Ana here": a seat of this browser that no tab holds. */
export type ResumableSeat = Pick<SeatMetadata, 'id' | 'name' | 'room' | 'role' | 'lastSeen'>;

/** Creates a seat with a new key and a new database. From now on it is this tab's seat in that room. */
export async function createSeat(
  platform: PagePlatform,
  { room, name, role }: NewSeat,
): Promise<SeatOutcome> {
  const identity = await generateIdentity(platform);
  const claimed = await claimNewSeat(platform, identity.id);
  if (!claimed.ok) return { ok: false, why: 'failed', error: claimed.error };
  const now = platform.clock.wallClock();
  const facts: SeatMetadata = {
    id: identity.id,
    secretKey: bytesToHex(identity.secretKey),
    publicKey: bytesToHex(identity.publicKey),
    room,
    name,
    role,
    pageIncarnation: 1,
    replicaIncarnation: 0,
    createdAt: now,
    lastSeen: now,
  };
  const gone = new PendingNotice();
  const created = await SeatRecords.create(platform, facts, gone.fire);
  if (created.ok) return registerSeat(platform, claimed.claim, created, gone);
  claimed.claim.release();
  return { ok: false, why: 'failed', error: created.error };
}

/** Opens a seat of this browser. Stores the new page incarnation before anybody can use it. */
export async function openSeat(platform: PagePlatform, id: MemberId): Promise<SeatOutcome> {
  const claimed = await claimSeat(platform, id);
  if (!claimed.ok) {
    return { ok: false, why: claimed.held ? 'held' : 'failed', error: claimed.error };
  }
  const refuse = (why: OpenDbFailure['why'], error: string): SeatOutcome => {
    claimed.claim.release();
    return { ok: false, why, error };
  };
  const gone = new PendingNotice();
  const opened = await SeatRecords.open(platform, id, gone.fire);
  if (!opened.ok) return refuse(opened.why, opened.error);
  const { records } = opened;
  const updated = await records.update((facts) => ({
    ...facts,
    pageIncarnation: facts.pageIncarnation + 1,
    lastSeen: platform.clock.wallClock(),
  }));
  if (updated.ok)
    return registerSeat(platform, claimed.claim, { records, facts: updated.facts }, gone);
  records.close();
  return refuse('failed', updated.error);
}

/** How long the old page may still hold its seat after a reload, in ms: a busy browser ends it late. */
const endingMs = 20_000;
const againMs = 200;

/**
 * After a reload: reopens the seat that this tab held in `room`. In a copy of a tab that fails with `held`, and the
 * copy forgets the seat.
 */
export async function resumeSeat(platform: PagePlatform, room: string): Promise<SeatOutcome> {
  const id = seatOfTab(platform, room);
  if (!id) return { ok: false, why: 'none', error: 'This tab has no seat in this room yet.' };
  const { clock } = platform;
  const until = clock.now() + (platform.isReloaded() ? endingMs : 0);
  for (;;) {
    const outcome = await openSeat(platform, id);
    if (outcome.ok || outcome.why !== 'held') return outcome;
    if (clock.now() >= until) {
      dropSeatOfTab(platform, id);
      return outcome;
    }
    await delay(clock, againMs);
  }
}

/**
 * Whether this browser has the disk of `id`, as that of a bot in `room`; `null` if it cannot tell now. A room config may
 * call any key a bot, also that of a person in another room.
 */
export async function hasBotSeat(
  platform: PagePlatform,
  id: MemberId,
  room: string,
): Promise<boolean | null> {
  const opened = await SeatRecords.open(platform, id);
  if (!opened.ok) return opened.why === 'failed' ? null : false;
  opened.records.close();
  return opened.facts.role === 'bot' && opened.facts.room === room;
}

/** The seats that no tab holds, of one room or of all, last used first. Without bots: see bots.ts. */
export async function listResumableSeats(
  platform: PagePlatform,
  room?: string,
): Promise<ResumableSeat[]> {
  const facts = await Promise.all(
    (await listAllSeatIds(platform)).map((id) => readFacts(platform, id)),
  );
  const here = facts
    .filter((seat) => seat !== null)
    .filter(({ role }) => role === 'member' || role === 'facilitator')
    .filter((seat) => seat.room === (room ?? seat.room));
  const held = await Promise.all(here.map((seat) => isSeatHeld(platform, seat.id)));
  return here
    .filter((_, position) => !held[position])
    .map(({ id, name, room, role, lastSeen }) => ({ id, name, room, role, lastSeen }))
    .sort((a, b) => b.lastSeen - a.lastSeen);
}

/** An error message if this browser has a seat of another version, which {@link listResumableSeats} omits; else empty. */
export async function seatVersionProblem(platform: PagePlatform): Promise<string> {
  for (const id of await listAllSeatIds(platform)) {
    const opened = await SeatRecords.open(platform, id);
    if (opened.ok) opened.records.close();
    else if (opened.why === 'otherVersion') return opened.error;
  }
  return '';
}

/** Deletes key, log and recordings of one seat. Tabs that hold it close its disk, and learn of it by {@link Seat.onGone}. */
export async function forgetSeat(platform: PagePlatform, id: MemberId): Promise<PersistOutcome> {
  const outcome = await deleteSeatDb(platform, id);
  if (!outcome.ok) return outcome;
  removeFromSeatIndex(platform, id);
  dropSeatOfTab(platform, id);
  const { tabStorage } = platform;
  for (const key of tabStorage.keys()) if (key.includes(id)) tabStorage.drop(key);
  await deleteRecordings(platform, id);
  return outcome;
}

/** Deletes every key, log and recording of this browser. `left`: seats that a tab did not release. */
export async function forgetAllSeats(
  platform: PagePlatform,
): Promise<{ deleted: number; left: MemberId[] }> {
  const ids = await listAllSeatIds(platform);
  const outcomes = await Promise.all(ids.map((id) => forgetSeat(platform, id)));
  const left = ids.filter((_, position) => !outcomes[position]?.ok);
  await deleteAllRecordings(platform);
  return { deleted: ids.length - left.length, left };
}

/**
 * Deletes the disk of this seat, and creates a new member with the same name: the old key with an empty log could vote
 * twice. The old seat's replica must be stopped first.
 */
export async function wipeSeat(platform: PagePlatform, seat: Seat): Promise<SeatOutcome> {
  const { room, name, role } = seat;
  seat.close();
  const forgotten = await forgetSeat(platform, seat.id);
  if (!forgotten.ok) return { ok: false, why: 'failed', error: forgotten.error };
  return createSeat(platform, { room, name, role });
}

async function readFacts(platform: PagePlatform, id: MemberId): Promise<SeatMetadata | null> {
  const opened = await SeatRecords.open(platform, id);
  if (!opened.ok) {
    if (opened.why === 'lost') removeFromSeatIndex(platform, id);
    return null;
  }
  opened.records.close();
  return opened.facts;
}

interface Opened {
  readonly records: SeatRecords;
  readonly facts: SeatMetadata;
}

async function registerSeat(
  platform: PagePlatform,
  claim: SeatLock,
  opened: Opened,
  gone: PendingNotice,
): Promise<SeatOutcome> {
  const seat = await Seat.from(platform, claim, opened.records, opened.facts);
  gone.subscribe((why) => seat.lose(why));
  if (seat.room !== '' && seat.role !== 'bot') setSeatOfTab(platform, seat.room, seat.id);
  addToSeatIndex(platform, seat.id);
  return { ok: true, seat };
}

/** Buffers one notification, which may fire before its listener is registered. */
class PendingNotice {
  #why: string | null = null;
  #listener: ((why: string) => void) | null = null;

  readonly fire = (why: string): void => {
    this.#why = why;
    this.#listener?.(why);
  };

  subscribe(listener: (why: string) => void): void {
    this.#listener = listener;
    if (this.#why !== null) listener(this.#why);
  }
}
