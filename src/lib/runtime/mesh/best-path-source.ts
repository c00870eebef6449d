/**
 * Finds the best path to each member: a direct channel, or a channel through the server while there is none. The
 * dialling side tries both. While the server relays, it goes on trying to open a direct channel. After a
 * direct channel has opened and then stalled, it prefers the relay for a while.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import { isDialer, type Channel, type ChannelSource } from './channel.ts';
import { meshLimits } from './limits.ts';

/** The state of a dial to one peer. */
interface DialState {
  readonly dialledAt: number;
  direct: boolean;
  relayed: boolean;
  hasTriedDirect: boolean;
  /** Whether this dial has opened a relayed channel. One from an earlier dial does not count: it may be dead. */
  hasOpened: boolean;
  /** Attempts at a direct channel since the server began to relay. */
  upgrades: number;
  /** Timer for the relay, or for the next attempt at a direct channel. */
  timer: TimerHandle | null;
}

/** Until when direct channels to one peer are avoided, and how often in a row that happened before. */
interface Avoidance {
  readonly until: number;
  readonly repeats: number;
}

export class BestPathSource implements ChannelSource {
  readonly kind = 'paths';
  readonly self: MemberId;
  readonly #plans = new Map<MemberId, DialState>();
  readonly #avoided = new MemberMap<Avoidance>();
  #opened: (channel: Channel) => void = () => undefined;
  #failed: (peer: MemberId, why: string) => void = () => undefined;
  readonly #direct: ChannelSource;
  readonly #relay: ChannelSource;
  readonly #clock: Clock;

