/**
 * Carries frames between two members: an RTCDataChannel or a queue in memory. Ordered and reliable while it is open.
 * The identity of the other end is only a claim until the handshake has proved it.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { meshLimits } from './limits.ts';
import type { MeshKind, LinkPath } from './transport.ts';

export interface Channel {
  /** The claimed identity of the other end. */
  readonly peer: MemberId;
  /** The network path that the channel takes. `null` until it is known, a few milliseconds after opening. */
  readonly path: LinkPath | null;
  /**
   * The channel binding: a text that is equal at both ends and unique to this channel, such as its DTLS fingerprints.
   * The handshake signs it, so that the signaling server cannot be a man in the middle. Empty where that attack is
   * impossible.
   */
  readonly binding: string;
  /** Bytes taken by `send` that have not left yet. */
  readonly bufferedAmount: number;
  /**
   * Synchronous, never throws; on a closed channel the bytes are dropped. The caller must not use `bytes` afterwards.
   */
  send(bytes: Uint8Array<ArrayBuffer>): void;
  /** Replaces the receiver. Messages that came before there was one are handed over first, in order. */
  onMessage(receive: (bytes: Uint8Array) => void): void;
  /** Called when `bufferedAmount` has fallen to the bytes given to {@link notifyBelow}. */
  onDrain(drained: () => void): void;
  notifyBelow(bytes: number): void;
  /** Called once when the channel closes, but not after this side's own {@link close}. */
  onClose(closed: (why: string) => void): void;
  /** Sends what is still buffered, then closes. */
  close(): void;
  /**
   * The number of ICE checks that the peer has answered; its browser answers even while its page sleeps. `null` if
   * unknown now. Absent if the channel has no such checks.
   */
  iceResponses?(): Promise<number | null>;
}

/** Makes channels to the other members of a room. */
export interface ChannelSource {
  readonly kind: MeshKind;
  readonly self: MemberId;
  /**
   * Starts a channel to `peer`, and gives up an earlier attempt. `dialing` ends in `onChannel` or in `onFailed`.
   * `unreachable`: nothing was started, because signaling is not available now.
   */
  dial(peer: MemberId): 'dialing' | 'unreachable';
  /** Asks `peer` to dial this member. Used when `peer` is the dialling side of the pair. */
  requestDial(peer: MemberId): void;
  onDialRequest(dialRequested: (peer: MemberId) => void): void;
  /** Registers the callback for each channel that opens, whichever side dialled. */
  onChannel(opened: (channel: Channel) => void): void;
  onFailed(failed: (peer: MemberId, why: string) => void): void;
  /**
   * When the negotiation with `peer` last made progress, on the links' clock. If it has made none, returns the last
   * progress with any peer, because negotiations wait for each other on a slow machine. Absent if the source cannot
   * observe progress.
   */
  steppedAt?(peer: MemberId): number;
  /** Tells `peer` through the relay that the direct link delivers nothing. Absent if there is no relay. */
  reportStall?(peer: MemberId): void;
  onStallReport?(reported: (peer: MemberId) => void): void;
  /** Notes that an open direct channel to `peer` did not work. For a while, dials try the relay first. */
  avoidDirect?(peer: MemberId): void;
  /** Whether a channel to `peer` is open. */
  has(peer: MemberId): boolean;
  /** RTCPeerConnections made for `peer` so far. */
  connections(peer: MemberId): number;
  /** Closes every channel. */
  close(): void;
}

/** Of two members, the one with the lower id dials. So they never dial each other at once. */
export const isDialer = (self: MemberId, peer: MemberId): boolean => self < peer;

/** Keeps early messages until there is a receiver, then passes messages on. */
export class ChannelInbox {
  #receive: ((bytes: Uint8Array) => void) | null = null;
  #early: Uint8Array[] = [];

  receive(bytes: Uint8Array): void {
    if (this.#receive !== null) this.#receive(bytes);
    else if (this.#early.length < meshLimits.earlyMessagesMax) this.#early.push(bytes);
  }

  listen(receive: (bytes: Uint8Array) => void): void {
    this.#receive = receive;
    const early = this.#early;
    this.#early = [];
    // Read the receiver anew for each message: a handshake may hand the channel over to its link during this loop.
    for (const bytes of early) this.#receive(bytes);
  }
}
