/**
 * Keeps the events of one member's cluster in its seat's database, so that they outlast a reload. The chronicle is a
 * ring of compressed pieces: a new one replaces the oldest. Each piece also restates the facts that held at its start, so a
 * chronicle can begin at any piece.
 */
import { fromBase64, toBase64 } from '@exodus/bytes/base64.js';
import { gunzipSync, strFromU8, strToU8 } from 'fflate';
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import { runWork } from '#runtime/platform/unsaved-work.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import { deletesRun, isRunKept } from '#runtime/room/recording/recording-order.ts';
import {
  MemberStorage,
  type DiskValue,
  type TabValue,
} from '#runtime/room/seats/member-storage.ts';
import { factKeyOf, type ClusterEvent, type StepBatch } from '#runtime/cluster/cluster-events.ts';
import type { ChronicleEntry } from './chronicle-format.ts';

/** New events are compressed at the latest when they have so many characters. */
const pendingCharactersMax = 262_144;

/** Each of `parts` is a JSON array of recorded events: at first in plain, then compressed and in base64. */
const pieceSchema = v.object({
  number: integerSchema,
  /** Whether the events go on from the piece before. A reload, for example, lies between two pieces. */
  isContinued: v.boolean(),
  /** The first part restates the facts that held when the piece began. */
  parts: v.array(v.string()),
});
type Piece = v.InferOutput<typeof pieceSchema>;

type ChronicleLimits = Readonly<Record<'piecesMax' | 'pieceBytes' | 'flushMs', number>>;

export interface ChroniclePart {
  readonly events: readonly ChronicleEntry<ClusterEvent>[];
  /** Whether events before these are missing. */
  readonly isAfterGap: boolean;
  /** How much of the chronicle has been read, from 0 to 1. */
  readonly share: number;
}

const isPlain = (part: string): boolean => part.startsWith('[');

function eventsIn(part: string): ChroniclePart['events'] {
  const text = isPlain(part) ? part : strFromU8(gunzipSync(fromBase64(part)));
  return JSON.parse(text) as ChroniclePart['events'];
}

/** Gives a batch without a summary its seat's last one, and keeps `summaries` up to date. */
function withSummary(
  { at, event }: ChronicleEntry<ClusterEvent>,
  summaries: Map<ReplicaId, StepBatch['summary']>,
): ChronicleEntry<ClusterEvent> {
  if (event.type !== 'steps') return { at, event };
  const summary = event.batch.summary ?? summaries.get(event.from) ?? null;
  summaries.set(event.from, summary);
  return { at, event: { ...event, batch: { ...event.batch, summary } } };
}

/** No saved run shows the counts of a leader's change, and every batch repeats them. */
function withoutLeaderChanges(event: ClusterEvent): ClusterEvent {
  if (event.type !== 'steps') return event;
  const { leaderChanges, ...batch } = event.batch;
  return leaderChanges ? { ...event, batch } : event;
}

/**
 * When a facilitator deletes the run, also deletes the seat's chronicles that no screen has open: that of a bot, and those
 * of earlier groups. Returns a function that stops this.
 */
export function deleteChroniclesWhenOrdered({ session, seat, group }: JoinedRoom): () => void {
  return session.listen((event) => {
    if (group || event.type !== 'roomConfig' || !isRunKept(event.before)) return;
    if (!deletesRun(event.roomConfig, event.before?.runDeletions ?? 0)) return;
    // The key of each piece has a digit here, and a colon follows the digits.
    void seat.deleteRange('synod-record-0', 'synod-record-:');
  });
}

export class Chronicle {
  /** Whether it has pieces that an earlier page load has written. */
  hasEarlierPieces = false;
  readonly #session: ScreenSession;
  readonly #limits: ChronicleLimits;
  readonly #storage: MemberStorage;
  /** The number of the newest piece on the disk. */
  readonly #last: DiskValue<number>;
  /** The room's `runDeletions` when the kept pieces were recorded. Absent for 0. */
  readonly #storedDeletions: DiskValue<number>;
  /** The newest piece of a page that was closing, because its last write to the disk may not have ended. */
  readonly #unwritten: TabValue<Piece | null>;
  readonly #opened: Promise<void>;
  readonly #stopListening: () => void;
  /** The events whose facts still hold, oldest first, each with its time on the page's clock. */
  readonly #facts = new Map<string, ChronicleEntry<ClusterEvent>>();
  readonly #operationBudgets = new MemberMap<RateLimiter>();
  /** The number of the newest piece, or -1; `null` until the disk has answered. */
  #number: number | null = null;
  #piece: Piece | null = null;
  /** Whether the next events begin a new piece. */
  #isPieceFull = false;
  /** The JSON of each seat's last stored summary. */
  readonly #summaries = new Map<ReplicaId, string>();
  /** The facts at the start of the next piece, and the events that are not in a piece yet, as JSON. */
  #restated: readonly string[] = [];
  #pending: string[] = [];
  #pendingCharacters = 0;
  #flushedAt: number;
  /** One write runs at a time, so that no part is compressed twice. */
  #writing = Promise.resolve();
  #isOn = true;
  /** `null` until the disk has answered. */
  #deletions: number | null = null;
  /** Whether nothing was recorded since the chronicle was deleted. */
  #isErased = false;
  /** The number of the newest piece that was deleted. */
  #erasedUpTo = -1;

