/** Well-formed messages for the rows of the table, as one member would send them. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import { clientId, ownerOf } from '#protocols/shared/contract/ids.ts';
import {
  isSigned,
  isSignedRequest,
  requestText,
  signedText,
  type SigningDomain,
} from '#protocols/shared/kit/signatures/signed.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { EnvelopeCodec } from '#runtime/host/wire/envelope-codec.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import { packMessages } from '#runtime/host/wire/packing.ts';
import { bytesOfJson, decodeJson } from '#runtime/host/wire/wire.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import { sectionOfBody, type ClassifiedSection } from '#runtime/room/guard/sections.ts';
import {
  traceMessageRules,
  type MessageTable,
  type MessageType,
} from '#runtime/room/guard/message-table.ts';
import type { Identity } from '#runtime/room/seats/identity.ts';
import { allMessageSchemasOf } from '../../runtime/room/guard/schemas.ts';
import { present } from '../../setup/present.ts';
import type { SeededRandom } from '../random.ts';
import { SchemaFuzzer } from './schema-fuzzer.ts';

const triesMax = 40;
/** Most messages are small, so that many fit into the rate of their row. */
const usualSizes = [500, 500, 2_000, 2_000, 2_000, 16_000, 16_000, Infinity];
/** Signatures for one message: each takes a millisecond. */
const signaturesMax = 8;

export interface MessageAuthor {
  readonly identity: Identity;
  /** Free texts in its traces and lesson orders begin with this. No honest command has it. */
  readonly mark: string;
  readonly protocol: ProtocolName;
  readonly domain: SigningDomain;
  readonly table: MessageTable;
}

export interface FuzzedMessage {
  readonly type: MessageType;
  readonly message: unknown;
  /** Of its JSON. */
  readonly bytes: number;
  readonly section: FrameSection;
}

export class HostileMessages {
  /** Every row with a schema. */
  readonly types: readonly MessageType[];
  readonly fuzzer: SchemaFuzzer;
  readonly #author: MessageAuthor;
  readonly #random: SeededRandom;
  readonly #schemas: ReturnType<typeof allMessageSchemasOf>;
  readonly #envelopes: EnvelopeCodec<unknown>;
  #signaturesLeft = 0;

  constructor(author: MessageAuthor, random: SeededRandom) {
    const protocol = protocolNamed(author.protocol);
    this.#author = author;
    this.#random = random;
    this.#schemas = allMessageSchemasOf(author.table, protocol);
    this.#envelopes = new EnvelopeCodec(protocol);
    this.types = [...this.#schemas.keys()];
    this.fuzzer = new SchemaFuzzer(random);
  }

  /** Keeps a real message for changed copies. */
  addSample({ type, rule, body }: ClassifiedSection): void {
    if (!this.#schemas.has(type)) return;
    const decoded =
      type === 'consensus'
        ? this.#envelopes.decode(body)
        : decodeJson(v.unknown(), body, 1_000 * rule.kB);
    if (decoded.ok) this.fuzzer.remember(type, decoded.value);
  }

  /**
   * A message that passes the schema and the size of its row. Throws if it finds none.
   *
   * @param sizes in bytes; one of them is drawn as the limit
   */
  draw(type: MessageType, sizes: readonly number[] = usualSizes): FuzzedMessage {
    const schema = present(this.#schemas.get(type));
    const bytesMax = 1_000 * this.#author.table.ruleOf(type).kB;
    const mark = type in traceMessageRules || type === 'lesson' ? this.#author.mark : '';
    let room = Math.min(bytesMax, this.#random.some(sizes, 1)[0] ?? 0);
    for (let tries = 0; tries < triesMax; tries++, room *= 0.8) {
      this.#signaturesLeft = signaturesMax;
      const drawn = this.fuzzer.draw(type, schema, { bytes: room, mark });
      const isFromSelf = type === 'consensus' || type === 'request';
      const message = isFromSelf && this.#random.chance(0.8) ? this.#asOwn(drawn, type) : drawn;
      if (message === undefined || !v.is(schema, message)) continue;
      const json = bytesOfJson(message);
      if (json.byteLength > bytesMax) continue;
      return { type, message, bytes: json.byteLength, section: this.#section(type, message, json) };
    }
    throw new Error(`found no well-formed message of the type “${type}”`);
  }

  #section(type: MessageType, message: unknown, json: Uint8Array<ArrayBuffer>): FrameSection {
    if (type === 'request' || type === 'reply') return { kind: type, bytes: packMessages(json) };
    if (type === 'consensus') {
      const [bytes = json] = this.#envelopes.encode(message as Envelope<unknown>);
      return { kind: type, bytes };
    }
    return sectionOfBody(type, packMessages(bytesOfJson({ type, ...(message as object) })));
  }

  /** `value` with the author's valid signatures and its own clients, so that a replica's core gets it. */
  #asOwn(value: unknown, type: MessageType): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => this.#asOwn(item, type));
    const { identity, domain } = this.#author;
    const own: Record<string, unknown> = Object.fromEntries(
      Object.entries(value).map(([key, part]) => [key, this.#asOwn(part, type)]),
    );
    const { client } = own as Partial<ClientRequest>;
    if (client && (type === 'request' || ownerOf(client) === identity.id))
      own['client'] = clientId(identity.id, client.slice(-8));
    if (isSigned(own) && this.#signaturesLeft-- > 0)
      return { ...own, signer: identity.id, signature: this.#sign(signedText(domain, own.body)) };
    if (isSignedRequest(own) && ownerOf(own.client) === identity.id && this.#signaturesLeft-- > 0) {
      const signature = this.#sign(requestText(domain, own));
      return { ...own, proof: { key: bytesToHex(identity.publicKey), signature } };
    }
    return own;
  }

  #sign(text: string): string {
    return bytesToHex(ed25519.sign(utf8ToBytes(text), this.#author.identity.secretKey));
  }
}
