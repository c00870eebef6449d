/**
 * Envelopes of one protocol as bytes. Messages that the protocol's codec supports are binary, all others JSON. Without
 * a codec, or if it asks for a receipt, the whole envelope is JSON. Either way the schema checks what arrives. A failure is
 * a value that is counted and shown, never an exception.
 *
 * | bytes | of a binary envelope |
 * |---|---|
 * | 1 | {@link binaryEnvelopeMarker}; JSON and packed data begin with other bytes |
 * | 8 | `cluster` |
 * | 1– each | `incarnation`, `lamport`, `clock` and `steps` (each after its length), the number of messages |
 * | | for each message: 1 and the codec's bytes, which have a known end; or 0, the length of the JSON, and the JSON |
 */
import * as v from 'valibot';
import { varintCodec } from '#protocols/shared/kit/encoding/binary-blocks.ts';
import { Reader, Writer, type Codec } from '#protocols/shared/kit/encoding/binary.ts';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { Envelope } from '../environment.ts';
import { packMessages, unpackMessages } from './packing.ts';
import {
  bytesOfJson,
  clusterIdSchema,
  validateWithSchema,
  parseJsonBytes,
  type DecodeResult,
} from './wire.ts';
import { envelopePart } from './envelope-part.ts';

export const binaryEnvelopeMarker = 1;
const clusterBytes = 8;

export function envelopeSchema<M>(
  message: v.GenericSchema<unknown, M>,
): v.GenericSchema<unknown, Envelope<M>> {
  return v.strictObject({
    cluster: clusterIdSchema,
    incarnation: integerSchema,
    lamport: integerSchema,
    clock: v.pipe(v.array(integerSchema), v.maxLength(limits.votersMax)),
    steps: v.pipe(v.array(integerSchema), v.maxLength(limits.messagesPerEnvelopeMax)),
    messages: v.pipe(v.array(message), v.maxLength(limits.messagesPerEnvelopeMax)),
    receipt: v.exactOptional(integerSchema),
  });
}

export class EnvelopeCodec<M> {
  readonly #schema: v.GenericSchema<unknown, Envelope<M>>;
  readonly #codec: Codec<M> | null;

  constructor({ message, codec }: Pick<Protocol<M, unknown, unknown>, 'message' | 'codec'>) {
    this.#codec = codec ?? null;
    this.#schema = envelopeSchema(message);
  }

  /** One envelope, or several if one would exceed what a receiver accepts. */
  encode(envelope: Envelope<M>): Uint8Array[] {
    const { messages } = envelope;
    const codec = envelope.receipt === undefined ? this.#codec : null;
    const plain = codec ? write(codec, envelope) : bytesOfJson(envelope);
    const fits =
      plain.byteLength <= limits.messageBytesMax &&
      messages.length <= limits.messagesPerEnvelopeMax;
    if (fits || messages.length < 2) return [packMessages(plain)];
    const middle = messages.length >> 1;
    const places = [...messages.keys()];
    return [places.slice(0, middle), places.slice(middle)].flatMap((some) =>
      this.encode(envelopePart(envelope, some)),
    );
  }

  /** `value`, if it is an envelope of this protocol. */
  validate(value: unknown): DecodeResult<Envelope<M>> {
    return validateWithSchema(this.#schema, value);
  }

  decode(bytes: Uint8Array): DecodeResult<Envelope<M>> {
    const unpacked = unpackMessages(bytes, limits.messageBytesMax);
    if (!unpacked.ok) return unpacked;
    const { plain } = unpacked;
    const isBinary = this.#codec !== null && plain[0] === binaryEnvelopeMarker;
    const envelope = isBinary ? read(this.#codec, plain) : parseJsonBytes(plain);
    return envelope.ok ? validateWithSchema(this.#schema, envelope.value) : envelope;
  }
}

function write<M>(codec: Codec<M>, envelope: Envelope<M>): Uint8Array<ArrayBuffer> {
  const { cluster, incarnation, lamport, clock, steps, messages } = envelope;
  const out = new Writer();
  out.writeByte(binaryEnvelopeMarker);
  for (let i = 0; i < clusterBytes; i++)
    out.writeByte(parseInt(cluster.slice(2 * i, 2 * i + 2), 16));
  const counts = [
    incarnation,
    lamport,
    clock.length,
    ...clock,
    steps.length,
    ...steps,
    messages.length,
  ];
  for (const count of counts) varintCodec.write(out, count);
  for (const message of messages) {
    out.writeByte(1);
    if (out.tryWrite(codec, message)) continue;
    out.bytes[out.length - 1] = 0;
    const bytes = bytesOfJson(message);
    varintCodec.write(out, bytes.byteLength);
    out.append(bytes);
  }
  return out.toBytes();
}

/** Decodes the bytes without a check by the schema. */
function read(codec: Codec<unknown>, bytes: Uint8Array): DecodeResult<unknown> {
  const from = new Reader(bytes.subarray(1));
  let cluster = '';
  for (let i = 0; i < clusterBytes; i++) cluster += from.readByte().toString(16).padStart(2, '0');
  const incarnation = varintCodec.read(from);
  const lamport = varintCodec.read(from);
  const clock = repeat(from, () => varintCodec.read(from));
  const steps = repeat(from, () => varintCodec.read(from));
  const messages = repeat(from, () => readMessage(codec, from));
  if (from.error === null && from.bytesLeft > 0) from.fail('bytes after the envelope');
  if (from.error !== null) return { ok: false, error: from.error };
  return ok({ cluster, incarnation, lamport, clock, steps, messages });
}

function readMessage(codec: Codec<unknown>, from: Reader): unknown {
  if (from.readByte() === 1) return codec.read(from);
  const message = parseJsonBytes(from.nextBytes(varintCodec.read(from)));
  if (message.ok) return message.value;
  from.fail(message.error);
  return null;
}

/** Reads a count and that many values. Stops at the end of the bytes, so that a false count costs nothing. */
function repeat<T>(from: Reader, next: () => T): T[] {
  const values: T[] = [];
  const count = varintCodec.read(from);
  while (values.length < count && from.error === null) values.push(next());
  return values;
}

const ok = (value: unknown) => ({ ok: true, value }) as const;
