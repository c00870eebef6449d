/** A hostile guest of a hall. It shakes hands like any guest, and then sends well-formed messages of every type. */
import type * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { HallIdentity, HallConnection } from '#runtime/hall/connection.ts';
import {
  hallGuestMessageSchema,
  hallGuestUpdateSchema,
  hallBroadcastSchemaOf,
} from '#runtime/hall/messages.ts';
import {
  hallFrameKinds,
  hallKeyId,
  broadcastHeaderOf,
  hostKeyInWelcome,
  newGuestHello,
  openWelcome,
  sealBroadcast,
  sealWelcome,
  type HallKeyTicket,
  type GuestCipher,
} from '#runtime/hall/sealed-frames.ts';
import { guestMessageRules, hostMessageRules } from '#runtime/hall/message-table.ts';
import { createEd25519Sign } from '#runtime/host/crypto/ed25519.ts';
import { sharedSecretOf } from '#runtime/host/crypto/key-agreement.ts';
import { bytesOfJson } from '#runtime/host/wire/wire.ts';
import { hallContentSchemas } from '#features/workshop/lessons/public-view.ts';
import { SchemaFuzzer } from '../../stress/hostile/schema-fuzzer.ts';
import type { SeededRandom } from '../../stress/random.ts';

type Frame = Uint8Array<ArrayBuffer>;

export const hallMessageRules = { ...guestMessageRules, ...hostMessageRules };
export type HallMessageType = keyof typeof hallMessageRules;
export const hallMessageTypes = Object.keys(hallMessageRules) as HallMessageType[];

/** Its free texts begin with this. */
export const attackerTextPrefix = '§h';

const schemas = new Map<string, v.GenericSchema>(
  [
    ...hallGuestMessageSchema.options,
    hallGuestUpdateSchema,
    ...hallBroadcastSchemaOf(hallContentSchemas).options,
  ].map((schema) => [schema.entries.type.literal, schema]),
);
const triesMax = 40;

export class HallAttacker {
  /** Messages that the host has sealed for it, and broadcasts under its hall key. */
  answers = 0;
  readable = 0;
  ticket: HallKeyTicket | null = null;
  readonly #connection: HallConnection;
  readonly #identity: HallIdentity;
  readonly #room: { readonly code: string; readonly host: MemberId };
  readonly #drawer: SchemaFuzzer;
  #hello = newGuestHello();
  #seal: GuestCipher | null = null;
  #count = 2 ** 31;

  constructor(
    {
      connection,
      identity,
    }: { readonly connection: HallConnection; readonly identity: HallIdentity },
    room: { readonly code: string; readonly host: MemberId },
    random: SeededRandom,
  ) {
    this.#connection = connection;
    this.#identity = identity;
    this.#room = room;
    this.#drawer = new SchemaFuzzer(random);
    connection.onHallFrame((_from, frame) => this.#onFrame(frame));
  }

  /** Sends one message of this type, to the host unless `to` names another receiver. */
  async send(row: HallMessageType, to = this.#room.host): Promise<void> {
    this.#connection.relay(to, await this.frameOf(row));
  }

  /** Sends the host this very message. */
  sendJson(message: unknown): void {
    this.#connection.relay(this.#room.host, this.#sealed(bytesOfJson(message)));
  }

  /** The status of an honest guest. */
  sendStatus(): void {
    this.sendJson({ type: 'status', state: 0, vote: null, hand: null, isWatching: false });
  }

  /** Throws for a type that it cannot draw. */
  async frameOf(row: HallMessageType): Promise<Frame> {
    const { publicKey, secretKey } = this.#identity;
    const ticket = this.ticket ?? { key: publicKey, since: 0 };
    if (row === 'hello') return (this.#hello = newGuestHello());
    if (row === 'sealed') return this.#sealed(new Uint8Array(900).fill(0x5b));
    if (row === 'welcome') {
      const handshake = { hello: this.#hello, secret: publicKey, room: this.#room.code };
      return sealWelcome(handshake, publicKey, ticket).frame;
    }
    const plain = this.#draw(row);
    if (row in guestMessageRules || row === 'update') return this.#sealed(plain);
    const head = { key: ticket.key, rank: 0, count: ++this.#count };
    return sealBroadcast(plain, head, await createEd25519Sign(secretKey, crypto.subtle));
  }

  #draw(row: HallMessageType): Uint8Array {
    const schema = schemas.get(row);
    // The server passes on no longer frame of a guest.
    const bytesMax = Math.min(1_000 * hallMessageRules[row].kB, 1_900);
    for (let tries = 0; schema && tries < triesMax; tries++) {
      const bytes = bytesMax * 0.8 ** tries;
      const message = this.#drawer.draw(row, schema, { bytes, mark: attackerTextPrefix });
      if (message === undefined) continue;
      const json = bytesOfJson(message);
      if (json.length <= bytesMax) return json;
    }
    throw new Error(`found no well-formed message of the row “${row}”`);
  }

  #sealed(plain: Uint8Array): Frame {
    return this.#seal?.seal(plain) ?? Uint8Array.of(hallFrameKinds.sealed, ...plain);
  }

  #onFrame(frame: Uint8Array): void {
    if (frame[0] === hallFrameKinds.sealed && this.#seal?.open(frame)) this.answers++;
    const isBroadcast = frame[0] === hallFrameKinds.broadcast;
    if (
      isBroadcast &&
      this.ticket &&
      broadcastHeaderOf(frame)?.keyId === hallKeyId(this.ticket.key)
    )
      this.readable++;
    if (frame[0] !== hallFrameKinds.welcome) return;
    const secret = sharedSecretOf(this.#identity.secretKey, hostKeyInWelcome(frame));
    const opened =
      secret && openWelcome({ hello: this.#hello, secret, room: this.#room.code }, frame);
    if (!opened) return;
    this.#seal = opened.seal;
    this.ticket = opened.ticket;
    this.sendStatus();
  }
}
