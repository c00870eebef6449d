/**
 * Queues the guests' writes, which the host's client sends to the cluster. Each guest can have one write queued, and
 * only one small batch is in flight. So a hall of any size adds at most one batch every two seconds.
 */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type {
  HallGuestUpdate,
  HallPut,
  HallWriteOutcome,
  HallWriteAvailability,
} from './messages.ts';
import type { HallStoreSpace, SpaceUser } from './store-space.ts';

export const hallWriteLimits = {
  batchMax: 8,
  batchEveryMs: 2_000,
  /**
   * The queue's capacity: ten seconds of writes. A full queue still accepts a guest who retries after `busy`. It also
   * accepts any guest if few queued writes are from guests who joined earlier.
   */
  queueMax: 40,
  /** The minimum wait between two writes of a guest. The wait grows with the load: see {@link pauseAmong}. */
  pauseMsMin: 5_000,
  /** After this timeout, a queued write is refused, and a submitted write gets the outcome `unknown`. */
  timeoutMs: 15_000,
} as const;

const msPerWrite = hallWriteLimits.batchEveryMs / hallWriteLimits.batchMax;
/** How long a guest stays in the list of recent writers after its pause ends, in ms. */
const activeMs = 30_000;

export interface HallWriteQueueOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly space: Pick<HallStoreSpace, 'hasRoom' | 'take'>;
  /** How many guests came before this one. */
  readonly placeOf: (guest: MemberId) => number;
  readonly writing: () => HallWriteAvailability;
  /** Sends the put to the cluster, and returns the id of its answer. */
  readonly submit: (put: HallPut, writer: MemberId) => number;
  /** Called when the outcome of this guest's write changes. */
  readonly changed: (guest: MemberId) => void;
}

interface GuestWrite {
  readonly guest: SpaceUser;
  readonly id: number;
  readonly put: HallPut;
  /** When the write arrived or, once it is submitted, when it was submitted. */
  at: number;
  outcome: HallWriteOutcome;
}

interface Writer {
  readonly last: GuestWrite;
  pausedUntil: number;
  /** When the guest sent its first write that was refused as `busy`. Reset to `null` when one is submitted. */
  waitsSince: number | null;
}

/**
 * A fair queue for guests' writes. Half of each batch goes to the guests who joined earliest, and only earlier writers
 * can make a guest's pause long. So an attacker's script takes little from guests who joined before it. The other half
 * goes to the longest waiting: a guest refused as `busy` keeps its position for its next try, so nobody starves.
 */
export class HallWriteQueue {
  readonly #options: HallWriteQueueOptions;
  /** The guests who wrote recently, or tried to. */
  readonly #writers = new Map<MemberId, Writer>();
  #queue: GuestWrite[] = [];
  /** Writes in flight, by request id. The client retries them until they are answered, and the next batch waits. */
  readonly #submitted = new Map<number, GuestWrite>();
  #submittedAt = -Infinity;

  constructor(options: HallWriteQueueOptions) {
    this.#options = options;
  }

