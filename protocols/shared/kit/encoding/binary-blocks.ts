/**
 * Building blocks of hand-written binary codecs. Invalid bytes fail the reader, and a value that cannot be encoded
 * fails the writer. Limits are checked by the schema.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Codec, Writer } from './binary.ts';
import type { ClientId } from '#protocols/shared/contract/ids.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
/** Below this many bytes a loop is faster than the platform's encoder. */
const shortTextBytes = 24;

/** An integer from 0 to 2^53 - 1: seven bits per byte, low bits first. */
export const varintCodec: Codec<number> = {
  write(out, value) {
    if (!Number.isSafeInteger(value) || value < 0) {
      out.hasFailed = true;
      return;
    }
    out.reserve(8);
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) {
      out.bytes[out.length++] = (rest % 0x80) | 0x80;
    }
    out.bytes[out.length++] = rest;
  },
  read(from) {
    let value = 0;
    let byte = 0x80;
    for (let unit = 1; byte >= 0x80; unit *= 0x80) {
      if (unit > Number.MAX_SAFE_INTEGER) from.fail('an integer too large');
      byte = from.readByte();
      value += (byte & 0x7f) * unit;
    }
    return value;
  },
};

const booleanCodec: Codec<boolean> = {
  write: (out, value) => out.writeByte(value ? 1 : 0),
  read: (from) => from.readByte() !== 0,
};

/** The number of UTF-8 bytes, then the bytes. */
export const textCodec: Codec<string> = {
  write(out, value) {
    const { length } = value;
    // The count is written before the bytes, so it must be known first.
    const size = isAscii(value) ? length : encoder.encode(value).length;
    varintCodec.write(out, size);
    out.reserve(size);
    if (size === length && length < shortTextBytes) {
      for (let i = 0; i < length; i++) out.bytes[out.length + i] = value.charCodeAt(i);
    } else {
      encoder.encodeInto(value, out.bytes.subarray(out.length));
    }
    out.length += size;
  },
  read(from) {
    const value = decodeUtf8(from.nextBytes(varintCodec.read(from)));
    if (value === null) from.fail('a text that is not UTF-8');
    return value ?? '';
  },
};

function isAscii(value: string): boolean {
  for (let i = 0; i < value.length; i++) if (value.charCodeAt(i) > 0x7f) return false;
  return true;
}

/** Decodes UTF-8; `null` if it is not well-formed. */
function decodeUtf8(bytes: Uint8Array): string | null {
  if (bytes.length < shortTextBytes && bytes.every((byte) => byte < 0x80)) {
    return String.fromCharCode(...bytes);
  }
  try {
    return decoder.decode(bytes);
  } catch {
    return null;
  }
}

/** Writes the lowercase hex digits from index `from` up to `to`, two per byte. The reader must know their number. */
export function writeHex(out: Writer, digits: string, from = 0, to = digits.length): void {
  out.reserve((to - from) / 2 + 1);
  const { bytes } = out;
  let at = out.length;
  for (let i = from; i < to; i += 2) {
    bytes[at++] =
      (hexDigitValue(digits.charCodeAt(i)) << 4) | hexDigitValue(digits.charCodeAt(i + 1));
  }
  out.length = at;
}

const hexDigitValue = (code: number): number => (code & 15) + 9 * (code >> 6);

/** A codec for a lowercase hex string that encodes exactly `bytes` bytes. */
export function hexCodec(bytes: number): Codec<string> {
  return {
    write(out, digits) {
      if (digits.length === 2 * bytes && /^[0-9a-f]*$/.test(digits)) writeHex(out, digits);
      else out.hasFailed = true;
    },
    read: (from) => bytesToHex(from.nextBytes(bytes)),
  };
}

/** Encodes a client id: the byte 0 if it repeats the previous id, or else the byte 1 and the id. */
export const clientIdCodec: Codec<ClientId> = {
  write(out, value) {
    const isNew = value !== out.client;
    booleanCodec.write(out, isNew);
    if (isNew) textCodec.write(out, value);
    out.client = value;
  },
  read(from) {
    if (booleanCodec.read(from)) from.lastClient = textCodec.read(from) as ClientId;
    return from.lastClient ?? ('' as ClientId);
  },
};

/** One byte 0 for `null`, else 1 and the value. */
export function nullableCodec<T>(codec: Codec<T>): Codec<T | null> {
  return {
    write(out, value) {
      booleanCodec.write(out, value !== null);
      if (value !== null) codec.write(out, value);
    },
    read: (from) => (booleanCodec.read(from) ? codec.read(from) : null),
  };
}

/** The count, then the items. Reading stops when the bytes end, so a false count allocates nothing. */
export function listCodec<T>(codec: Codec<T>): Codec<readonly T[]> {
  return {
    write(out, values) {
      varintCodec.write(out, values.length);
      for (const value of values) codec.write(out, value);
    },
    read(from) {
      const values: T[] = [];
      const count = varintCodec.read(from);
      while (values.length < count && from.error === null) values.push(codec.read(from));
      return values;
    },
  };
}

/** A known value, which takes no bytes. */
export function constantCodec<const T>(value: T): Codec<T> {
  return {
    write(out, actual) {
      if (actual !== value) out.hasFailed = true;
    },
    read: () => value,
  };
}

type FieldCodecs<T> = { readonly [K in keyof T]-?: Codec<T[K]> };

/** The fields in the order of `fields`, without their names. */
export function recordCodec<T extends object>(fields: FieldCodecs<T>): Codec<T> {
  const entries = Object.entries(fields) as [keyof T, Codec<unknown>][];
  return {
    write(out, value) {
      for (const [name, codec] of entries) codec.write(out, value[name]);
    },
    read(from) {
      const value: Partial<Record<keyof T, unknown>> = {};
      for (const [name, codec] of entries) value[name] = codec.read(from);
      return value as T;
    },
  };
}

/** Like {@link recordCodec}, but it refuses a value with extra fields, so that encoding never repairs a malformed message. */
export function strictRecordCodec<T extends object>(fields: FieldCodecs<T>): Codec<T> {
  const record = recordCodec(fields);
  const count = Object.keys(fields).length;
  return {
    write(out, value) {
      if (Object.keys(value).length === count) record.write(out, value);
      else out.hasFailed = true;
    },
    read: (from) => record.read(from),
  };
}

/**
 * One of several records, told apart by the field `tag`: the index in `cases`, then the record. Add new cases at the
 * end, since the indices are part of the wire format. A value that matches no case cannot be encoded.
 */
export function variantCodec<T extends object, Tag extends keyof T>(
  tag: Tag,
  cases: readonly (readonly [T[Tag], Codec<T>])[],
): Codec<T> {
  return {
    write(out, value) {
      const caseIndex = cases.findIndex(([name]) => name === value[tag]);
      out.writeByte(caseIndex);
      if (caseIndex < 0) out.hasFailed = true;
      else cases[caseIndex]?.[1].write(out, value);
    },
    read(from) {
      const found = cases[from.readByte()];
      if (found) return found[1].read(from);
      from.fail('an unknown kind');
      return {} as T;
    },
  };
}
