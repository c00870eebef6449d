/**
 * Network faults that a person sets for the links of their own tab. They act between the link, which stays up, and the
 * protocols, which cannot tell them from real faults. See transport.ts for which faults hit which kind of section.
 *
 * Each section has its own chance to be lost, duplicated or reordered. Jitter alone keeps their order.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import {
  isLinkCut,
  isLinkDegraded,
  isLinkFaulty,
  noLinkFault,
  type LinkFault,
} from '#runtime/controls/link-fault.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import { DelayedFrameSections } from './delayed-frame-sections.ts';
import { meshLimits } from './limits.ts';
import type {
  LinkStatus,
  MeshTransport,
  FrameSection,
  FrameSectionKind,
  SendOutcome,
} from './transport.ts';
import type { CloseReason } from './close-reasons.ts';

/** Number of sections that each fault has hit since the page was loaded. */
export interface FaultCounters {
  readonly dropped: number;
  readonly delayed: number;
  readonly duplicated: number;
  readonly reordered: number;
}

export interface FaultyMeshOptions {
  readonly clock: Clock;
  /** Returns a random number in [0, 1). With a seeded generator, the same sends suffer the same faults. */
  readonly random: () => number;
}

/** The injected faults of the link to one peer, and the sections that they currently delay. */
interface FaultyLink {
  /** The faults that this tab's user has set. */
  own: LinkFault;
  /** The effective faults: `own`, plus the cut of a partition. */
  faults: LinkFault;
  readonly counters: { -readonly [Name in keyof FaultCounters]: number };
  readonly delayed: DelayedFrameSections;
  timer: TimerHandle | null;
}

export class FaultyMesh implements MeshTransport {
  readonly kind: MeshTransport['kind'];
  readonly self: MemberId;
  #links = new Map<MemberId, FaultyLink>();
  #known = new MemberMap<LinkStatus>();
  #baseDelayMs = 0;
  #otherSide: readonly MemberId[] = [];
  #observers: readonly MemberId[] = [];
  readonly #clock: Clock;
  readonly #random: () => number;
  readonly #inner: MeshTransport;

