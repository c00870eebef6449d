/** A writer and a reader of bytes, and the codecs that use them. They record errors instead of throwing. */
import type { ClientId } from '#protocols/shared/contract/ids.ts';

/** The binary format of one type. A value that was read has the right shape; only a schema checks its limits. */
export interface Codec<T> {
  write(out: Writer, value: T): void;
  /** Decodes one value. If the reader has failed, the result is an arbitrary value of the type. */
  read(from: Reader): T;
}

export class Writer {
  bytes = new Uint8Array(256);
  length = 0;
  hasFailed = false;
  /** The last client written: consecutive entries usually have the same client. */
  client: ClientId | null = null;

  /** Makes room for `count` more bytes. */
  reserve(count: number): void {
    if (this.length + count <= this.bytes.length) return;
    const larger = new Uint8Array(2 * (this.length + count));
    larger.set(this.bytes.subarray(0, this.length));
    this.bytes = larger;
  }

  writeByte(value: number): void {
    this.reserve(1);
    this.bytes[this.length++] = value;
  }

  append(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  /** Writes `value`. If it cannot be encoded or does not match its type, writes nothing and returns `false`. */
  tryWrite<T>(codec: Codec<T>, value: T): boolean {
    const { length, client } = this;
    try {
      codec.write(this, value);
    } catch {
      this.hasFailed = true;
    }
    const hasBytes = !this.hasFailed;
    if (!hasBytes) Object.assign(this, { length, client, hasFailed: false });
    return hasBytes;
  }

  /** A copy of all bytes written. */
  toBytes(): Uint8Array<ArrayBuffer> {
    return this.bytes.slice(0, this.length);
  }
}

export class Reader {
  readonly bytes: Uint8Array;
  position = 0;
  /** The first error. */
  error: string | null = null;
  lastClient: ClientId | null = null;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get bytesLeft(): number {
    return this.bytes.length - this.position;
  }

  readByte(): number {
    const value = this.bytes[this.position++];
    if (value !== undefined) return value;
    this.fail('cut short');
    return 0;
  }

  /** The next `count` bytes; none if fewer are left. */
  nextBytes(count: number): Uint8Array {
    if (count > this.bytesLeft) this.fail('cut short');
    const start = this.position;
    if (this.error === null) this.position += count;
    return this.bytes.subarray(start, this.position);
  }

  /** Records the first error and skips the rest of the bytes. */
  fail(error: string): void {
    this.error ??= error;
    this.position = this.bytes.length;
  }
}
