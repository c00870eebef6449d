/**
 * Channels through a relay: the signaling server, for pairs without a direct link, or the link of another member in the
 * same tab. A relay can drop frames, but cannot read or forge their content.
 *
 * | frame | after the kind (1) and the channel (8) |
 * |---|---|
 * | open | X25519 key (32) of the dialling side |
 * | accept | X25519 key (32) of the other side |
 * | sealed | a sealed frame, see relay-channel.ts |
 * | dialRequest | nothing: the sender asks to be dialled |
 * | stallReport | nothing: one end of the pair's direct link receives nothing, see peer.ts |
 */
import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { isDialer, type Channel, type ChannelSource } from '../channel.ts';
import type { Bytes } from '../framing.ts';
import { meshLimits } from '../limits.ts';
import { OfferRateLimiter } from '../webrtc/offer-rate-limiter.ts';
import { RelayChannel, type RelayedPath } from './relay-channel.ts';
import { newRelayKeyPair, RelayCipher, relayKeyBytes, type RelayKeyPair } from './relay-cipher.ts';
import type { FrameRelay } from '../signaling.ts';

const kind = { open: 1, accept: 2, sealed: 3, dialRequest: 4, stallReport: 5 } as const;
const noBytes = new Uint8Array();
const idBytes = 8;
const headerBytes = 1 + idBytes;

/** The channel to one peer: being opened by us, or open. */
type ChannelEntry =
  | { readonly id: string; readonly keys: RelayKeyPair; readonly channel: null }
  | { readonly id: string; readonly channel: RelayChannel };

/** The name of each kind of relay, for error messages. */
const relays = { relayed: 'the server', carried: 'the link to its tab' } as const;

export class RelaySource implements ChannelSource {
  readonly kind = 'relay';
  readonly #entry = new Map<MemberId, ChannelEntry>();
  readonly #offers: OfferRateLimiter;
  #opened: (channel: Channel) => void = () => undefined;
  #failed: (peer: MemberId, why: string) => void = () => undefined;
  #dialRequested: (peer: MemberId) => void = () => undefined;
  #stallReported: (peer: MemberId) => void = () => undefined;
  readonly #stop: readonly (() => void)[];
  /** The number of frames that matched no channel, or that their sender was not allowed to send. */
  badFrames = 0;
  readonly self: MemberId;
  readonly #server: FrameRelay;
  readonly #clock: Clock;
  readonly #path: RelayedPath;

