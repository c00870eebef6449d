/**
 * RTCDataChannels to the other members, dialled by PeerJS through any PeerServer. As with simple-peer, the member with
 * the lower id dials. Dial requests go through the signaling host, since PeerJS has no message for them.
 */
import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { isDialer, type Channel, type ChannelSource } from '../channel.ts';
import { meshLimits } from '../limits.ts';
import { OfferRateLimiter } from './offer-rate-limiter.ts';
import type { PeerCall } from './peerjs-call.ts';
import { parseNegotiationStep, type NegotiationStep, type MeshSignaling } from '../signaling.ts';

/** The interface through which the mesh makes and receives PeerJS calls. */
export interface PeerJsDialer {
  /** Dials a member. Returns `null` if its id at the PeerServer is unknown, or signaling is not available now. */
  call(peer: MemberId): PeerCall<MemberId> | null;
  /** `accepts` decides whether to accept an offer. Returns a function that stops listening. */
  onCall(
    accepts: (from: MemberId) => boolean,
    called: (call: PeerCall<MemberId>) => void,
  ): () => void;
}

/** Signaling, for {@link ChannelSource.requestDial}. */
export type DialRequester = Pick<MeshSignaling, 'connected' | 'send' | 'onSignal'>;

export class PeerJsSource implements ChannelSource {
  readonly kind = 'peerjs';
  readonly #calls = new Set<PeerCall<MemberId>>();
  readonly #connections = new MemberMap<number>();
  readonly #offers: OfferRateLimiter;
  #opened: (channel: Channel) => void = () => undefined;
  #failed: (peer: MemberId, why: string) => void = () => undefined;
  #dialRequested: (peer: MemberId) => void = () => undefined;
  readonly #stop: readonly (() => void)[];
  readonly self: MemberId;
  readonly #services: { readonly dialer: PeerJsDialer; readonly signaling: DialRequester };
  readonly #clock: Clock;

  constructor(
    self: MemberId,
    services: { readonly dialer: PeerJsDialer; readonly signaling: DialRequester },
    clock: Clock,
  ) {
    this.self = self;
    this.#services = services;
    this.#clock = clock;
    this.#offers = new OfferRateLimiter(clock);
    this.#stop = [
      services.dialer.onCall(
        (from) => isDialer(from, self) && this.#offers.allowOffer(from),
        (call) => this.#start(call),
      ),
      services.signaling.onSignal((from, data) => this.#onSignal(from, data)),
    ];
  }

  dial(peer: MemberId): 'dialing' | 'unreachable' {
    const call = this.#services.dialer.call(peer);
    if (call === null) return 'unreachable';
    this.#start(call);
    return 'dialing';
  }

  requestDial(peer: MemberId): void {
    // No request is needed if the peer is already dialling.
    if (this.#opening(peer).length > 0 || !this.#services.signaling.connected) return;
    const step: NegotiationStep = {
      attempt: bytesToHex(randomBytes(8)),
      signal: { type: 'dialRequest' },
    };
    this.#services.signaling.send(peer, JSON.stringify(step));
  }

  onDialRequest(dialRequested: (peer: MemberId) => void): void {
    this.#dialRequested = dialRequested;
  }

  onChannel(opened: (channel: Channel) => void): void {
    this.#opened = opened;
  }

  onFailed(failed: (peer: MemberId, why: string) => void): void {
    this.#failed = failed;
  }

  has(peer: MemberId): boolean {
    return [...this.#calls].some((call) => call.peer === peer && !call.isOpening);
  }

  connections(peer: MemberId): number {
    return this.#connections.get(peer) ?? 0;
  }

  close(): void {
    for (const stop of this.#stop) stop();
    for (const call of [...this.#calls]) this.#drop(call);
  }

  #onSignal(from: MemberId, data: string): void {
    if (!this.#offers.takeSignal(from)) return;
    const isDialRequest = parseNegotiationStep(data)?.signal.type === 'dialRequest';
    if (isDialRequest && isDialer(this.self, from) && this.#offers.allowOffer(from))
      this.#dialRequested(from);
  }

  #opening(peer: MemberId): PeerCall<MemberId>[] {
    return [...this.#calls].filter((call) => call.peer === peer && call.isOpening);
  }

  #start(call: PeerCall<MemberId>): void {
    const { peer } = call;
    for (const earlier of this.#opening(peer)) this.#drop(earlier);
    this.#calls.add(call);
    this.#connections.set(peer, this.connections(peer) + 1);
    const timer = this.#clock.setTimeout(
      () => call.fail('it could not be reached in time'),
      meshLimits.connectTimeoutMs,
    );
    call.watch({
      opened: () => {
        this.#clock.clear(timer);
        this.#opened(call);
      },
      failed: (why) => {
        this.#clock.clear(timer);
        if (this.#calls.delete(call)) this.#failed(peer, why);
      },
      over: () => void this.#calls.delete(call),
    });
  }

  /** Ends a call without an event. */
  #drop(call: PeerCall<MemberId>): void {
    this.#calls.delete(call);
    call.close();
  }
}
