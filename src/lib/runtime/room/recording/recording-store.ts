/**
 * The recordings of one member's replica: one for each incarnation, from a start to its end. The page keeps them within
 * {@link recordedBytesMax}: the oldest make room for newer ones, and one that fills the space alone ends.
 *
 * A worker hands over plain text. Compression takes more time than recording itself, so under load the page puts it
 * off until plain text takes half of the space.
 */
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { RecordingEndReason, IncarnationHeader } from './saved-run-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { toJsonLine } from './gzip-lines.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { gzip } from '#runtime/platform/gzip.ts';

/** Space for the recordings of one replica in its page, in bytes. */
export const recordedBytesMax = inputBudgets.recording.bytesMax;
/** How many characters of text are compressed into one chunk. */
const pieceCharacters = 262_144;
/** New lines are buffered up to this many characters. If that takes less than `calmMs`, the replica is under load. */
const freshMax = 65_536;
const calmMs = 500;

const encoder = new TextEncoder();

/** Bytes in one chunk of a recording, as members send it to each other. */
export const recordingChunkBytesMax = 131_072;

/** A chunk of a member's compressed recordings. */
export interface RecordingChunk {
  /** The offset of the chunk's first byte. It is greater than requested if earlier incarnations were evicted. */
  readonly first: number;
  /** The byte offset of the current end of the recordings. */
  readonly total: number;
  readonly bytes: Bytes;
}

interface IncarnationRecording {
  readonly incarnation: number;
  /** The compressed chunks, in order. */
  readonly packed: Bytes[];
  /** Text that is not compressed yet. */
  plain: string[];
  /** A buffer for the newest lines. The worker hands over lines with every message that the replica sends. */
  fresh: string;
  /** The total length of the recorded text, before compression. */
  characters: number;
  ended: boolean;
}

/** The approximate total size in bytes. A character counts as one byte, because nearly all are ASCII. */
const sizeOf = (pieces: readonly (Bytes | string)[]): number =>
  pieces.reduce((sum, { length }) => sum + length, 0);

function collect(recording: IncarnationRecording): void {
  if (recording.fresh !== '') recording.plain.push(recording.fresh);
  recording.fresh = '';
}

export class RecordingStore {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #isRecorded: () => boolean;
  #incarnations: IncarnationRecording[] = [];
  /** The compressed size of all evicted incarnations, which is the offset of the first one that remains. */
  #dropped = 0;
  #packing: Promise<void> = Promise.resolve();
  #collectedAt = -Infinity;

  /** @param isRecorded whether the room is recorded now; if it is not, nothing is kept. */
  constructor(clock: Pick<Clock, 'now'>, isRecorded: () => boolean) {
    this.#clock = clock;
    this.#isRecorded = isRecorded;
  }

  /** A new incarnation begins. Returns whether to record it. */
  begin(head: IncarnationHeader): boolean {
    const { incarnation } = head;
    const last = this.#incarnations.at(-1);
    if (last) this.#makeRoom(last);
    if (this.#incarnations.length >= inputBudgets.recording.incarnationsMax) this.#drop();
    const plain = [toJsonLine(head)];
    this.#incarnations.push({
      incarnation,
      packed: [],
      plain,
      fresh: '',
      characters: 0,
      ended: false,
    });
    return this.#mayKeep();
  }

  /** Adds the next lines of an incarnation. Returns whether to record more of it. */
  add(incarnation: number, text: string): boolean {
    const recording = this.#incarnations.find((one) => one.incarnation === incarnation);
    if (!this.#mayKeep() || !recording || recording.ended) return false;
    recording.fresh += text;
    recording.characters += text.length;
    if (recording.fresh.length < freshMax) return true;
    collect(recording);
    const now = this.#clock.now();
    const plainMax = now - this.#collectedAt >= calmMs ? pieceCharacters : recordedBytesMax / 2;
    this.#collectedAt = now;
    if (sizeOf(recording.plain) >= plainMax) void this.#pack(recording, pieceCharacters);
    return this.#makeRoom(recording);
  }

  /** Ends the recording of the running incarnation, if there is one. */
  end(why: RecordingEndReason): void {
    const recording = this.#incarnations.at(-1);
    if (!recording || recording.ended) return;
    recording.ended = true;
    collect(recording);
    recording.plain.push(toJsonLine({ type: 'end', why }));
  }

  /** Returns the chunk that starts at byte `first`. Reading from 0 first compresses the newest lines, to include them. */
  async read(first: number): Promise<RecordingChunk> {
    this.#mayKeep();
    if (first === 0)
      for (const recording of this.#incarnations) await this.#pack(recording, Infinity);
    const pieces = this.#incarnations.flatMap(({ packed }) => packed);
    const bytes = new Uint8Array(recordingChunkBytesMax);
    const from = Math.max(first, this.#dropped);
    let at = this.#dropped;
    let end = from;
    for (const piece of pieces) {
      const wanted = piece.subarray(
        Math.max(0, end - at),
        Math.max(0, from + recordingChunkBytesMax - at),
      );
      bytes.set(wanted, end - from);
      end += wanted.byteLength;
      at += piece.byteLength;
    }
    return { first: from, total: at, bytes: bytes.subarray(0, end - from) };
  }

  /** Drops everything if the room is not recorded. */
  #mayKeep(): boolean {
    const isRecorded = this.#isRecorded();
    while (!isRecorded && this.#incarnations.length > 0) this.#drop();
    return isRecorded;
  }

  #makeRoom(newest: IncarnationRecording): boolean {
    const size = (): number =>
      this.#incarnations.reduce(
        (sum, { packed, plain }) => sum + sizeOf(packed) + sizeOf(plain),
        0,
      );
    const isFull = (): boolean =>
      size() > recordedBytesMax ||
      this.#incarnations.reduce((sum, recording) => sum + recording.characters, 0) >
        inputBudgets.recording.charactersMax;
    while (isFull() && this.#incarnations[0] !== newest) this.#drop();
    if (!isFull()) return true;
    this.end('full');
    return false;
  }

  #drop(): void {
    this.#dropped += sizeOf(this.#incarnations.shift()?.packed ?? []);
  }

  /** Compresses about `bytesMax` of a recording's oldest text. Only one compression runs at a time. */
  #pack(recording: IncarnationRecording, bytesMax: number): Promise<void> {
    collect(recording);
    this.#packing = this.#packing.then(async () => {
      let bytes = 0;
      const some = recording.plain.findIndex(({ length }) => (bytes += length) >= bytesMax);
      // Take a copy, because more lines may arrive while these are being compressed.
      const text = recording.plain.slice(0, some < 0 ? undefined : some + 1);
      if (text.length === 0) return;
      const packed = await gzip(text.map((piece) => encoder.encode(piece)));
      recording.plain = recording.plain.slice(text.length);
      recording.packed.push(packed);
    });
    return this.#packing;
  }
}
