/**
 * RTCDataChannels to the other members, introduced by the signaling server. The member with the lower id dials; offers
 * from the other one are ignored, so two members never dial each other at once.
 */
import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import { isDialer, type Channel, type ChannelSource } from '../channel.ts';
import { meshLimits } from '../limits.ts';
import { OfferRateLimiter } from './offer-rate-limiter.ts';
import type { ChannelAttempt, ChannelAttemptEvents, WebRtcDriver } from './channel-attempt.ts';
import { parseNegotiationStep, type NegotiationStep, type MeshSignaling } from '../signaling.ts';

export class SimplePeerSource implements ChannelSource {
  readonly kind = 'simple-peer';
  /** All attempts, by {@link ChannelAttempt.id}. Open ones stay here, because candidates may still arrive. */
  #attempts = new Map<string, ChannelAttempt>();
  #connections = new MemberMap<number>();
  readonly #offers: OfferRateLimiter;
  #opened: (channel: Channel) => void = () => undefined;
  #failed: (peer: MemberId, why: string) => void = () => undefined;
  #dialRequested: (peer: MemberId) => void = () => undefined;
  /** When a negotiation with each peer last made progress; `#lastStep`: with any peer. */
  #steps = new MemberMap<number>();
  #lastStep = -Infinity;
  #stop: readonly (() => void)[];
  /** Signals that were malformed, or not allowed from their sender. */
  badSignals = 0;
  readonly self: MemberId;
  readonly #signaling: MeshSignaling;
  readonly #clock: Clock;
  readonly #webRtc: WebRtcDriver;

  constructor(self: MemberId, signaling: MeshSignaling, clock: Clock, webRtc: WebRtcDriver) {
    this.self = self;
    this.#signaling = signaling;
    this.#clock = clock;
    this.#webRtc = webRtc;
    this.#offers = new OfferRateLimiter(clock);
    this.#stop = [
      signaling.onSignal((from, data) => this.#onSignal(from, data)),
      signaling.onUndelivered((to) => this.#giveUp(to, 'it is not connected to the server')),
    ];
  }

  dial(peer: MemberId): 'dialing' | 'unreachable' {
    if (!this.#signaling.connected || !this.#webRtc.isAvailable()) return 'unreachable';
    this.#start(peer, newAttemptId(), 'dialling');
    return 'dialing';
  }

  requestDial(peer: MemberId): void {
    const attempts = [...this.#attempts.values()];
    // No request is needed if the peer is already dialling.
    if (attempts.some((attempt) => attempt.peer === peer && attempt.isOpening)) return;
    if (this.#signaling.connected) this.#sendSignal(peer, newAttemptId(), { type: 'dialRequest' });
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

  steppedAt(peer: MemberId): number {
    return this.#steps.get(peer) ?? this.#lastStep;
  }

  has(peer: MemberId): boolean {
    const attempts = [...this.#attempts.values()];
    return attempts.some((attempt) => attempt.peer === peer && !attempt.isOpening);
  }

  connections(peer: MemberId): number {
    return this.#connections.get(peer) ?? 0;
  }

  close(): void {
    for (const stop of this.#stop) stop();
    const attempts = [...this.#attempts.values()];
    this.#attempts.clear();
    for (const attempt of attempts) attempt.close();
  }

  #refuseSignal(): void {
    this.badSignals++;
  }

  #onSignal(from: MemberId, data: string): void {
    const step = this.#offers.takeSignal(from) ? parseNegotiationStep(data) : null;
    if (step === null) return this.#refuseSignal();
    const attempt = this.#attempts.get(step.attempt);
    if (attempt !== undefined) {
      if (attempt.peer !== from) return this.#refuseSignal();
      this.#noteStep(from);
      attempt.signal(step.signal);
    } else if (step.signal.type === 'offer') this.#onOffer(from, step);
    else if (step.signal.type === 'dialRequest') this.#onDialRequest(from);
    // Otherwise the signal belongs to an attempt that was given up meanwhile.
  }

  #onOffer(from: MemberId, { attempt, signal }: NegotiationStep): void {
    const mayDial = isDialer(from, this.self) && this.#webRtc.isAvailable();
    if (!mayDial || !this.#offers.allowOffer(from)) return this.#refuseSignal();
    this.#start(from, attempt, 'answering').signal(signal);
    this.#noteStep(from);
  }

  #noteStep(from: MemberId): void {
    this.#lastStep = this.#clock.now();
    this.#steps.set(from, this.#lastStep);
  }

  #onDialRequest(from: MemberId): void {
    if (!isDialer(this.self, from) || !this.#offers.allowOffer(from)) return this.#refuseSignal();
    this.#dialRequested(from);
  }

  #sendSignal(to: MemberId, attempt: string, signal: NegotiationStep['signal']): void {
    this.#signaling.send(to, JSON.stringify({ attempt, signal }));
  }

  #start(peer: MemberId, id: string, role: 'dialling' | 'answering'): ChannelAttempt {
    for (const attempt of this.#attempts.values()) {
      if (attempt.peer === peer && attempt.isOpening) this.#drop(attempt);
    }
    // Progress of an earlier attempt does not count for this one.
    this.#steps.delete(peer);
    const startedAt = this.#clock.now();
    let timer: TimerHandle;
    const expire = (): void => {
      const attempt = this.#attempts.get(id);
      if (attempt?.isOpening !== true) return;
      const steppedAt = Math.max(startedAt, this.steppedAt(peer));
      const wait = steppedAt + meshLimits.connectTimeoutMs - this.#clock.now();
      if (wait > 0 && steppedAt - startedAt < meshLimits.connectMsMax) {
        timer = this.#clock.setTimeout(expire, wait);
        return;
      }
      this.#drop(attempt);
      this.#failed(peer, 'it could not be reached in time');
    };
    timer = this.#clock.setTimeout(expire, meshLimits.connectTimeoutMs);
    const events: ChannelAttemptEvents = {
      made: () => this.#connections.set(peer, this.connections(peer) + 1),
      signal: (signal) => this.#sendSignal(peer, id, signal),
      opened: (channel) => {
        this.#clock.clear(timer);
        this.#opened(channel);
      },
      failed: (why) => {
        this.#clock.clear(timer);
        if (this.#attempts.delete(id)) this.#failed(peer, why);
      },
      over: () => void this.#attempts.delete(id),
    };
    const attempt = this.#webRtc.start(
      { peer, id, role, iceServers: this.#signaling.iceServers },
      events,
    );
    this.#attempts.set(id, attempt);
    return attempt;
  }

  #giveUp(peer: MemberId, why: string): void {
    for (const attempt of this.#attempts.values()) {
      if (attempt.peer !== peer || !attempt.isOpening) continue;
      this.#drop(attempt);
      this.#failed(peer, why);
    }
  }

  /** Ends an attempt without an event. */
  #drop(attempt: ChannelAttempt): void {
    this.#attempts.delete(attempt.id);
    attempt.close();
  }
}

const newAttemptId = (): string => bytesToHex(randomBytes(8));
