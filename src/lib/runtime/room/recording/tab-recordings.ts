/**
 * All recordings of one tab: those of its person and of its bots, in every epoch. They share {@link recordedBytesMax}.
 * The page holds them in memory, and copies them to the disk, so that they outlast a reload. If the disk is short of
 * space, only that copy goes.
 *
 * Compression takes more time than recording itself, so under load the page puts it off.
 */
import { fromBase64, toBase64 } from '@exodus/bytes/base64.js';
import * as v from 'valibot';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { delay } from '#runtime/platform/clock.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { runWork } from '#runtime/platform/unsaved-work.ts';
import { SerialQueue } from '#runtime/tab/serial-queue.ts';
import {
  deleteRecordings,
  readPieces,
  storedPieceSchema,
  writePieces,
  type StoredPiece,
} from '#runtime/tab/storage/recording-db.ts';
import type { Seat } from '../seats/seat.ts';
import { pieceCharacters, Recording } from './recording.ts';

/** Space for the recordings of one tab, in bytes. A character counts as one byte, because nearly all are ASCII. */
export const recordedBytesMax = inputBudgets.recording.bytesMax;

/** A tab that records a piece's worth of text within this time is under load, in ms. */
const calmMs = 2_000;
/** After the disk was short of space, it is left alone for this long, in ms, and twice as long each further time. */
const shortagePauseMs = 60_000;
/** The most compressed bytes that a closing page leaves in the tab's storage, which other data needs too. */
const unwrittenBytesMax = 786_432;
/** Lists the recordings as unsaved, while the disk refuses them or needs their space. */
const workKey = 'recordings';

/** The pieces of a page that was closing, because a write to the disk may not end then. */
const unwrittenKeyOf = ({ id }: RecordingSeat): string => `synod-recording-end/${id}`;
const unwrittenSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(
    v.object({
      ...storedPieceSchema.entries,
      bytes: v.pipe(
        v.string(),
        v.base64(),
        v.transform((text) => fromBase64(text) as StoredPiece['bytes']),
      ),
    }),
  ),
);

export type RecordingSeat = Pick<Seat, 'id' | 'isHeld'>;

/** What a tab has of one seat. */
interface SeatRecordings {
  /** Oldest first. */
  recordings: readonly Recording[];
  /** By room, the compressed size of the recordings that were dropped. */
  readonly droppedBytes: Map<string, number>;
  readonly loaded: Promise<void>;
}

const sumOf = (recordings: readonly Recording[], sizeOf: (one: Recording) => number): number =>
  recordings.reduce((sum, one) => sum + sizeOf(one), 0);

const ofPage = new WeakMap<PagePlatform, TabRecordings>();

export class TabRecordings {
  readonly #platform: PagePlatform;
  readonly #seats = new Map<RecordingSeat, SeatRecordings>();
  /** The seats that are being left. A closing page leaves them before this object learns that it closes. */
  readonly #leaving = new Map<RecordingSeat, SeatRecordings>();
  readonly #packing = new SerialQueue();
  readonly #writing = new SerialQueue();
  /** The characters that were recorded since `at`, and whether the piece's worth before them came quickly. */
  #load = { at: -Infinity, characters: 0, wasHigh: false };
  #flushedAt: number;
  #pause = { until: -Infinity, ms: shortagePauseMs };