  constructor(
    { session, seat }: Pick<JoinedRoom, 'session' | 'seat'>,
    limits: ChronicleLimits = inputBudgets.chronicle,
  ) {
    const { platform, code, clock } = session;
    this.#session = session;
    this.#limits = limits;
    this.#storage = new MemberStorage({ platform, seat, code });
    // These keys have the chronicle's earlier name, under which seats have stored it.
    this.#last = this.#storage.onDisk('record-end', integerSchema);
    this.#storedDeletions = this.#storage.onDisk('record-deletions', integerSchema);
    this.#unwritten = this.#storage.inTab('record-end', v.nullable(pieceSchema));
    this.#flushedAt = clock.now();
    this.#opened = this.#open();
    this.#stopListening = platform.onTabEvent(({ type }) => {
      if (type !== 'hidden' && type !== 'pagehide') return;
      this.#flush();
      if (type === 'pagehide') this.#unwritten.save(this.#piece);
    });
  }

  close(): void {
    this.#stopListening();
    this.#flush();
  }

  add(received: ClusterEvent): void {
    const event = withoutLeaderChanges(received);
    const { clock } = this.#session;
    this.#followOrder();
    if (event.type === 'epoch') {
      this.#facts.clear();
      this.#summaries.clear();
    }
    const key = factKeyOf(event);
    if (key !== null) {
      this.#facts.delete(key);
      this.#facts.set(key, { at: clock.now(), event });
    }
    if (!this.#isOn) return;
    this.#isErased = false;
    const text = this.#textOf(event.type === 'steps' ? this.#shortened(event) : event);
    if (event.type === 'operations' && !this.#hasRoomFor(event.from, text)) return;
    this.#pending.push(text);
    this.#pendingCharacters += text.length;
    const isDue = clock.now() - this.#flushedAt >= this.#limits.flushMs;
    if (isDue || this.#pendingCharacters >= pendingCharactersMax) this.#flush();
  }

  /** Yields all that is kept up to now, oldest first. */
  async *read(): AsyncGenerator<ChroniclePart> {
    await this.#opened;
    this.#followOrder();
    this.#flush();
    // A piece that a stop has closed may still be on its way to the disk.
    await this.#writing;
    const newest = this.#piece;
    const numbers = this.#keptNumbers();
    const summaries = new Map<ReplicaId, StepBatch['summary']>();
    let before = -1;
    for (const [i, number] of numbers.entries()) {
      const piece = number === newest?.number ? newest : await this.#slot(number).load();
      if (piece?.number !== number) continue;
      const isJoined = number === before + 1 && piece.isContinued;
      const parts = piece.parts.slice(isJoined ? 1 : 0);
      before = number;
      for (const [k, part] of parts.entries()) {
        const isAfterGap = k === 0 && !isJoined && number > 0;
        const events = eventsIn(part).map((one) => withSummary(one, summaries));
        yield { events, isAfterGap, share: (i + k / parts.length) / numbers.length };
      }
    }
  }

  async #open(): Promise<void> {
    const unwritten = this.#unwritten.load();
    this.#unwritten.save(null);
    if (unwritten) await this.#write(unwritten);
    const [last, deletions] = await Promise.all([this.#last.load(), this.#storedDeletions.load()]);
    this.#number = Math.max(last ?? -1, unwritten?.number ?? -1);
    this.hasEarlierPieces = this.#number >= 0 && (await this.#slot(this.#number).load()) !== null;
    // A new chronicle has nothing that an earlier order could mean.
    const ordered = this.#session.recordings.order?.runDeletions ?? 0;
    this.#deletions = deletions ?? 0;
    if (this.#number < 0) this.#setDeletions(ordered);
    this.#followOrder();
  }

  #followOrder(): void {
    const { order } = this.#session.recordings;
    if (!order) return;
    if (this.#deletions !== null && deletesRun(order, this.#deletions)) {
      if (!this.#isErased) this.#erase();
      this.#setDeletions(order.runDeletions ?? 0);
    }
    if (order.recorded === this.#isOn) return;
    this.#isOn = order.recorded;
    this.#flush();
    this.#beginAnew();
  }

  #setDeletions(deletions: number): void {
    if (deletions !== this.#deletions) void this.#storedDeletions.save(deletions);
    this.#deletions = deletions;
  }

  /** Any guest may report operations, and must not push the run out of the ring. Their numbers show what is left out. */
  #hasRoomFor(member: MemberId, report: string): boolean {
    const { burst, perSecond } = inputBudgets.chronicle.operations;
    const msOf = (characters: number): number => (1_000 * characters) / perSecond;
    const budget = this.#operationBudgets.getOrCreate(member, () => new RateLimiter(msOf(burst)));
    return budget.trySpend(msOf(report.length), this.#session.clock.now());
  }

  /** The next events begin a piece after a gap. */
  #beginAnew(): void {
    this.#piece = null;
    this.#summaries.clear();
    this.#restate();
  }

  /** Most batches have only heartbeats. Their summary is most of their size, so it is stored only when it has changed. */
  #shortened(event: Extract<ClusterEvent, { type: 'steps' }>): object {
    const { summary, ...batch } = event.batch;
    const text = JSON.stringify(summary);
    if (text === this.#summaries.get(event.from)) return { ...event, batch };
    this.#summaries.set(event.from, text);
    return event;
  }

  /** Moves the pending events to the newest piece, and begins to write it. */
  #flush(): void {
    if (this.#number === null || this.#pending.length === 0) return;
    if (!this.#piece || this.#isPieceFull) {
      const isContinued = this.#piece !== null;
      this.#piece = { number: ++this.#number, isContinued, parts: [`[${this.#restated.join()}]`] };
      void this.#last.save(this.#number);
    }
    const { parts } = this.#piece;
    // Base64 has four characters for three bytes.
    const bytes = 0.75 * parts.reduce((sum, part) => sum + (isPlain(part) ? 0 : part.length), 0);
    this.#isPieceFull = bytes >= this.#limits.pieceBytes;
    if (this.#isPieceFull) this.#restate();
    parts.push(`[${this.#pending.join()}]`);
    this.#pending = [];
    this.#pendingCharacters = 0;
    this.#flushedAt = this.#session.clock.now();
    const piece = this.#piece;
    this.#writing = this.#writing.then(() => this.#write(piece));
  }

  /** Compresses the plain parts of `piece` in place, and saves it. */
  async #write(piece: Piece): Promise<void> {
    for (const [i, part] of piece.parts.entries()) {
      if (!isPlain(part)) continue;
      piece.parts[i] = toBase64(await this.#session.platform.gzip([strToU8(part)]));
    }
    if (piece.number > this.#erasedUpTo) await this.#slot(piece.number).save(piece);
  }

  /** A restated report has its age, because a silent seat must not look as if it had just reported. */
  #restate(): void {
    this.#restated = [...this.#facts.values()].map(({ at, event }) => {
      const agoMs = Math.round(this.#session.clock.now() - at);
      if (event.type === 'steps')
        return this.#textOf({ ...event, agoMs, batch: { ...event.batch, events: [] } });
      return this.#textOf(event.type === 'machine' ? { ...event, agoMs } : event);
    });
  }

  #erase(): void {
    this.#isErased = true;
    this.hasEarlierPieces = false;
    this.#erasedUpTo = this.#number ?? -1;
    this.#pending = [];
    this.#pendingCharacters = 0;
    this.#beginAnew();
    for (const number of this.#keptNumbers()) void this.#slot(number).save(null);
  }

  #textOf(event: object): string {
    return JSON.stringify({ at: this.#session.clock.wallClock(), event });
  }

  #keptNumbers(): readonly number[] {
    const end = (this.#number ?? -1) + 1;
    const length = Math.min(end, this.#limits.piecesMax);
    return Array.from({ length }, (_, i) => end - length + i);
  }

  #slot(number: number): DiskValue<Piece | null> {
    return this.#storage.onDisk(
      `record-${number % this.#limits.piecesMax}`,
      v.nullable(pieceSchema),
      runWork,
    );
  }
}
