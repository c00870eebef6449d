/**
 * The replicas on which one screen can act, and which of them has its dock. These are the replicas of its own tab, and in
 * a demo also those of the browser's other tabs. The tab that runs a replica performs each action, and builds its card.
 *
 * A hidden tab has slow timers. So the visible screen asks, and the others only answer.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { FaultAction } from '#runtime/controls/actions.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { RedrawScheduler } from '#ui/base/kit/redraw-scheduler.ts';
import type { ReplicaCard } from '#ui/panels/controls/docked-replica.ts';
import { DeskReach } from './desk-reach.ts';
import {
  openReachChannel,
  reachChannelName,
  type ReachChannel,
  type ReachMessage,
} from './reach-channel.ts';

/**
 * How often a visible screen asks, in ms. The card of the dock needs news more often than the list of replicas. The
 * first question opens a bot's screen, which has heard the other replicas only a moment later.
 */
const askEveryMs = { justDocked: 50, docked: 250, other: 1_000 } as const;
/** A replica is out of reach if its tab has answered no question for this long, in ms. */
export const silentMsMax = 5_000;
/** A frozen tab gets its messages when it wakes. It drops an action that is older than this, in ms. */
const actionAgeMsMax = 10_000;

export interface ReachOptions {
  readonly session: ScreenSession;
  readonly isDemo: () => boolean;
  /** The same object of each member in this tab. */
  readonly inTab: () => readonly ReplicaReach[];
  /** Builds the card of this member's replica; `null` if it has no seat. */
  readonly ownCard: () => ReplicaCard | null;
  /** The scheduler of this member's screen, if it has one. */
  readonly redraw: () => Pick<RedrawScheduler, 'soon' | 'now' | 'isVisible'> | undefined;
}

export class ReplicaReach {
  /** The replica that has the dock; `null` for this member's own. */
  docked: MemberId | null = null;
  /** The card of {@link docked}; `null` until it has come, and while that replica is out of reach. */
  card: ReplicaCard | null = null;
  readonly desks: DeskReach;
  readonly #options: ReachOptions;
  readonly #session: ScreenSession;
  /** The members of other tabs, each with the time for which it has not answered. A stall of this tab does not count. */
  readonly #silentMs = new Map<MemberId, number>();
  /** The number of the last lie that the replica told before it got the dock; `null` until its first card. */
  #lastOldLie: number | null = null;
  #channel: ReachChannel | null = null;
  #timer: TimerHandle | null = null;
  readonly #stops: readonly (() => void)[];