  updateFor(guest: MemberId): Pick<HallGuestUpdate, 'write' | 'writeInMs'> {
    const writer = this.#writers.get(guest);
    if (!writer) return { write: null, writeInMs: 0 };
    const { id, outcome } = writer.last;
    const writeInMs = Math.max(0, Math.ceil(writer.pausedUntil - this.#options.clock.now()));
    return { write: { id, outcome }, writeInMs };
  }

  /** Queues or refuses a write. It is ignored while another write of the same guest is pending. */
  add(guest: MemberId, id: number, put: HallPut): void {
    const now = this.#options.clock.now();
    const known = this.#writers.get(guest);
    if (known?.last.id === id || known?.last.outcome.type === 'waiting') return;
    const user = { id: guest, place: this.#options.placeOf(guest) };
    const why = this.#refusal(user, put, now);
    const outcome: HallWriteOutcome = why ? { type: 'refused', why } : { type: 'waiting' };
    const last = { guest: user, id, put, at: now, outcome };
    const writer = { pausedUntil: now, waitsSince: null, ...known, last };
    this.#writers.set(guest, writer);
    if (why === 'busy') this.#reserveTurn(writer, now);
    if (why !== null) return;
    this.#enqueue(writer, now);
    this.tick();
  }

  /** Handles the cluster's answer to command `id`. Returns whether that command was a write of the hall. */
  settle(id: number, answer: { readonly index: number; readonly result: Result }): boolean {
    const write = this.#submitted.get(id);
    if (!write) return false;
    this.#submitted.delete(id);
    this.#end(write, { type: 'answered', index: answer.index, result: answer.result });
    return true;
  }

  /** Marks all writes in flight as `unknown`: the old epoch's client is gone, so no answer will come. */
  endEpoch(): void {
    for (const write of this.#submitted.values()) this.#end(write, { type: 'unknown' });
    this.#submitted.clear();
  }

  /** Drops what a removed guest has in the queue. */
  forget(guest: MemberId): void {
    this.#queue = this.#queue.filter((write) => write.guest.id !== guest);
    this.#writers.delete(guest);
  }

  /** Submits the next batch if it is due. To be called several times a second. */
  tick(): void {
    const { clock, writing, space, submit } = this.#options;
    const now = clock.now();
    this.#expire(now, writing());
    const isDue =
      this.#submitted.size === 0 && now - this.#submittedAt >= hallWriteLimits.batchEveryMs;
    for (const write of isDue ? this.#takeBatch() : []) {
      this.#writerOf(write).waitsSince = null;
      if (!space.hasRoom(write.guest, write.put)) {
        this.#end(write, { type: 'refused', why: 'full' });
        continue;
      }
      space.take(write.guest, write.put);
      this.#submittedAt = write.at = now;
      this.#submitted.set(submit(write.put, write.guest.id), write);
    }
  }

  #takeBatch(): GuestWrite[] {
    const { batchMax } = hallWriteLimits;
    const earliest = this.#queue
      .toSorted((a, b) => a.guest.place - b.guest.place)
      .slice(0, batchMax / 2);
    const batch = [...new Set([...earliest, ...this.#queue])].slice(0, batchMax);
    const taken = this.#queue.filter((write) => batch.includes(write));
    this.#queue = this.#queue.filter((write) => !batch.includes(write));
    return taken;
  }

  #refusal(guest: SpaceUser, put: HallPut, now: number): Refusal | null {
    const { queueMax } = hallWriteLimits;
    const writer = this.#writers.get(guest.id);
    const writing = this.#options.writing();
    if (writing !== 'open') return writing;
    if (writer && now < writer.pausedUntil) return 'quota';
    if (!this.#options.space.hasRoom(guest, put)) return 'full';
    const hasTurn = writer !== undefined && writer.waitsSince !== null;
    const earlier = this.#queue.filter((write) => write.guest.place < guest.place);
    return hasTurn || this.#queue.length < queueMax || earlier.length < queueMax / 2
      ? null
      : 'busy';
  }

  #enqueue(writer: Writer, now: number): void {
    const pauseMs = pauseAmong([...this.#writers.values()], writer);
    writer.pausedUntil = now + Math.max(hallWriteLimits.pauseMsMin, pauseMs);
    const since = (write: GuestWrite): number => this.#writerOf(write).waitsSince ?? write.at;
    this.#queue = [...this.#queue, writer.last].toSorted((a, b) => since(a) - since(b));
  }

  #reserveTurn(writer: Writer, now: number): void {
    writer.waitsSince ??= writer.last.at;
    const waiting = [...this.#writers.values()].filter(({ waitsSince }) => waitsSince !== null);
    writer.pausedUntil = now + pauseAmong(waiting, writer);
  }

  /** Returns the record of a queued write's author. It always exists, because it expires later than the write. */
  #writerOf({ guest }: GuestWrite): Writer {
    return this.#writers.get(guest.id) as Writer;
  }

  #expire(now: number, writing: HallWriteAvailability): void {
    const isLate = ({ at }: GuestWrite): boolean => now - at > hallWriteLimits.timeoutMs;
    const why = writing === 'open' ? 'busy' : writing;
    const refused = this.#queue.filter((write) => writing !== 'open' || isLate(write));
    this.#queue = this.#queue.filter((write) => !refused.includes(write));
    for (const write of refused) {
      if (why === 'busy') this.#reserveTurn(this.#writerOf(write), now);
      this.#end(write, { type: 'refused', why });
    }
    for (const write of this.#submitted.values()) {
      if (write.outcome.type === 'waiting' && isLate(write)) this.#end(write, { type: 'unknown' });
    }
    for (const [guest, { last, pausedUntil }] of this.#writers) {
      if (now - Math.max(pausedUntil, last.at) > activeMs) this.#writers.delete(guest);
    }
  }

  #end(write: GuestWrite, outcome: HallWriteOutcome): void {
    write.outcome = outcome;
    this.#options.changed(write.guest.id);
  }
}

/**
 * How long `writer` must wait before its next write, in ms: the time that it takes to submit one write from each of
 * `writers`. The wait is at most one batch interval per writer who joined earlier.
 */
function pauseAmong(writers: readonly Writer[], writer: Writer): number {
  const earlier = writers.filter(({ last }) => last.guest.place < writer.last.guest.place);
  return Math.min(writers.length * msPerWrite, earlier.length * hallWriteLimits.batchEveryMs);
}

type Refusal = Extract<HallWriteOutcome, { type: 'refused' }>['why'];
