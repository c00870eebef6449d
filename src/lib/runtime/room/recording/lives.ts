/**
 * The recordings of one member's replica: one for each incarnation, from a start to its end. The page keeps them within
 * {@link recordedBytesMax}: the oldest make room for newer ones, and one that fills the space alone ends.
 *
 * A worker hands over plain text. Compression takes more time than recording itself, so under load the page puts it
 * off until plain text takes half of the space.
 */
import { budgets } from '#runtime/budget/limits.ts';
import type { LifeEnd, LifeLine } from './lines.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip, textOf } from './text.ts';
import type { Clock } from '#runtime/tab/clock.ts';

/** Space for the recordings of one replica in its page, in bytes. */
export const recordedBytesMax = budgets.recording.bytesMax;
/** Text that is compressed at once, in characters. */
const pieceCharacters = 262_144;
/** New lines are collected until they have this many characters. Under load, that takes less than so many ms. */
const freshMax = 65_536;
const calmMs = 500;

const encoder = new TextEncoder();

/** Bytes in one chunk of a recording, as members send it to each other. */
export const partBytesMax = 131_072;

/** A chunk of a member's compressed recordings. */
export interface RecordingPart {
  /** The position of its first byte. If it is greater than the requested one, earlier incarnations made room. */
  readonly first: number;
  /** The position after the last byte that there is. */
  readonly total: number;
  readonly bytes: Bytes;
}

interface Life {
  readonly incarnation: number;
  /** Compressed, in order. */
  readonly packed: Bytes[];
  /** Text that is not compressed yet. */
  plain: string[];
  /** The newest lines. They come with every message that the replica sends. */
  fresh: string;
  /** Of all its text. */
  characters: number;
  ended: boolean;
}

/** A character counts as a byte: nearly all are ASCII. */
const sizeOf = (pieces: readonly (Bytes | string)[]): number =>
  pieces.reduce((sum, { length }) => sum + length, 0);

function collect(life: Life): void {
  if (life.fresh !== '') life.plain.push(life.fresh);
  life.fresh = '';
}

export class Lives {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #isRecorded: () => boolean;
  #lives: Life[] = [];
  /** Bytes of compressed incarnations that made room: the position of the first one that is still here. */
  #dropped = 0;
  #packing: Promise<void> = Promise.resolve();
  #collectedAt = -Infinity;

  /** @param isRecorded whether the room is recorded now; if it is not, nothing is kept. */
  constructor(clock: Pick<Clock, 'now'>, isRecorded: () => boolean) {
    this.#clock = clock;
    this.#isRecorded = isRecorded;
  }

  /** A new incarnation begins. Returns whether to record it. */
  begin(head: LifeLine): boolean {
    const { incarnation } = head;
    const last = this.#lives.at(-1);
    if (last) this.#makeRoom(last);
    if (this.#lives.length >= budgets.recording.livesMax) this.#drop();
    const plain = [textOf(head)];
    this.#lives.push({ incarnation, packed: [], plain, fresh: '', characters: 0, ended: false });
    return this.#mayKeep();
  }

  /** Adds the next lines of an incarnation. Returns whether to record more of it. */
  add(incarnation: number, text: string): boolean {
    const life = this.#lives.find((one) => one.incarnation === incarnation);
    if (!this.#mayKeep() || !life || life.ended) return false;
    life.fresh += text;
    life.characters += text.length;
    if (life.fresh.length < freshMax) return true;
    collect(life);
    const now = this.#clock.now();
    const plainMax = now - this.#collectedAt >= calmMs ? pieceCharacters : recordedBytesMax / 2;
    this.#collectedAt = now;
    if (sizeOf(life.plain) >= plainMax) void this.#pack(life, pieceCharacters);
    return this.#makeRoom(life);
  }

  /** The running incarnation ends, if there is one. */
  end(why: LifeEnd): void {
    const life = this.#lives.at(-1);
    if (!life || life.ended) return;
    life.ended = true;
    collect(life);
    life.plain.push(textOf({ type: 'end', why }));
  }

  /** A chunk of everything up to now. With `first` = 0, this includes what was recorded last. */
  async read(first: number): Promise<RecordingPart> {
    this.#mayKeep();
    if (first === 0) for (const life of this.#lives) await this.#pack(life, Infinity);
    const pieces = this.#lives.flatMap(({ packed }) => packed);
    const bytes = new Uint8Array(partBytesMax);
    const from = Math.max(first, this.#dropped);
    let at = this.#dropped;
    let end = from;
    for (const piece of pieces) {
      const wanted = piece.subarray(Math.max(0, end - at), Math.max(0, from + partBytesMax - at));
      bytes.set(wanted, end - from);
      end += wanted.byteLength;
      at += piece.byteLength;
    }
    return { first: from, total: at, bytes: bytes.subarray(0, end - from) };
  }

  /** Drops everything if the room is not recorded. */
  #mayKeep(): boolean {
    const isRecorded = this.#isRecorded();
    while (!isRecorded && this.#lives.length > 0) this.#drop();
    return isRecorded;
  }

  #makeRoom(newest: Life): boolean {
    const size = (): number =>
      this.#lives.reduce((sum, { packed, plain }) => sum + sizeOf(packed) + sizeOf(plain), 0);
    const isFull = (): boolean =>
      size() > recordedBytesMax ||
      this.#lives.reduce((sum, life) => sum + life.characters, 0) > budgets.recording.charactersMax;
    while (isFull() && this.#lives[0] !== newest) this.#drop();
    if (!isFull()) return true;
    this.end('full');
    return false;
  }

  #drop(): void {
    this.#dropped += sizeOf(this.#lives.shift()?.packed ?? []);
  }

  /**
   * Compresses the oldest text of one recording, about `bytesMax` of it. Pieces of all incarnations are compressed in
   * turn.
   */
  #pack(life: Life, bytesMax: number): Promise<void> {
    collect(life);
    this.#packing = this.#packing.then(async () => {
      let bytes = 0;
      const some = life.plain.findIndex(({ length }) => (bytes += length) >= bytesMax);
      // A copy: more lines may come while these are being compressed.
      const text = life.plain.slice(0, some < 0 ? undefined : some + 1);
      if (text.length === 0) return;
      const packed = await gzip(text.map((piece) => encoder.encode(piece)));
      life.plain = life.plain.slice(text.length);
      life.packed.push(packed);
    });
    return this.#packing;
  }
}
