/**
 * The hall's writes, which the host's client sends to the cluster. They wait in one queue, one of each guest, and go
 * in small batches, one at a time. So the hall adds at most one batch in two seconds, however large it is.
 */
import type { Result } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type {
  HallGuestUpdate,
  HallPut,
  HallWriteOutcome,
  HallWriteAvailability,
} from './messages.ts';

export const hallWriteLimits = {
  batchMax: 8,
  batchEveryMs: 2_000,
  /** Ten seconds of writes. Beyond that, only a guest whose turn has come gets in. */
  queueMax: 40,
  /** A guest's pause after a write. It grows when many write: see {@link HallWriteQueue}. */
  pauseMsMin: 5_000,
  /** After this long a write in the queue is refused, and the outcome of one in the cluster is unknown. */
  timeoutMs: 15_000,
} as const;

const msPerWrite = hallWriteLimits.batchEveryMs / hallWriteLimits.batchMax;
/** A guest counts as a writer for this long after its pause, in ms. */
const activeMs = 30_000;

export interface HallWriteQueueOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly writing: () => HallWriteAvailability;
  /** Sends the put to the cluster, and returns the id of its answer. */
  readonly submit: (put: HallPut, writer: MemberId) => number;
  /** The outcome of this guest's write has changed. */
  readonly changed: (guest: MemberId) => void;
}

interface GuestWrite {
  readonly guest: MemberId;
  readonly id: number;
  readonly put: HallPut;
  /** When it came, and later when it was submitted. */
  at: number;
  outcome: HallWriteOutcome;
}

interface Writer {
  readonly last: GuestWrite;
  pausedUntil: number;
  /** When it first found the hall too busy since its last write was submitted; `null` if it has not. */
  waitsSince: number | null;
}

/**
 * With n writers, each pauses as long as n writes take. So a script gets no more than a person. A guest who finds the
 * hall too busy gets a turn, and then goes before all who began to wait later. So nobody is refused for ever.
 */
export class HallWriteQueue {
  readonly #options: HallWriteQueueOptions;
  /** The guests who wrote recently, or tried to. */
  readonly #writers = new Map<MemberId, Writer>();
  #queue: GuestWrite[] = [];
  /** By the id of the answer. The client repeats them until it has one, so they block the next batch. */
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

  /** Queues or refuses a write. While one of this guest waits, no other counts. */
  add(guest: MemberId, id: number, put: HallPut): void {
    const now = this.#options.clock.now();
    const known = this.#writers.get(guest);
    if (known?.last.id === id || known?.last.outcome.type === 'waiting') return;
    const why = this.#refusal(known, now);
    const outcome: HallWriteOutcome = why ? { type: 'refused', why } : { type: 'waiting' };
    const last = { guest, id, put, at: now, outcome };
    const writer = { pausedUntil: now, waitsSince: null, ...known, last };
    this.#writers.set(guest, writer);
    if (why === 'busy') this.#reserveTurn(writer, now);
    if (why === null) this.#enqueue(writer, now);
    this.tick();
  }

  /** The cluster has answered. Returns whether it was a write of the hall. */
  settle(id: number, answer: { readonly index: number; readonly result: Result }): boolean {
    const write = this.#submitted.get(id);
    if (!write) return false;
    this.#submitted.delete(id);
    this.#end(write, { type: 'answered', index: answer.index, result: answer.result });
    return true;
  }

  /** The client of the old epoch is gone, and no answer will come. */
  endEpoch(): void {
    for (const write of this.#submitted.values()) this.#end(write, { type: 'unknown' });
    this.#submitted.clear();
  }

  /** Drops what a removed guest has in the queue. */
  forget(guest: MemberId): void {
    this.#queue = this.#queue.filter((write) => write.guest !== guest);
    this.#writers.delete(guest);
  }

  /** Submits the next batch if it is due. To be called several times a second. */
  tick(): void {
    const { clock, writing, submit } = this.#options;
    const now = clock.now();
    this.#expire(now, writing());
    const isDue =
      this.#submitted.size === 0 && now - this.#submittedAt >= hallWriteLimits.batchEveryMs;
    for (const write of isDue ? this.#queue.splice(0, hallWriteLimits.batchMax) : []) {
      this.#submittedAt = write.at = now;
      this.#writerOf(write).waitsSince = null;
      this.#submitted.set(submit(write.put, write.guest), write);
    }
  }

  #refusal(writer: Writer | undefined, now: number): Refusal | null {
    const writing = this.#options.writing();
    if (writing !== 'open') return writing;
    if (writer && now < writer.pausedUntil) return 'quota';
    const hasTurn = writer !== undefined && writer.waitsSince !== null;
    return hasTurn || this.#queue.length < hallWriteLimits.queueMax ? null : 'busy';
  }

  #enqueue(writer: Writer, now: number): void {
    writer.pausedUntil =
      now + Math.max(hallWriteLimits.pauseMsMin, this.#writers.size * msPerWrite);
    const since = (write: GuestWrite): number => this.#writerOf(write).waitsSince ?? write.at;
    this.#queue = [...this.#queue, writer.last].toSorted((a, b) => since(a) - since(b));
  }

  /** The guest pauses for as long as one write of each who waits takes. */
  #reserveTurn(writer: Writer, now: number): void {
    writer.waitsSince ??= writer.last.at;
    const waiting = [...this.#writers.values()].filter(({ waitsSince }) => waitsSince !== null);
    writer.pausedUntil = now + waiting.length * msPerWrite;
  }

  /** A guest counts as a writer for longer than its write can be in the queue. */
  #writerOf({ guest }: GuestWrite): Writer {
    return this.#writers.get(guest) as Writer;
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
    this.#options.changed(write.guest);
  }
}

type Refusal = Extract<HallWriteOutcome, { type: 'refused' }>['why'];
