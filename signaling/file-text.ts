/** The one decoder for the text of users' files. The page, the command line and the server share it. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** A file does not hold what its reader needs. The message is for the user, and never quotes the file. */
export class FileContentError extends Error {}

/** What happens to bytes that are invalid in the file's encoding. `replace` puts U+FFFD in their place. */
export type InvalidBytes = 'refuse' | 'replace';

/** The encoding that the byte order mark at the start of `head` names, or else UTF-8. */
export const encodingOf = (head: Uint8Array) => getBOMEncoding(head) ?? 'utf-8';

export const byteOrderMarkBytesMax = 3;

/** Decodes one file, in chunks of any size. The text has no byte order mark, and its lines end with LF. */
export class FileTextDecoder {
  readonly #name: string;
  readonly #invalidBytes: InvalidBytes;
  #decoder: InstanceType<typeof TextDecoder> | null = null;
  /** The first bytes, while they are too few to name the encoding. */
  #head: Uint8Array = new Uint8Array();
  /** Whether the text so far ended with CR. An LF at the start of the next chunk then ends no further line. */
  #isAfterCr = false;

  /** @param name the subject of an error's sentence: a path, or "The file" */
  constructor(name: string, invalidBytes: InvalidBytes) {
    this.#name = name;
    this.#invalidBytes = invalidBytes;
  }

  /**
   * As `TextDecoder.decode`: pass `stream` with every chunk but the last.
   * @throws FileContentError
   */
  decode(chunk: Uint8Array = new Uint8Array(), { stream = false } = {}): string {
    const text = this.#decodeBytes(chunk, stream);
    if (text === '') return '';
    const rest = this.#isAfterCr && text.startsWith('\n') ? text.slice(1) : text;
    this.#isAfterCr = text.endsWith('\r');
    return rest.replaceAll(/\r\n?/g, '\n');
  }

  #decodeBytes(chunk: Uint8Array, stream: boolean): string {
    const bytes = this.#head.length === 0 ? chunk : Uint8Array.from([...this.#head, ...chunk]);
    const isTooShort = !this.#decoder && stream && bytes.length < byteOrderMarkBytesMax;
    this.#head = isTooShort ? bytes.slice() : new Uint8Array();
    if (isTooShort) return '';
    this.#decoder ??= new TextDecoder(encodingOf(bytes), {
      fatal: this.#invalidBytes === 'refuse',
    });
    try {
      return this.#decoder.decode(bytes, { stream });
    } catch (cause) {
      const encoding = this.#decoder.encoding.toUpperCase();
      throw new FileContentError(
        `${this.#name} has bytes that are not valid ${encoding}: it has another encoding, or is damaged. Save it as UTF-8.`,
        { cause },
      );
    }
  }
}