  constructor(inner: MeshTransport, { clock, random }: FaultyMeshOptions) {
    this.#inner = inner;
    this.kind = inner.kind;
    this.self = inner.self;
    this.#clock = clock;
    this.#random = random;
    for (const status of inner.links()) this.#known.set(status.peer, status);
    inner.onLink((status) => this.#onLink(status));
  }

  /** The faults in force: this tab's own, and the cut of a partition. */
  faultOf(peer: MemberId): LinkFault {
    return this.#links.get(peer)?.faults ?? noLinkFault(peer);
  }

  /** The faults that this tab's user has set, without the cuts of a partition. */
  get ownFaults(): readonly LinkFault[] {
    return [...this.#links.values()].map(({ own }) => own).filter(isLinkFaulty);
  }

  counters(peer: MemberId): FaultCounters {
    const { dropped, delayed, duplicated, reordered } = this.#linkTo(peer).counters;
    return { dropped, delayed, duplicated, reordered };
  }

  /** Replaces the faults of one link. Numbers are rounded and clamped. A shorter delay also holds for what is in flight. */
  setFault(fault: LinkFault): void {
    const { peer } = fault;
    const link = this.#linkTo(peer);
    const delayBefore = longestDelayOf(link.own);
    link.own = {
      ...fault,
      delayMs: within(fault.delayMs, meshLimits.delayMsMax),
      jitterMs: within(fault.jitterMs, meshLimits.delayMsMax),
      loss: within(fault.loss, 1_000),
      duplicate: within(fault.duplicate, 1_000),
      reorder: within(fault.reorder, 1_000),
    };
    this.#combine();
    const delay = longestDelayOf(link.own);
    if (delay >= delayBefore) return;
    // Shorten the delay of queued sections too. Delivery is in order, so new sections would wait behind them.
    link.delayed.shortenTo(this.#baseDelayMs + delay);
    this.#scheduleDelivery(peer, link);
  }

  /**
   * Sets the members on the other side of a network partition, and returns whether that list has changed. Their links
   * are cut in both directions, whatever other faults they have.
   * @param observers the members whose screens show both sides. Only traces cross the partition to reach them
   */
  setOtherSide(peers: readonly MemberId[], observers: readonly MemberId[]): boolean {
    this.#observers = observers;
    if (peers.join() === this.#otherSide.join()) return false;
    this.#otherSide = peers;
    this.#combine();
    return true;
  }

  /** Whether a partition lies between this member and `peer`. */
  isOnOtherSide(peer: MemberId): boolean {
    return this.#otherSide.includes(peer);
  }

  /** Ends this tab's faults. Sections that a fault has delayed arrive now, in order. The base delay stays. */
  heal(): void {
    for (const { peer } of this.ownFaults) this.setFault(noLinkFault(peer));
  }

  /**
   * Sets the delay of all messages, so that people can follow them. It belongs to the timing profile and is no fault.
   */
  setBaseDelay(baseDelayMs: number): void {
    this.#baseDelayMs = within(baseDelayMs, meshLimits.delayMsMax);
  }

  send(to: MemberId, sections: readonly FrameSection[]): SendOutcome {
    const link = this.#links.get(to);
    if (this.#baseDelayMs === 0 && (link === undefined || isQuiet(link))) {
      return this.#inner.send(to, sections);
    }
    return this.#sendFaulty(to, sections);
  }

  idle(to: MemberId): boolean {
    const link = this.#links.get(to);
    const isCut = link !== undefined && this.#cuts(link, 'trace', 'out');
    return !isCut && this.#inner.idle(to);
  }

  links(): readonly LinkStatus[] {
    return this.#inner.links();
  }

  onSections(receive: (from: MemberId, sections: readonly FrameSection[]) => void): void {
    this.#inner.onSections((from, sections) => {
      const link = this.#links.get(from);
      if (!link || !isLinkCut(link.faults, 'in')) return receive(from, sections);
      const passed = sections.filter(({ kind }) => passes(kind) || !this.#cuts(link, kind, 'in'));
      link.counters.dropped += sections.length - passed.length;
      if (passed.length > 0) receive(from, passed);
    });
  }

  onLink(changed: (status: LinkStatus) => void): void {
    this.#inner.onLink(changed);
  }

  leave(reason: CloseReason): void {
    for (const link of this.#links.values()) this.#dropInFlight(link);
    this.#inner.leave(reason);
  }

  /** Whether a cut of this link drops a section of `kind`. Traces for an observer may cross a partition. */
  #cuts({ own, faults }: FaultyLink, kind: FrameSectionKind, direction: 'in' | 'out'): boolean {
    const receiver = direction === 'in' ? this.self : faults.peer;
    const passesPartition = kind === 'trace' && this.#observers.includes(receiver);
    return isLinkCut(passesPartition ? own : faults, direction);
  }

  #chance(perMille: number): boolean {
    return this.#random() < perMille / 1_000;
  }

  #combine(): void {
    for (const link of this.#links.values()) link.faults = link.own;
    for (const peer of this.#otherSide) {
      const link = this.#linkTo(peer);
      link.faults = { ...link.own, cut: 'both' };
    }
  }

  #sendFaulty(to: MemberId, sections: readonly FrameSection[]): SendOutcome {
    const link = this.#linkTo(to);
    const now: FrameSection[] = [];
    for (const section of sections) {
      if (passes(section.kind)) now.push(section);
      else if (this.#cuts(link, section.kind, 'out')) link.counters.dropped++;
      else if (section.kind === 'trace') now.push(section);
      else if (this.#chance(link.faults.loss)) link.counters.dropped++;
      else this.#sendWithCopy(link, section, now);
    }
    this.#scheduleDelivery(to, link);
    if (now.length > 0) return this.#inner.send(to, now);
    // The sender cannot tell a lost or delayed section from one that was sent, so the outcome is the same.
    const state = this.#known.get(to)?.state;
    return state === 'up' || state === 'suspect' ? 'queued' : 'no-link';
  }

  /** Sends the section, and a second copy if the duplication fault triggers. Undelayed ones are added to `now`. */
  #sendWithCopy(link: FaultyLink, section: FrameSection, now: FrameSection[]): void {
    this.#sendDelayed(link, section, now);
    if (!this.#chance(link.faults.duplicate)) return;
    link.counters.duplicated++;
    // Copy the bytes, because a receiver may transfer the buffer to a worker, which would empty the duplicate.
    this.#sendDelayed(link, { kind: section.kind, bytes: section.bytes.slice() }, now);
  }

  #sendDelayed(link: FaultyLink, section: FrameSection, now: FrameSection[]): void {
    const { delayMs, jitterMs, reorder } = link.faults;
    const { delayed, counters } = link;
    const at = this.#clock.now();
    const flight = this.#baseDelayMs + delayMs + jitterMs * this.#random();
    const held = this.#chance(reorder) ? 1 + meshLimits.reorderHoldMs * this.#random() : 0;
    const arrivesAt = delayed.arrivalOf(at, flight);
    // Send an undelayed section at once, unless it would overtake an earlier one that is due but not yet delivered.
    if (arrivesAt + held <= at && (delayed.nextDueAt ?? Infinity) > at) {
      now.push(section);
      return;
    }
    const order = held > 0 ? 'late' : 'in-order';
    const dueAt = arrivesAt + held;
    if (!delayed.add({ section, sentAt: at, dueAt }, order)) {
      counters.dropped++;
      return;
    }
    if (flight > 0) counters.delayed++;
    if (held > 0) counters.reordered++;
  }

  #scheduleDelivery(to: MemberId, link: FaultyLink): void {
    const { nextDueAt } = link.delayed;
    if (link.timer !== null) this.#clock.clear(link.timer);
    link.timer = null;
    if (nextDueAt === null) return;
    const wait = Math.max(0, nextDueAt - this.#clock.now());
    link.timer = this.#clock.setTimeout(() => this.#deliverDue(to, link), wait);
  }

  #deliverDue(to: MemberId, link: FaultyLink): void {
    link.timer = null;
    const due = link.delayed.removeDue(this.#clock.now());
    // If the link was cut while these sections were delayed, they are lost too.
    if (isLinkCut(link.faults, 'out')) link.counters.dropped += due.length;
    else if (due.length > 0) this.#inner.send(to, due);
    this.#scheduleDelivery(to, link);
  }

  /** Drops a peer's delayed sections when its link goes down or it reloads, so that its next page never gets them. */
  #onLink(status: LinkStatus): void {
    const before = this.#known.get(status.peer);
    this.#known.set(status.peer, status);
    const link = this.#links.get(status.peer);
    if (link === undefined) return;
    if (status.state === 'down' || before?.incarnation !== status.incarnation)
      this.#dropInFlight(link);
  }

  #dropInFlight(link: FaultyLink): void {
    link.counters.dropped += link.delayed.dropAll();
    if (link.timer !== null) this.#clock.clear(link.timer);
    link.timer = null;
  }

  #linkTo(peer: MemberId): FaultyLink {
    const known = this.#links.get(peer);
    if (known !== undefined) return known;
    const counters = { dropped: 0, delayed: 0, duplicated: 0, reordered: 0 };
    const link: FaultyLink = {
      own: noLinkFault(peer),
      faults: noLinkFault(peer),
      counters,
      delayed: new DelayedFrameSections(),
      timer: null,
    };
    this.#links.set(peer, link);
    return link;
  }
}

/** Kinds that no fault hits: room control and relayed messages. */
const passes = (kind: FrameSectionKind): boolean =>
  kind === 'room' || kind === 'relayed' || kind === 'relayedTrace';

const longestDelayOf = ({ delayMs, jitterMs, reorder }: LinkFault): number =>
  delayMs + jitterMs + (reorder > 0 ? 1 + meshLimits.reorderHoldMs : 0);

/** Whether the link has no outgoing fault, and no delayed section in flight. */
function isQuiet({ faults, delayed }: FaultyLink): boolean {
  return delayed.size === 0 && !isLinkCut(faults, 'out') && !isLinkDegraded(faults);
}

const within = (value: number, max: number): number =>
  Number.isFinite(value) ? Math.min(max, Math.max(0, Math.round(value))) : 0;