  constructor(direct: ChannelSource, relay: ChannelSource, clock: Clock) {
    this.#direct = direct;
    this.#relay = relay;
    this.#clock = clock;
    this.self = direct.self;
    direct.onChannel((channel) => this.#onDirect(channel));
    direct.onFailed((peer, why) => this.#onDirectFailed(peer, why));
    relay.onChannel((channel) => this.#onRelayed(channel));
    relay.onFailed((peer, why) => this.#onRelayFailed(peer, why));
  }

  dial(peer: MemberId): 'dialing' | 'unreachable' {
    this.#forget(peer);
    const dialledAt = this.#clock.now();
    const plan: DialState = {
      dialledAt,
      direct: false,
      relayed: false,
      hasTriedDirect: false,
      hasOpened: false,
      upgrades: 0,
      timer: null,
    };
    this.#plans.set(peer, plan);
    if (this.#avoidedForMs(peer) > 0 && this.#tryRelay(peer, plan)) return 'dialing';
    if (!this.#tryDirect(peer, plan)) return this.#tryRelay(peer, plan) ? 'dialing' : 'unreachable';
    this.#relayWhenStuck(peer, plan);
    return 'dialing';
  }

  requestDial(peer: MemberId): void {
    this.#direct.requestDial(peer);
  }

  onDialRequest(dialRequested: (peer: MemberId) => void): void {
    this.#direct.onDialRequest(dialRequested);
  }

  onChannel(opened: (channel: Channel) => void): void {
    this.#opened = opened;
  }

  onFailed(failed: (peer: MemberId, why: string) => void): void {
    this.#failed = failed;
  }

  steppedAt(peer: MemberId): number {
    return this.#direct.steppedAt?.(peer) ?? -Infinity;
  }

  reportStall(peer: MemberId): void {
    this.#relay.reportStall?.(peer);
  }

  onStallReport(reported: (peer: MemberId) => void): void {
    this.#relay.onStallReport?.(reported);
  }

  avoidDirect(peer: MemberId): void {
    const now = this.#clock.now();
    const last = this.#avoided.get(peer);
    const isRepeat = last && now - last.until < Math.max(...meshLimits.avoidDirectMs);
    const repeats = isRepeat ? last.repeats + 1 : 0;
    this.#avoided.set(peer, { until: now + pauseAt(meshLimits.avoidDirectMs, repeats), repeats });
  }

  has(peer: MemberId): boolean {
    return this.#direct.has(peer) || this.#relay.has(peer);
  }

  connections(peer: MemberId): number {
    return this.#direct.connections(peer);
  }

  close(): void {
    for (const peer of [...this.#plans.keys()]) this.#forget(peer);
    this.#direct.close();
    this.#relay.close();
  }

  #avoidedForMs(peer: MemberId): number {
    return (this.#avoided.get(peer)?.until ?? -Infinity) - this.#clock.now();
  }

  #tryDirect(peer: MemberId, plan: DialState): boolean {
    plan.hasTriedDirect = true;
    plan.direct = this.#direct.dial(peer) === 'dialing';
    return plan.direct;
  }

  /** Asks the server to relay when the negotiation makes no progress. */
  #relayWhenStuck(peer: MemberId, plan: DialState): void {
    const steppedAt = Math.max(plan.dialledAt, this.steppedAt(peer));
    const wait = steppedAt + meshLimits.relayAfterMs - this.#clock.now();
    if (wait <= 0) return void this.#tryRelay(peer, plan);
    plan.timer = this.#clock.setTimeout(() => this.#relayWhenStuck(peer, plan), wait);
  }

  #tryRelay(peer: MemberId, plan: DialState): boolean {
    this.#cancel(plan);
    plan.relayed = this.#relay.dial(peer) === 'dialing';
    return plan.relayed;
  }

  #onDirect(channel: Channel): void {
    const { peer } = channel;
    const plan = this.#plans.get(peer);
    // The handshake may still fail. The link then stays on the relay, and needs another attempt.
    if (plan?.hasOpened) this.#upgradeLater(peer, plan);
    else this.#forget(peer);
    this.#opened(channel);
  }

  #onDirectFailed(peer: MemberId, why: string): void {
    const plan = this.#plans.get(peer);
    if (!plan) return this.#failed(peer, why);
    plan.direct = false;
    if (plan.hasOpened && this.#relay.has(peer)) return this.#upgradeLater(peer, plan);
    if (plan.relayed || this.#tryRelay(peer, plan)) return;
    this.#forget(peer);
    this.#failed(peer, why);
  }

  #onRelayed(channel: Channel): void {
    const { peer } = channel;
    const plan = this.#plans.get(peer);
    // Close the relayed channel if a direct one has opened meanwhile. Only the dialling side does this: on the
    // answering side, the direct channel may be an old, dead one.
    if (!plan && isDialer(this.self, peer) && this.#direct.has(peer)) return channel.close();
    if (plan) {
      plan.relayed = false;
      plan.hasOpened = true;
      if (!plan.direct) this.#upgradeLater(peer, plan);
    }
    this.#opened(channel);
  }

  #onRelayFailed(peer: MemberId, why: string): void {
    const plan = this.#plans.get(peer);
    if (!plan) return;
    plan.relayed = false;
    // The direct attempt is still running.
    if (plan.direct) return;
    if (!plan.hasTriedDirect && this.#tryDirect(peer, plan)) return;
    this.#forget(peer);
    this.#failed(peer, why);
  }

  #upgradeLater(peer: MemberId, plan: DialState): void {
    this.#cancel(plan);
    const usualPause = pauseAt(meshLimits.upgradePausesMs, plan.upgrades++);
    const pause = Math.max(usualPause, this.#avoidedForMs(peer));
    plan.timer = this.#clock.setTimeout(() => {
      if (!this.#relay.has(peer)) return this.#forget(peer);
      const mustWait = this.#direct.has(peer) || this.#avoidedForMs(peer) > 0;
      if (mustWait || !this.#tryDirect(peer, plan)) this.#upgradeLater(peer, plan);
    }, pause);
  }

  #forget(peer: MemberId): void {
    const plan = this.#plans.get(peer);
    this.#plans.delete(peer);
    if (plan) this.#cancel(plan);
  }

  #cancel(plan: DialState): void {
    if (plan.timer !== null) this.#clock.clear(plan.timer);
    plan.timer = null;
  }
}

/** The last pause of the list repeats. */
const pauseAt = (pauses: readonly number[], index: number): number =>
  pauses[Math.min(index, pauses.length - 1)] as number;