  constructor(self: MemberId, server: FrameRelay, clock: Clock, path: RelayedPath = 'relayed') {
    this.self = self;
    this.#server = server;
    this.#clock = clock;
    this.#path = path;
    this.#offers = new OfferRateLimiter(clock);
    this.#stop = [
      server.onRelayed((from, bytes) => this.#receive(from, bytes)),
      server.onUndelivered((to) => this.#giveUp(to, `${relays[path]} does not reach it`)),
      server.onLost(() => {
        for (const peer of [...this.#entry.keys()]) this.#giveUp(peer, `${relays[path]} is gone`);
      }),
    ];
  }

  dial(peer: MemberId): 'dialing' | 'unreachable' {
    if (!this.#server.connected) return 'unreachable';
    this.#drop(peer);
    const keys = newRelayKeyPair();
    const id = newId();
    this.#entry.set(peer, { id, keys, channel: null });
    this.#sendFrame(peer, id, kind.open, keys.publicKey);
    this.#clock.setTimeout(() => {
      const entry = this.#entry.get(peer);
      if (entry?.id !== id || entry.channel !== null) return;
      this.#giveUp(peer, `it did not answer through ${relays[this.#path]}`);
    }, meshLimits.relayOpenTimeoutMs);
    return 'dialing';
  }

  requestDial(peer: MemberId): void {
    if (this.#server.connected) this.#sendFrame(peer, newId(), kind.dialRequest, noBytes);
  }

  onDialRequest(dialRequested: (peer: MemberId) => void): void {
    this.#dialRequested = dialRequested;
  }

  reportStall(peer: MemberId): void {
    if (this.#server.connected) this.#sendFrame(peer, newId(), kind.stallReport, noBytes);
  }

  onStallReport(reported: (peer: MemberId) => void): void {
    this.#stallReported = reported;
  }

  onChannel(opened: (channel: Channel) => void): void {
    this.#opened = opened;
  }

  onFailed(failed: (peer: MemberId, why: string) => void): void {
    this.#failed = failed;
  }

  has(peer: MemberId): boolean {
    return this.#entry.get(peer)?.channel instanceof RelayChannel;
  }

  connections(): number {
    return 0;
  }

  close(): void {
    for (const peer of [...this.#entry.keys()]) this.#drop(peer);
    for (const stop of this.#stop) stop();
  }

  #receive(from: MemberId, bytes: Uint8Array): void {
    const id = bytesToHex(bytes.subarray(1, headerBytes));
    const body = bytes.subarray(headerBytes);
    const entry = this.#entry.get(from);
    const isOfOurs = entry?.id === id;
    if (bytes[0] === kind.sealed && isOfOurs && entry.channel) {
      return entry.channel.receive(body);
    }
    const isKey = body.byteLength === relayKeyBytes;
    if (bytes[0] === kind.open && isKey && isDialer(from, this.self)) {
      return this.#onOpen(from, id, body);
    }
    if (bytes[0] === kind.accept && isKey && isOfOurs && entry.channel === null) {
      return this.#establish(from, id, RelayCipher.between(entry.keys, body));
    }
    if (
      bytes[0] === kind.dialRequest &&
      isDialer(this.self, from) &&
      this.#offers.allowOffer(from)
    ) {
      return this.#dialRequested(from);
    }
    if (bytes[0] === kind.stallReport && bytes.byteLength === headerBytes) {
      return this.#stallReported(from);
    }
    // A late frame of a closed channel is no error.
    if (bytes[0] !== kind.sealed) this.badFrames++;
  }

  #onOpen(from: MemberId, id: string, key: Uint8Array): void {
    // Offers are rate-limited, because each key agreement takes milliseconds.
    if (!this.#offers.allowOffer(from)) {
      this.badFrames++;
      return;
    }
    const keys = newRelayKeyPair();
    const seal = RelayCipher.between(keys, key);
    if (seal === null) {
      this.badFrames++;
      return;
    }
    // A peer that opens another channel has lost the old one.
    this.#giveUp(from, 'the other side opened another channel');
    this.#sendFrame(from, id, kind.accept, keys.publicKey);
    this.#establish(from, id, seal);
  }

  #establish(peer: MemberId, id: string, seal: RelayCipher | null): void {
    if (seal === null) return this.#giveUp(peer, 'the other side gave no key');
    const callbacks = {
      send: (sealed: Bytes) => this.#sendFrame(peer, id, kind.sealed, sealed),
      over: () => {
        if (this.#entry.get(peer)?.id === id) this.#entry.delete(peer);
      },
    };
    const channel = new RelayChannel({ peer, path: this.#path }, seal, callbacks);
    this.#entry.set(peer, { id, channel });
    this.#opened(channel);
  }

  #sendFrame(to: MemberId, id: string, what: number, body: Uint8Array): void {
    const frame = new Uint8Array(headerBytes + body.byteLength);
    frame[0] = what;
    for (let i = 0; i < idBytes; i++) frame[1 + i] = parseInt(id.slice(2 * i, 2 * i + 2), 16);
    frame.set(body, headerBytes);
    this.#server.relay(to, frame);
  }

  #giveUp(peer: MemberId, why: string): void {
    const entry = this.#entry.get(peer);
    if (!entry) return;
    this.#entry.delete(peer);
    if (entry.channel) entry.channel.fail(why);
    else this.#failed(peer, why);
  }

  /** Closes the channel to `peer` without an event. */
  #drop(peer: MemberId): void {
    const entry = this.#entry.get(peer);
    this.#entry.delete(peer);
    entry?.channel?.close();
  }
}

const newId = (): string => bytesToHex(randomBytes(idBytes));
