/**
 * One key of a script: a socket, and the handshake with the host of the hall. It never makes a link, repeats nothing,
 * and opens no broadcast, so a room can have a thousand of them.
 */
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  keyProofText,
  relayHeaderBytes,
  type MessageToServer,
  type MessageToTab,
} from '#signaling/rules/messages.ts';
import type { GroupAssignment } from '#runtime/hall/group-messages.ts';
import type { AudienceVote } from '#runtime/hall/content.ts';
import type { HallGuestMessage } from '#runtime/hall/messages.ts';
import {
  broadcastHeaderOf,
  hallFrameKinds,
  hallKeyId,
  hostKeyInWelcome,
  newGuestHello,
  openWelcome,
  type GuestCipher,
} from '#runtime/hall/sealed-frames.ts';
import type { Ed25519Sign } from '#runtime/host/crypto/ed25519.ts';
import type { KeyAgreement } from '#runtime/host/crypto/key-agreement.ts';
import { bytesOfJson, parseJsonBytes } from '#runtime/host/wire/wire.ts';
import type { PagePlatform, Socket } from '#runtime/platform/platform.ts';
import type { Identity } from '#runtime/room/seats/identity.ts';
import { buildVersion } from '#runtime/version/version.ts';
import { createIdentity } from '../../../setup/identities.ts';

/** A key greets the host at most this often, in ms. */
const helloEveryMs = 3_000;

export interface ScriptKeyOptions {
  readonly platform: PagePlatform;
  readonly code: string;
  readonly founder: MemberId;
  readonly name: string;
  /** A key that does not speak is a bare socket, also in the hall. */
  readonly speaks: boolean;
}

interface HostChannel {
  readonly host: Uint8Array;
  readonly keyId: string;
  readonly seal: GuestCipher;
  readonly since: number;
}

type Status = Extract<HallGuestMessage, { type: 'status' }>;

export class ScriptKey {
  place: 'outside' | 'door' | 'members' | 'hall' = 'outside';
  /** The last one without a board. Only a key that has sent the status of a group reads it. */
  assignment: GroupAssignment | null = null;
  #readsUpdates = false;
  readonly #options: ScriptKeyOptions;
  readonly #identity: Identity;
  readonly #sign: Promise<Ed25519Sign>;
  readonly #agree: KeyAgreement;
  #socket: Socket | null = null;
  #hello: { readonly frame: Uint8Array; readonly at: number } | null = null;
  #channel: HostChannel | null = null;
  #vote: AudienceVote | null = null;
  #hand: number | null = null;

  constructor(options: ScriptKeyOptions) {
    const { platform } = options;
    this.#options = options;
    this.#identity = createIdentity(platform);
    this.#sign = platform.crypto.createSign(this.#identity.secretKey);
    this.#agree = platform.crypto.createAgree(this.#identity.secretKey);
  }

  get id(): MemberId {
    return this.#identity.id;
  }

  get isInside(): boolean {
    return this.place === 'members' || this.place === 'hall';
  }

  /** Whether it has a channel to a host, which may have gone since. */
  get canSpeak(): boolean {
    return this.#channel !== null;
  }

  /** Asks the server once, unless it has a socket. */
  enter(): void {
    this.#socket ??= this.#options.platform.openSocket('', {
      message: (data) =>
        typeof data === 'string'
          ? this.#onMessage(JSON.parse(data) as MessageToTab)
          : this.#onFrame(new Uint8Array(data as ArrayBuffer)),
      close: () => this.leave(),
    });
  }

  leave(): void {
    this.#socket?.close();
    this.#socket = null;
    this.#moveTo('outside');
  }

  vote(vote: AudienceVote): void {
    this.#vote = vote;
    this.sendStatus();
  }

  raiseHand(): void {
    this.#hand = this.#options.platform.clock.wallClock();
    this.sendStatus();
  }

  /** @param state 0 asks the host for its whole state */
  sendStatus(state = this.#channel?.since ?? 0): void {
    this.send({ type: 'status', state, vote: this.#vote, hand: this.#hand, isWatching: false });
  }

  sendGroupStatus(claims: Pick<Status, 'group' | 'isWatching'>): void {
    const state = this.#channel?.since ?? 0;
    this.#readsUpdates = true;
    this.send({ type: 'status', state, vote: this.#vote, hand: this.#hand, ...claims });
  }

  /** Does nothing unless it {@link canSpeak}. */
  send(message: HallGuestMessage): void {
    if (!this.#channel) return;
    const { host, seal } = this.#channel;
    this.#relay(host, seal.seal(bytesOfJson(message)));
  }

  #relay(to: Uint8Array, frame: Uint8Array): void {
    this.#socket?.send(concatBytes(to, frame) as Uint8Array<ArrayBuffer>);
  }

  #moveTo(place: ScriptKey['place']): void {
    if (place !== this.place) this.#channel = this.#hello = null;
    this.place = place;
  }

  #onMessage(message: MessageToTab): void {
    if (message.type === 'welcome') void this.#prove(message.nonce);
    if (message.type === 'wait') this.#moveTo('door');
    if (message.type === 'joined') this.#moveTo('members');
    if (message.type === 'inHall') this.#moveTo('hall');
    if (message.type === 'error' && !this.isInside) this.leave();
  }

  async #prove(nonce: string): Promise<void> {
    const { code, founder, name } = this.#options;
    const { id, publicKey } = this.#identity;
    const socket = this.#socket;
    const sign = await this.#sign;
    const proof = bytesToHex(await sign(utf8ToBytes(keyProofText(nonce, code, id))));
    const member = { id, name, publicKey: bytesToHex(publicKey) };
    const entry = { code, founder, member, proof, version: buildVersion };
    socket?.send(JSON.stringify({ type: 'join', ...entry } satisfies MessageToServer));
  }

  #onFrame(bytes: Uint8Array): void {
    if (this.place !== 'hall' || !this.#options.speaks) return;
    const from = bytes.slice(0, relayHeaderBytes);
    const frame = bytes.subarray(relayHeaderBytes);
    if (frame[0] === hallFrameKinds.welcome) return void this.#onWelcome(from, frame);
    if (frame[0] === hallFrameKinds.sealed) return this.#onUpdate(frame);
    const head = frame[0] === hallFrameKinds.broadcast && broadcastHeaderOf(frame);
    if (!head || head.keyId === this.#channel?.keyId) return;
    const now = this.#options.platform.clock.now();
    if (this.#hello && now - this.#hello.at < helloEveryMs) return;
    this.#hello = { frame: newGuestHello(), at: now };
    this.#relay(from, this.#hello.frame);
  }

  #onUpdate(frame: Uint8Array): void {
    const plain = this.#readsUpdates ? this.#channel?.seal.open(frame) : null;
    const update = plain && parseJsonBytes(plain);
    if (update?.ok)
      this.assignment = (update.value as { assignment?: GroupAssignment }).assignment ?? null;
  }

  async #onWelcome(host: Uint8Array, frame: Uint8Array): Promise<void> {
    const secret = await this.#agree(hostKeyInWelcome(frame));
    const hello = this.#hello?.frame;
    const opened =
      hello && secret && openWelcome({ hello, secret, room: this.#options.code }, frame);
    if (!opened) return;
    const { ticket, seal } = opened;
    this.#channel = { host, seal, keyId: hallKeyId(ticket.key), since: ticket.since };
    this.sendStatus();
  }
}
