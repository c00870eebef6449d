/** A hostile guest of a hall. It shakes hands like any guest, and then sends well-formed messages of every type. */
import type * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { HallIdentity, HallLine } from '#runtime/hall/line.ts';
import { fromGuestSchema, ownSchema, toHallSchemaOf } from '#runtime/hall/messages.ts';
import {
  frameKinds,
  hallKeyId,
  headOf,
  hostKeyIn,
  newGuestHello,
  openWelcome,
  sealBroadcast,
  welcomeFor,
  type HallTicket,
  type PairSeal,
} from '#runtime/hall/seal.ts';
import { guestRows, hostRows } from '#runtime/hall/table.ts';
import { createSign } from '#runtime/host/crypto/ed25519.ts';
import { pairSecret } from '#runtime/host/crypto/pair-secret.ts';
import { bytesOfJson } from '#runtime/host/wire.ts';
import { hallSchemas } from '#features/workshop/lessons/public-view.ts';
import { Drawer } from '../../long/hostile/draw.ts';
import type { Random } from '../../long/random.ts';

type Frame = Uint8Array<ArrayBuffer>;

export const hallRows = { ...guestRows, ...hostRows };
export type HallRow = keyof typeof hallRows;
export const hallRowNames = Object.keys(hallRows) as HallRow[];

/** Its free texts begin with this. */
export const hallMark = '§h';

const schemas = new Map<string, v.GenericSchema>(
  [...fromGuestSchema.options, ownSchema, ...toHallSchemaOf(hallSchemas).options].map((schema) => [
    schema.entries.type.literal,
    schema,
  ]),
);
const triesMax = 40;

export class HallAttacker {
  /** Messages that the host has sealed for it, and broadcasts under its hall key. */
  answers = 0;
  readable = 0;
  ticket: HallTicket | null = null;
  readonly #line: HallLine;
  readonly #identity: HallIdentity;
  readonly #room: { readonly code: string; readonly host: MemberId };
  readonly #drawer: Drawer;
  #hello = newGuestHello();
  #seal: PairSeal | null = null;
  #count = 2 ** 31;

  constructor(
    { line, identity }: { readonly line: HallLine; readonly identity: HallIdentity },
    room: { readonly code: string; readonly host: MemberId },
    random: Random,
  ) {
    this.#line = line;
    this.#identity = identity;
    this.#room = room;
    this.#drawer = new Drawer(random);
    line.onHallFrame((_from, frame) => this.#hear(frame));
  }

  /** Sends one message of this type, to the host unless `to` names another receiver. */
  async send(row: HallRow, to = this.#room.host): Promise<void> {
    this.#line.relay(to, await this.frameOf(row));
  }

  /** Sends the host this very message. */
  say(message: unknown): void {
    this.#line.relay(this.#room.host, this.#sealed(bytesOfJson(message)));
  }

  /** The status of an honest guest. */
  sayStatus(): void {
    this.say({ type: 'status', state: 0, vote: null, hand: null, isWatching: false });
  }

  /** Throws for a type that it cannot draw. */
  async frameOf(row: HallRow): Promise<Frame> {
    const { publicKey, secretKey } = this.#identity;
    const ticket = this.ticket ?? { key: publicKey, since: 0 };
    if (row === 'hello') return (this.#hello = newGuestHello());
    if (row === 'sealed') return this.#sealed(new Uint8Array(900).fill(0x5b));
    if (row === 'welcome') {
      const handshake = { hello: this.#hello, secret: publicKey, room: this.#room.code };
      return welcomeFor(handshake, publicKey, ticket).frame;
    }
    const plain = this.#draw(row);
    if (row in guestRows || row === 'own') return this.#sealed(plain);
    const head = { key: ticket.key, rank: 0, count: ++this.#count };
    return sealBroadcast(plain, head, await createSign(secretKey, crypto.subtle));
  }

  #draw(row: HallRow): Uint8Array {
    const schema = schemas.get(row);
    // The server passes on no longer frame of a guest.
    const bytesMax = Math.min(1_000 * hallRows[row].kB, 1_900);
    for (let tries = 0; schema && tries < triesMax; tries++) {
      const bytes = bytesMax * 0.8 ** tries;
      const message = this.#drawer.draw(row, schema, { bytes, mark: hallMark });
      if (message === undefined) continue;
      const json = bytesOfJson(message);
      if (json.length <= bytesMax) return json;
    }
    throw new Error(`found no well-formed message of the row “${row}”`);
  }

  #sealed(plain: Uint8Array): Frame {
    return this.#seal?.seal(plain) ?? Uint8Array.of(frameKinds.sealed, ...plain);
  }

  #hear(frame: Uint8Array): void {
    if (frame[0] === frameKinds.sealed && this.#seal?.open(frame)) this.answers++;
    const isBroadcast = frame[0] === frameKinds.broadcast;
    if (isBroadcast && this.ticket && headOf(frame)?.keyId === hallKeyId(this.ticket.key))
      this.readable++;
    if (frame[0] !== frameKinds.welcome) return;
    const secret = pairSecret(this.#identity.secretKey, hostKeyIn(frame));
    const opened =
      secret && openWelcome({ hello: this.#hello, secret, room: this.#room.code }, frame);
    if (!opened) return;
    this.#seal = opened.seal;
    this.ticket = opened.ticket;
    this.sayStatus();
  }
}
