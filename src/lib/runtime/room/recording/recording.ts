/** The recording of one incarnation in a page: its compressed pieces, and the text that is not compressed yet. */
import { concatBytes } from '@noble/hashes/utils.js';
import { gzipSync, strToU8 } from 'fflate';
import type { Bytes } from '#runtime/mesh/framing.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import type { StoredPiece } from '#runtime/tab/storage/recording-db.ts';
import { toJsonLine } from './gzip-lines.ts';
import type { RecordingEndReason } from './saved-run-format.ts';

/** About how many characters of text are compressed into one piece. */
export const pieceCharacters = 262_144;

/**
 * Chromium keeps a value of more than 64 KiB in a file, whose space is free as soon as it is deleted. That of smaller
 * values may stay in use for long. So pieces are joined until they have this size.
 */
const joinedBytesMin = 81_920;

export type RecordingOrigin = Pick<
  StoredPiece,
  'member' | 'incarnation' | 'room' | 'deletions' | 'begunAt'
>;

export class Recording {
  readonly origin: RecordingOrigin;
  readonly pieces: StoredPiece[] = [];
  /** How many of the pieces are on the disk. */
  stored = 0;
  /** The length of all its text, before compression. */
  characters = 0;
  /** The size of its pieces. */
  packedBytes = 0;
  /** The length of the text that is in no piece yet. */
  plainCharacters = 0;
  isEnded = false;
  /** That text, in parts of about {@link pieceCharacters}. Each becomes one piece. */
  readonly #plain: string[] = [];
  /** Whether the first part is being compressed, and so takes no more lines. */
  #isPacking = false;

  constructor(origin: RecordingOrigin) {
    this.origin = origin;
  }

  /** The recording of `pieces`, up to the first that is missing; `null` if its beginning is missing. */
  static restore(pieces: readonly StoredPiece[]): Recording | null {
    const byOffset = new Map(pieces.map((piece) => [piece.offset, piece]));
    const first = byOffset.get(0);
    if (!first) return null;
    const { member, incarnation, room, deletions, begunAt } = first;
    const recording = new Recording({ member, incarnation, room, deletions, begunAt });
    while (!recording.isEnded) {
      const piece = byOffset.get(recording.characters);
      if (!piece?.characters) break;
      recording.#addPiece(piece);
      recording.characters += piece.characters;
      recording.isEnded = piece.isLast;
    }
    recording.end('lost');
    return recording;
  }

  /** @param text whole lines */
  add(text: string): void {
    const last = this.#plain.length - 1;
    const isOpen = last >= 0 && !(last === 0 && this.#isPacking);
    if (isOpen && (this.#plain[last] as string).length < pieceCharacters) this.#plain[last] += text;
    else this.#plain.push(text);
    this.characters += text.length;
    this.plainCharacters += text.length;
  }

  /** Does nothing if the recording has ended. */
  end(why: RecordingEndReason): void {
    if (!this.isEnded) this.add(toJsonLine({ type: 'end', why }));
    this.isEnded = true;
  }

  /** Compresses up to `partsMax` of the oldest parts that exist now. Only one call may run at a time. */
  async pack({ gzip }: Pick<PagePlatform, 'gzip'>, partsMax = Infinity): Promise<void> {
    for (let left = Math.min(partsMax, this.#plain.length); left > 0; left--) {
      const text = this.#plain[0] as string;
      this.#isPacking = true;
      const bytes = await gzip([strToU8(text)]).finally(() => (this.#isPacking = false));
      const offset = this.characters - this.plainCharacters;
      this.#plain.shift();
      this.plainCharacters -= text.length;
      const isLast = this.isEnded && this.#plain.length === 0;
      this.#addPiece(this.#pieceOf(offset, bytes, text, isLast));
    }
  }

  /** Joins runs of small pieces. No write may be under way, because this changes {@link stored}. */
  joinPieces(): void {
    let first = this.pieces.findLastIndex(({ bytes }) => bytes.byteLength >= joinedBytesMin) + 1;
    let size = 0;
    for (let last = first; last < this.pieces.length; last++) {
      const { bytes, offset, characters, isLast } = this.pieces[last] as StoredPiece;
      size += bytes.byteLength;
      if (size < joinedBytesMin) continue;
      const run = this.pieces.slice(first, last + 1);
      const head = run[0] as StoredPiece;
      this.pieces.splice(first, run.length, {
        ...head,
        bytes: concatBytes(...run.map((piece) => piece.bytes)) as Bytes,
        characters: offset + characters - head.offset,
        isLast,
      });
      this.stored = Math.min(this.stored, first);
      last = first++;
      size = 0;
    }
  }

  /**
   * The pieces that the disk lacks if the page ends now, which is a crash of a running replica. It compresses them
   * without waiting, and changes nothing.
   */
  *unstoredPieces(): Generator<StoredPiece> {
    yield* this.pieces.slice(this.stored);
    const end = this.isEnded ? [] : [toJsonLine({ type: 'end', why: 'crashed' })];
    const texts = [...this.#plain, ...end];
    let offset = this.characters - this.plainCharacters;
    for (const [i, text] of texts.entries()) {
      const bytes = gzipSync(strToU8(text), { level: 1, mtime: 0 });
      yield this.#pieceOf(offset, bytes, text, i === texts.length - 1);
      offset += text.length;
    }
  }

  #pieceOf(offset: number, bytes: Bytes, text: string, isLast: boolean): StoredPiece {
    return { ...this.origin, offset, bytes, characters: text.length, isLast };
  }

  #addPiece(piece: StoredPiece): void {
    this.pieces.push(piece);
    this.packedBytes += piece.bytes.byteLength;
  }
}
