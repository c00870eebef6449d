/** The recording of one incarnation in a page: its compressed pieces, and the text that is not compressed yet. */
import { gzipSync, strToU8 } from 'fflate';
import type { Bytes } from '#runtime/mesh/framing.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import type { StoredPiece } from '#runtime/tab/storage/recording-db.ts';
import { toJsonLine } from './gzip-lines.ts';
import type { RecordingEndReason } from './saved-run-format.ts';

/** About how many characters of text are compressed into one piece. */
export const pieceCharacters = 262_144;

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
    const byIndex = new Map(pieces.map((piece) => [piece.index, piece]));
    const first = byIndex.get(0);
    if (!first) return null;
    const { member, incarnation, room, deletions, begunAt } = first;
    const recording = new Recording({ member, incarnation, room, deletions, begunAt });
    while (!recording.isEnded) {
      const piece = byIndex.get(recording.pieces.length);
      if (!piece) break;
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
      this.#plain.shift();
      this.plainCharacters -= text.length;
      const isLast = this.isEnded && this.#plain.length === 0;
      this.#addPiece(this.#pieceOf(this.pieces.length, bytes, text, isLast));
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
    for (const [i, text] of texts.entries()) {
      const bytes = gzipSync(strToU8(text), { level: 1, mtime: 0 });
      yield this.#pieceOf(this.pieces.length + i, bytes, text, i === texts.length - 1);
    }
  }

  #pieceOf(index: number, bytes: Bytes, text: string, isLast: boolean): StoredPiece {
    return { ...this.origin, index, bytes, characters: text.length, isLast };
  }

  #addPiece(piece: StoredPiece): void {
    this.pieces.push(piece);
    this.packedBytes += piece.bytes.byteLength;
  }
}