  private constructor(platform: PagePlatform) {
    this.#platform = platform;
    this.#flushedAt = platform.clock.now();
    platform.onTabEvent(({ type }) => {
      if (type === 'hidden') void this.#flush();
      if (type === 'pagehide') this.#saveUnwritten();
      if (type === 'pageshow')
        for (const seat of this.#seats.keys()) platform.tabStorage.drop(unwrittenKeyOf(seat));
    });
  }

  static of(platform: PagePlatform): TabRecordings {
    const recordings = ofPage.get(platform) ?? new TabRecordings(platform);
    ofPage.set(platform, recordings);
    return recordings;
  }

  /** The recordings of `seat` in all its rooms. The first call begins to load those of earlier pages. */
  ofSeat(seat: RecordingSeat): Readonly<SeatRecordings> {
    const known = this.#seats.get(seat);
    if (known) return known;
    const loaded = this.#restore(seat).then((earlier) => {
      opened.recordings = [...earlier, ...opened.recordings];
      this.#makeRoom();
    });
    const opened: SeatRecordings = { recordings: [], droppedBytes: new Map(), loaded };
    this.#seats.set(seat, opened);
    return opened;
  }

  begin(seat: RecordingSeat, recording: Recording): void {
    const ofSeat: SeatRecordings = this.ofSeat(seat);
    ofSeat.recordings = [...ofSeat.recordings, recording];
    this.#makeRoom();
  }

  add(recording: Recording, text: string): void {
    recording.add(text);
    this.#load.characters += text.length;
    if (this.#load.characters < pieceCharacters) return;
    const at = this.#platform.clock.now();
    this.#load = { at, characters: 0, wasHigh: at - this.#load.at < calmMs };
    const all = this.#all();
    const isCrowded = sumOf(all, (one) => one.plainCharacters) >= recordedBytesMax / 2;
    if (!this.#load.wasHigh || isCrowded) {
      const [largest] = all.toSorted((a, b) => b.plainCharacters - a.plainCharacters);
      void this.#packing.run(async () => largest?.pack(this.#platform, 2));
    }
    this.#makeRoom();
  }

  /** Compresses all that `recordings` have up to now. */
  pack(recordings: readonly Recording[]): Promise<void> {
    return this.#packing.run(async () => {
      for (const recording of recordings) await recording.pack(this.#platform);
    });
  }

  drop(seat: RecordingSeat, recording: Recording): void {
    const ofSeat: SeatRecordings = this.ofSeat(seat);
    const { room, incarnation } = recording.origin;
    recording.isEnded = true;
    ofSeat.recordings = ofSeat.recordings.filter((other) => other !== recording);
    ofSeat.droppedBytes.set(room, (ofSeat.droppedBytes.get(room) ?? 0) + recording.packedBytes);
    void deleteRecordings(this.#platform, seat.id, incarnation);
    this.#endWarningIfEmpty();
  }

  /** Call it about once a second. */
  tick(): void {
    const now = this.#platform.clock.now();
    const isUnderLoad = this.#load.wasHigh && now - this.#load.at < calmMs;
    if (now - this.#flushedAt >= inputBudgets.chronicle.flushMs * (isUnderLoad ? 2 : 1))
      void this.#flush();
  }

  /** Begins to write all that the disk lacks of the recordings of `seat`. The seat may then be closed. */
  writeAtOnce(seat: RecordingSeat): void {
    const ofSeat = this.ofSeat(seat);
    const ended = ofSeat.recordings.filter(({ isEnded }) => isEnded);
    const pieces = ended.flatMap((one) => [...one.unstoredPieces()]);
    if (pieces.length === 0) return;
    this.#leaving.set(seat, ofSeat);
    const writing = this.#isPaused
      ? delay(this.#platform.clock, 0)
      : writePieces(this.#platform, pieces, undefined);
    void writing.then(() => this.#leaving.delete(seat));
  }

  /** A member has left its room. The tab gives up the seat right after that, unless it enters another room with it. */
  onLeft(): void {
    void delay(this.#platform.clock, 0).then(() => this.#endWarningIfEmpty());
  }

  #endWarningIfEmpty(): void {
    if (this.#all().length === 0) this.#platform.unsavedWork.report(workKey, null);
  }

  get #isPaused(): boolean {
    return this.#platform.clock.now() < this.#pause.until;
  }

  /** A seat that this tab has given up may be forgotten, or be held by another tab. Nothing of it is written then. */
  #held(): ReadonlyMap<RecordingSeat, SeatRecordings> {
    for (const seat of this.#seats.keys()) if (!seat.isHeld) this.#seats.delete(seat);
    return this.#seats;
  }

  #all(): readonly Recording[] {
    return [...this.#held().values()].flatMap(({ recordings }) => recordings);
  }

  /**
   * Drops the oldest recordings to make room for those that go on. If these fill the space alone, they end
   * together, so that the run is whole up to that moment.
   */
  #makeRoom(): void {
    for (;;) {
      const all = this.#all();
      const isFull =
        sumOf(all, (one) => one.packedBytes + one.plainCharacters) > recordedBytesMax ||
        sumOf(all, (one) => one.characters) > inputBudgets.recording.charactersMax;
      if (!isFull || all.every(({ isEnded }) => isEnded)) return;
      const [oldest] = [...this.#seats]
        .flatMap(([seat, { recordings }]) => {
          const recording = recordings.find(({ isEnded }) => isEnded);
          return recording ? { seat, recording } : [];
        })
        .sort((a, b) => a.recording.origin.begunAt - b.recording.origin.begunAt);
      if (!oldest) return all.forEach((recording) => recording.end('full'));
      this.drop(oldest.seat, oldest.recording);
    }
  }

  #flush(): Promise<void> {
    this.#flushedAt = this.#platform.clock.now();
    return this.#writing.run(async () => {
      await this.pack(this.#all());
      this.#makeRoom();
      if (!this.#isPaused) await this.#write(this.#all());
    });
  }

  async #write(recordings: readonly Recording[]): Promise<void> {
    const earlier = recordings.find(({ stored }) => stored > 0)?.pieces[0];
    for (const recording of recordings) recording.joinPieces();
    const pieces = recordings.flatMap((one) => one.pieces.slice(one.stored));
    if (pieces.length === 0) return;
    const counts = recordings.map((one) => [one, one.pieces.length] as const);
    const outcome = await writePieces(this.#platform, pieces, earlier);
    this.#platform.unsavedWork.report(workKey, outcome === 'stored' ? null : runWork);
    if (outcome === 'stored') for (const [recording, count] of counts) recording.stored = count;
    if (outcome !== 'short') return;
    for (const recording of this.#all()) recording.stored = 0;
    const { ms } = this.#pause;
    this.#pause = { until: this.#platform.clock.now() + ms, ms: 2 * ms };
  }

  #saveUnwritten(): void {
    const { tabStorage } = this.#platform;
    let space = unwrittenBytesMax;
    for (const [seat, { recordings }] of new Map([...this.#held(), ...this.#leaving])) {
      const pieces: object[] = [];
      for (const recording of recordings.toReversed()) {
        for (const piece of recording.unstoredPieces()) {
          if (piece.bytes.byteLength > space) break;
          space -= piece.bytes.byteLength;
          pieces.push({ ...piece, bytes: toBase64(piece.bytes) });
        }
      }
      const key = unwrittenKeyOf(seat);
      if (pieces.length > 0 && !tabStorage.set(key, JSON.stringify(pieces))) tabStorage.drop(key);
    }
  }

  async #restore(seat: RecordingSeat): Promise<Recording[]> {
    const platform = this.#platform;
    const left = v.safeParse(unwrittenSchema, platform.tabStorage.get(unwrittenKeyOf(seat)));
    const unwritten = left.success ? left.output : [];
    const stored = await readPieces(platform, seat.id);
    platform.tabStorage.drop(unwrittenKeyOf(seat));
    const incarnations = new Set([...stored, ...unwritten].map(({ incarnation }) => incarnation));
    const recordings: Recording[] = [];
    for (const incarnation of [...incarnations].sort((a, b) => a - b)) {
      const isOfIt = (piece: StoredPiece): boolean => piece.incarnation === incarnation;
      const older = stored.filter(isOfIt);
      // The page may have gone on writing, and have cut its text into other pieces. Those that it left here win.
      const recording = Recording.restore([...older, ...unwritten.filter(isOfIt)]);
      if (recording) {
        const onDisk = new Set(older);
        const firstNew = recording.pieces.findIndex((piece) => !onDisk.has(piece));
        recording.stored = firstNew < 0 ? recording.pieces.length : firstNew;
        recordings.push(recording);
      } else void deleteRecordings(platform, seat.id, incarnation);
    }
    // A tab that is killed before its next write would lose these pieces.
    if (unwritten.length > 0) this.#flushedAt = -Infinity;
    return recordings;
  }
}
