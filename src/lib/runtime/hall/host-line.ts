/**
 * A guest's channel to the host: it finds the host among the facilitators, shakes hands, and opens what the host sends.
 * The server names the founder and shows delegations. Only the founder's signature makes a deputy.
 */
import { hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import {
  delegationText,
  founderOf,
  type Delegation,
  type RoomName,
} from '#signaling/rules/authority.ts';
import type { Agree } from '#runtime/host/crypto/pair-secret.ts';
import { bytesOfJson, decodeJson } from '#runtime/host/wire.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type { HallContentSchemas } from './content.ts';
import type { HallIdentity, HallLine } from './line.ts';
import {
  ownSchema,
  toHallSchemaOf,
  type FromGuest,
  type HallOwn,
  type ToHall,
} from './messages.ts';
import {
  frameKinds,
  hallKeyId,
  headOf,
  hostKeyIn,
  newGuestHello,
  openBroadcast,
  openWelcome,
  type BroadcastHead,
  type PairSeal,
} from './seal.ts';
import { hostRows, silenceMs } from './table.ts';
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';

/** Without an answer for this long, in ms, a guest shakes hands again. A busy host gets twice the time at each try. */
const answerMs = 3_000;
const answerMsMax = 12_000;
/** Frames that wait for their turn. More are a flood. */
const waitingMax = 64;

export interface HostLineOptions {
  readonly line: Pick<HallLine, 'relay'>;
  readonly identity: HallIdentity;
  readonly crypto: Cryptography;
  readonly clock: Pick<Clock, 'now'>;
  readonly schemas: HallContentSchemas;
  readonly room: RoomName;
  readonly heard: (message: ToHall | HallOwn) => void;
  /** The host knows nothing of this guest, or this guest lacks its newest state. */
  readonly wantsStatus: () => void;
}

/** The facilitator whom this guest follows. */
interface Followed {
  readonly id: MemberId;
  readonly hostKey: Uint8Array;
  readonly seal: PairSeal;
  readonly key: Uint8Array;
  readonly keyId: string;
  /** A state with a lower count is old. */
  readonly since: number;
  /** The counts of the newest state and of the newest broadcast. */
  state: number;
  count: number;
  rank: number;
  heardAt: number;
}

/** A broadcast that this guest has no key for. */
interface Offer {
  readonly from: MemberId;
  readonly head: BroadcastHead;
  readonly frames: readonly Uint8Array[];
  readonly at: number;
}

export class HostLine {
  /** The newest one that the founder has signed. */
  delegation: Delegation | null = null;
  readonly #options: HostLineOptions;
  readonly #agree: Agree;
  readonly #toHallSchema: ReturnType<typeof toHallSchemaOf>;
  readonly #secrets = new Map<MemberId, Uint8Array | null>();
  #host: Followed | null = null;
  #offer: Offer | null = null;
  #hello: { readonly to: MemberId; readonly frame: Uint8Array; readonly at: number } | null = null;
  #patienceMs = answerMs;
  /** When the oldest message without an answer was sent. */
  #askedAt = Infinity;
  /** Frames are handled in the order of their arrival, although checking them takes time. */
  #turn: Promise<void> = Promise.resolve();
  #waiting = 0;

  constructor(options: HostLineOptions) {
    this.#options = options;
    this.#agree = options.crypto.createAgree(options.identity.secretKey);
    this.#toHallSchema = toHallSchemaOf(options.schemas);
  }

  get isHostHeard(): boolean {
    return this.#options.clock.now() - (this.#host?.heardAt ?? -Infinity) < silenceMs;
  }

  /** The count of the newest state from this host; 0: none. */
  get stateCount(): number {
    return this.#host?.state ?? 0;
  }

  /** Returns whether there is a host to send it to. */
  send(message: FromGuest): boolean {
    const { line, clock } = this.#options;
    if (!this.#host || this.#hello) return false;
    this.#askedAt = Math.min(this.#askedAt, clock.now());
    line.relay(this.#host.id, this.#host.seal.seal(bytesOfJson(message)));
    return true;
  }

  /** Follows `delegation` if the founder has signed it, and it is the newest. */
  hearOf(delegation: Delegation): void {
    this.#inTurn(() => this.#adopt(delegation));
  }

  onFrame(from: MemberId, frame: Uint8Array): void {
    if (this.#waiting < waitingMax) this.#inTurn(() => this.#open(from, frame));
  }

  /** Begins or repeats a handshake if one is due. To be called about twice a second. */
  look(): void {
    const { line, clock } = this.#options;
    const now = clock.now();
    if (this.#hello && now - this.#hello.at < this.#patienceMs) return;
    const isUnanswered = now - this.#askedAt >= this.#patienceMs;
    const to = this.#betterHost(now) ?? (isUnanswered ? this.#host?.id : null);
    if (this.#hello) this.#patienceMs = Math.min(answerMsMax, 2 * this.#patienceMs);
    this.#hello = null;
    if (!to) return;
    const frame = newGuestHello();
    this.#hello = { to, frame, at: now };
    line.relay(to, frame);
  }

  #betterHost(now: number): MemberId | null {
    const offer = this.#offer;
    const host = this.#host;
    if (!offer || now - offer.at > silenceMs || !this.#isFacilitator(offer.from)) return null;
    const isBetter = !host || offer.from === host.id || offer.head.rank < host.rank;
    return isBetter || !this.isHostHeard ? offer.from : null;
  }

  #isFacilitator(id: MemberId): boolean {
    return id === this.#options.room.founder || (this.delegation?.deputies.includes(id) ?? false);
  }

  #inTurn(handle: () => Promise<void>): void {
    this.#waiting++;
    this.#turn = this.#turn
      .then(handle)
      .catch(console.error)
      .finally(() => this.#waiting--);
  }

  async #adopt(delegation: Delegation): Promise<void> {
    const { code, founder } = this.#options.room;
    const { room, edition, founderKey, signature } = delegation;
    if (edition <= (this.delegation?.edition ?? -1)) return;
    if (room !== code || founderOf(delegation) !== founder) return;
    const text = utf8ToBytes(delegationText(delegation));
    if (!(await this.#options.crypto.verify(hexToBytes(founderKey), text, hexToBytes(signature))))
      return;
    this.delegation = delegation;
    if (this.#host && !this.#isFacilitator(this.#host.id)) this.#host = null;
  }

  async #open(from: MemberId, frame: Uint8Array): Promise<void> {
    if (!this.#isFacilitator(from)) return;
    if (frame[0] === frameKinds.welcome) return this.#onWelcome(from, frame);
    if (frame[0] === frameKinds.broadcast) return this.#onBroadcast(from, frame);
    const plain = from === this.#host?.id ? this.#host.seal.open(frame) : null;
    const own = plain && decodeJson(ownSchema, plain, hostRows.own.kB * 1_000);
    if (!own?.ok) return;
    this.#askedAt = Infinity;
    this.#patienceMs = answerMs;
    this.#options.heard(own.value);
  }

  async #onWelcome(from: MemberId, frame: Uint8Array): Promise<void> {
    const { clock, room, wantsStatus } = this.#options;
    const hello = this.#hello;
    const hostKey = hostKeyIn(frame);
    const isOfSize = frame.length <= hostRows.welcome.kB * 1_000;
    if (hello?.to !== from || !isOfSize || memberIdOf(hostKey) !== from) return;
    const secret = this.#secrets.get(from) ?? (await this.#agree(hostKey));
    this.#secrets.set(from, secret);
    const opened = secret && openWelcome({ hello: hello.frame, secret, room: room.code }, frame);
    if (!opened) return;
    const { ticket, seal } = opened;
    const keyId = hallKeyId(ticket.key);
    const known = this.#host?.keyId === keyId ? this.#host : { state: 0, count: 0, rank: 0 };
    this.#host = { ...known, ...ticket, id: from, hostKey, seal, keyId, heardAt: clock.now() };
    const early = this.#offer?.head.keyId === keyId ? this.#offer.frames : [];
    this.#hello = this.#offer = null;
    this.#askedAt = Infinity;
    for (const broadcast of early) await this.#onBroadcast(from, broadcast);
    wantsStatus();
  }

  async #onBroadcast(from: MemberId, frame: Uint8Array): Promise<void> {
    const host = this.#host;
    const head = headOf(frame);
    if (!head) return;
    if (from !== host?.id || head.keyId !== host.keyId) return this.#onOffer(from, head, frame);
    if (head.count < host.since || head.count <= host.state) return;
    const plain = await openBroadcast(frame, host, this.#options.crypto.verify);
    const decoded = plain && decodeJson(this.#toHallSchema, plain, hostRows.state.kB * 1_000);
    if (!decoded?.ok) return;
    const message = decoded.value;
    // A state that was asked for may come after a later `progress`.
    if (head.count > host.count) {
      host.count = head.count;
      host.rank = head.rank;
      host.heardAt = this.#options.clock.now();
    } else if (message.type !== 'state') return;
    if (message.type === 'state') {
      host.state = head.count;
      await this.#adopt(message.delegation);
    } else if (message.state !== host.state) return this.#options.wantsStatus();
    if (this.#host === host) this.#options.heard(message);
    this.look();
  }

  /** The first frames under a new key are kept, so that a question needs no second trip after the handshake. */
  #onOffer(from: MemberId, head: BroadcastHead, frame: Uint8Array): void {
    const before = this.#offer?.head.keyId === head.keyId ? this.#offer.frames : [];
    const frames = [...before.slice(-3), frame];
    this.#offer = { from, head, frames, at: this.#options.clock.now() };
    this.look();
  }
}