  constructor(options: ReachOptions) {
    this.#options = options;
    this.#session = options.session;
    this.desks = new DeskReach({
      ...options,
      docked: () => this.docked,
      inTab: () => options.inTab().map(({ desks }) => desks),
      send: (message) => this.#channel?.send(message),
      redraw: () => options.redraw()?.soon(),
    });
    this.#stops = [
      this.#session.listen((event) => {
        if (event.type === 'epoch') this.#begin(event.run);
        if (event.type === 'desk') this.desks.publish();
        if (event.type === 'changed') this.desks.dropAbsent();
      }),
      this.#session.platform.onTabEvent(({ type }) => {
        if (type === 'pagehide') this.#sayGone();
        if (type === 'visible') this.#ask();
      }),
    ];
    if (this.#session.run) this.#begin(this.#session.run);
  }

  /** A replica that keeps its seat in the new epoch also keeps the dock. */
  #begin({ setting, membership }: EpochRun): void {
    const { id, code, platform } = this.#session;
    if (this.docked && !membership.members.includes(this.docked)) this.docked = null;
    this.card = null;
    this.#lastOldLie = 0;
    if (this.#options.isDemo()) {
      const name = reachChannelName(code, setting.cluster);
      this.#channel?.close();
      this.#channel = openReachChannel(platform, name, (message) => this.#onMessage(message));
      this.#channel.send({ type: 'here', member: id });
      this.#channel.send({ type: 'ask', docked: this.docked });
    }
    this.desks.ask();
    this.#askLater();
  }

  close(): void {
    this.desks.watch(null);
    for (const stop of this.#stops) stop();
    this.#cancelTimer();
    this.#sayGone();
    this.#channel?.close();
  }

  has(member: MemberId): boolean {
    return member === this.#session.id || this.#silentMs.has(member) || !!this.#inTab(member);
  }

  /** `null` stands for this member. Does nothing if `member` is out of reach. */
  giveDock(member: MemberId | null): void {
    const docked = member === this.#session.id ? null : member;
    if (docked === this.docked || (docked && !this.has(docked))) return;
    this.docked = docked;
    this.card = null;
    this.#lastOldLie = null;
    this.#ask();
    this.#askLater(docked ? askEveryMs.justDocked : askEveryMs.other);
    this.#options.redraw()?.soon();
  }

  /** Does nothing if `member` is out of reach. */
  performAt(member: MemberId, action: FaultAction): void {
    if (member === this.#session.id) return this.#session.controls.perform(action);
    const neighbour = this.#inTab(member);
    const sentAt = Math.floor(this.#session.platform.clock.wallClock());
    if (neighbour) neighbour.#perform(action);
    else if (this.has(member)) this.#channel?.send({ type: 'perform', member, action, sentAt });
    this.#ask();
  }

  #inTab(member: MemberId | null): ReplicaReach | undefined {
    return this.#options.inTab().find((reach) => reach.#session.id === member);
  }

  /** Performs what another screen asks for. Its card may be too old to show that lies are forbidden. */
  #perform(action: FaultAction): void {
    const { run, roomConfig, controls } = this.#session;
    const isLie =
      (action.type === 'behave' && action.behaviours.length > 0) ||
      (action.type === 'setDevice' && action.device.disk?.type === 'lying');
    if (run?.seated && (roomConfig?.lies || !isLie)) controls.perform(action);
  }

  #ask(): void {
    const neighbour = this.#inTab(this.docked);
    if (neighbour) this.#setCard(neighbour.#options.ownCard());
    this.#channel?.send({ type: 'ask', docked: neighbour ? null : this.docked });
    this.desks.ask();
  }

  #askLater(ms: number = this.docked ? askEveryMs.docked : askEveryMs.other): void {
    this.#cancelTimer();
    if (!this.docked && !this.#channel) return;
    this.#timer = this.#session.platform.clock.setTimeout(() => this.#onTimer(ms), ms);
  }

  #onTimer(passedMs: number): void {
    // A change of membership can take a seat away within an epoch.
    if (this.docked && !this.#session.run?.membership.members.includes(this.docked))
      this.giveDock(null);
    this.#askLater();
    if (!this.#options.redraw()?.isVisible) return;
    for (const [member, ms] of this.#silentMs) {
      if (ms < silentMsMax) this.#silentMs.set(member, ms + passedMs);
      else this.#onGone(member);
    }
    this.#ask();
  }

  #cancelTimer(): void {
    if (this.#timer !== null) this.#session.platform.clock.clear(this.#timer);
    this.#timer = null;
  }

  #sayGone(): void {
    this.#channel?.send({ type: 'gone', member: this.#session.id });
  }

  #onMessage(message: ReachMessage): void {
    const { id, platform } = this.#session;
    switch (message.type) {
      case 'ask': {
        const card = message.docked === id && this.#options.ownCard();
        return this.#channel?.send(
          card ? { type: 'card', member: id, card } : { type: 'here', member: id },
        );
      }
      case 'here':
        return this.#onHeard(message.member);
      case 'card':
        this.#onHeard(message.member);
        if (message.member === this.docked) this.#setCard(message.card);
        return;
      case 'watchDesk':
      case 'desk':
        return this.desks.onMessage(message);
      case 'gone':
        this.desks.onGone(message.member);
        return this.#onGone(message.member);
      case 'perform': {
        const isFresh = platform.clock.wallClock() - message.sentAt <= actionAgeMsMax;
        if (message.member === id && isFresh) this.#perform(message.action);
      }
    }
  }

  #onHeard(member: MemberId): void {
    if (!this.has(member)) this.#options.redraw()?.soon();
    this.#silentMs.set(member, 0);
  }

  #onGone(member: MemberId): void {
    this.#silentMs.delete(member);
    if (member === this.docked && !this.has(member)) {
      this.card = null;
      this.#lastOldLie = null;
    }
    this.#options.redraw()?.soon();
  }

  /** Keeps only the lies that were told while the replica had the dock, so that the ring draws no old lie again. */
  #setCard(card: ReplicaCard | null): void {
    if (!card) return;
    const lastOld = (this.#lastOldLie ??= card.forensics.liar?.lies[0]?.number ?? 0);
    const before = this.card;
    this.card = { ...card, toldLies: card.toldLies.filter(({ number }) => number > lastOld) };
    const redraw = this.#options.redraw();
    // The card answers a press at once. The seats change with each heartbeat, and need no drawing of their own.
    if (redraw?.isVisible && !isSame(before?.replica, card.replica)) redraw.now();
    else if (!isSame({ ...before, seats: [] }, { ...this.card, seats: [] })) redraw?.soon();
  }
}
