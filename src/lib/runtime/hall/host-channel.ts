/**
 * A guest's channel to the host. It finds the host among the facilitators, performs the handshake, and decrypts the
 * host's frames. The server names the founder and forwards delegations, but a deputy is trusted only with the founder's
 * signature.
 */
import { hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import {
  delegationText,
  founderOf,
  type Delegation,
  type RoomIdentity,
} from '#signaling/rules/signed-policy.ts';
import type { KeyAgreement } from '#runtime/host/crypto/key-agreement.ts';
import { bytesOfJson, decodeJson } from '#runtime/host/wire/wire.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { HallContentSchemas } from './content.ts';
import type { HallIdentity, HallConnection } from './connection.ts';
import {
  hallGuestUpdateSchema,
  hallBroadcastSchemaOf,
  type HallGuestMessage,
  type HallGuestUpdate,
  type HallBroadcast,
} from './messages.ts';
import {
  hallFrameKinds,
  hallKeyId,
  broadcastHeaderOf,
  hostKeyInWelcome,
  newGuestHello,
  openBroadcast,
  openWelcome,
  type BroadcastHeader,
  type GuestCipher,
} from './sealed-frames.ts';
import { hostMessageRules, hostSilenceMs } from './message-table.ts';
import type { Cryptography } from '#runtime/host/crypto/cryptography.ts';

/**
 * An unanswered `hello` is retried after `answerMs`, with exponential backoff up to `answerMsMax`. If any other message
 * is unanswered for `answerMsMax`, the guest repeats the handshake. That timeout is long because a busy host queues
 * messages.
 */
const answerMs = 3_000;
const answerMsMax = 12_000;
/** The most frames that may wait to be processed. Further frames are dropped. */
const waitingMax = 64;

export interface HostChannelOptions {
  readonly connection: Pick<HallConnection, 'relay'>;
  readonly identity: HallIdentity;
  readonly crypto: Cryptography;
  readonly clock: Pick<Clock, 'now'>;
  readonly schemas: HallContentSchemas;
  readonly room: RoomIdentity;
  readonly onMessage: (message: HallBroadcast | HallGuestUpdate) => void;
  /** Called when the guest must send a status: after a handshake, or when it has missed the host's newest state. */
  readonly wantsStatus: () => void;
}

/** The facilitator whom this guest follows. */
interface CurrentHost {
  readonly id: MemberId;
  readonly hostKey: Uint8Array;
  readonly seal: GuestCipher;
  readonly key: Uint8Array;
  readonly keyId: string;
  /** Broadcasts with a lower sequence number than this are stale, and are dropped. */
  readonly since: number;
  /** The sequence numbers of the newest state and of the newest broadcast. */
  state: number;
  count: number;
  rank: number;
  receivedAt: number;
}

/** Broadcasts that this guest cannot decrypt yet. Their sender is a candidate for the next handshake. */
interface Offer {
  readonly from: MemberId;
  readonly head: BroadcastHeader;
  readonly frames: readonly Uint8Array[];
  readonly at: number;
}

export class HostChannel {
  /** The newest list of deputies that the founder has signed. */
  delegation: Delegation | null = null;
  readonly #options: HostChannelOptions;
  readonly #agree: KeyAgreement;
  readonly #broadcastSchema: ReturnType<typeof hallBroadcastSchemaOf>;
  readonly #secrets = new Map<MemberId, Uint8Array | null>();
  #host: CurrentHost | null = null;
  #offer: Offer | null = null;
  #hello: { readonly to: MemberId; readonly frame: Uint8Array; readonly at: number } | null = null;
  #timeoutMs = answerMs;
  /** When the oldest message without an answer was sent. */
  #askedAt = Infinity;
  /** Frames are handled in the order of their arrival, although checking them takes time. */
  #processing: Promise<void> = Promise.resolve();
  #waiting = 0;

  constructor(options: HostChannelOptions) {
    this.#options = options;
    this.#agree = options.crypto.createAgree(options.identity.secretKey);
    this.#broadcastSchema = hallBroadcastSchemaOf(options.schemas);
  }

  get isHostReachable(): boolean {
    return this.#options.clock.now() - (this.#host?.receivedAt ?? -Infinity) < hostSilenceMs;
  }

  get isHostFounder(): boolean {
    return this.#host?.id === this.#options.room.founder;
  }

  /** The sequence number of the newest state from this host; 0 if none has arrived. */
  get stateCount(): number {
    return this.#host?.state ?? 0;
  }

  /** Encrypts and sends `message`. Returns `false` if there is no host, or a handshake is in progress. */
  send(message: HallGuestMessage): boolean {
    const { connection, clock } = this.#options;
    if (!this.#host || this.#hello) return false;
    this.#askedAt = Math.min(this.#askedAt, clock.now());
    connection.relay(this.#host.id, this.#host.seal.seal(bytesOfJson(message)));
    return true;
  }

  /** Adopts this list of deputies if the founder has signed it and it is newer than the current list. */
  acceptDelegation(delegation: Delegation): void {
    this.#enqueue(() => this.#adopt(delegation));
  }

  onFrame(from: MemberId, frame: Uint8Array): void {
    if (this.#waiting < waitingMax) this.#enqueue(() => this.#open(from, frame));
  }

  /** Begins or repeats a handshake if one is due. To be called about twice a second. */
  tick(): void {
    const { connection, clock } = this.#options;
    const now = clock.now();
    if (this.#hello && now - this.#hello.at < this.#timeoutMs) return;
    const isUnanswered = now - this.#askedAt >= answerMsMax;
    const to = this.#betterHost(now) ?? (isUnanswered ? this.#host?.id : null);
    if (this.#hello) this.#timeoutMs = Math.min(answerMsMax, 2 * this.#timeoutMs);
    this.#hello = null;
    if (!to) return;
    const frame = newGuestHello();
    this.#hello = { to, frame, at: now };
    connection.relay(to, frame);
  }

  #betterHost(now: number): MemberId | null {
    const offer = this.#offer;
    const host = this.#host;
    if (!offer || now - offer.at > hostSilenceMs || !this.#isFacilitator(offer.from)) return null;
    const isBetter = !host || offer.from === host.id || offer.head.rank < host.rank;
    return isBetter || !this.isHostReachable ? offer.from : null;
  }

  #isFacilitator(id: MemberId): boolean {
    return id === this.#options.room.founder || (this.delegation?.deputies.includes(id) ?? false);
  }

  #enqueue(handle: () => Promise<void>): void {
    this.#waiting++;
    this.#processing = this.#processing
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
    if (frame[0] === hallFrameKinds.welcome) return this.#onWelcome(from, frame);
    if (frame[0] === hallFrameKinds.broadcast) return this.#onBroadcast(from, frame);
    const plain = from === this.#host?.id ? this.#host.seal.open(frame) : null;
    const update =
      plain && decodeJson(hallGuestUpdateSchema, plain, hostMessageRules.update.kB * 1_000);
    if (!update?.ok) return;
    this.#askedAt = Infinity;
    this.#timeoutMs = answerMs;
    this.#options.onMessage(update.value);
  }

  async #onWelcome(from: MemberId, frame: Uint8Array): Promise<void> {
    const { clock, room, wantsStatus } = this.#options;
    const hello = this.#hello;
    const hostKey = hostKeyInWelcome(frame);
    const isOfSize = frame.length <= hostMessageRules.welcome.kB * 1_000;
    if (hello?.to !== from || !isOfSize || memberIdOf(hostKey) !== from) return;
    const secret = this.#secrets.get(from) ?? (await this.#agree(hostKey));
    this.#secrets.set(from, secret);
    const opened = secret && openWelcome({ hello: hello.frame, secret, room: room.code }, frame);
    if (!opened) return;
    const { ticket, seal } = opened;
    const keyId = hallKeyId(ticket.key);
    const known = this.#host?.keyId === keyId ? this.#host : { state: 0, count: 0, rank: 0 };
    this.#host = { ...known, ...ticket, id: from, hostKey, seal, keyId, receivedAt: clock.now() };
    const early = this.#offer?.head.keyId === keyId ? this.#offer.frames : [];
    this.#hello = this.#offer = null;
    this.#askedAt = Infinity;
    for (const broadcast of early) await this.#onBroadcast(from, broadcast);
    wantsStatus();
  }

  async #onBroadcast(from: MemberId, frame: Uint8Array): Promise<void> {
    const host = this.#host;
    const head = broadcastHeaderOf(frame);
    if (!head) return;
    if (from !== host?.id || head.keyId !== host.keyId) return this.#onOffer(from, head, frame);
    if (head.count < host.since || head.count <= host.state) return;
    const plain = await openBroadcast(frame, host, this.#options.crypto.verify);
    const decoded =
      plain && decodeJson(this.#broadcastSchema, plain, hostMessageRules.state.kB * 1_000);
    if (!decoded?.ok) return;
    const message = decoded.value;
    // A resent state may arrive after a newer `progress`, so only states are accepted out of order.
    if (head.count > host.count) {
      host.count = head.count;
      host.rank = head.rank;
      host.receivedAt = this.#options.clock.now();
    } else if (message.type !== 'state') return;
    if (message.type === 'state') {
      host.state = head.count;
      await this.#adopt(message.delegation);
    } else if (message.state !== host.state) return this.#options.wantsStatus();
    if (this.#host === host) this.#options.onMessage(message);
    this.tick();
  }

  /** Buffers broadcasts under an unknown key, so that the guest can read them right after the handshake. */
  #onOffer(from: MemberId, head: BroadcastHeader, frame: Uint8Array): void {
    const before = this.#offer?.head.keyId === head.keyId ? this.#offer.frames : [];
    const frames = [...before.slice(-3), frame];
    this.#offer = { from, head, frames, at: this.#options.clock.now() };
    this.tick();
  }
}
