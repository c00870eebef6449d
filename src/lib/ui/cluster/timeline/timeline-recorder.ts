/**
 * Keeps what the timeline needs of a run, while the run goes on. It does little for each event: all conclusions are drawn
 * when somebody opens the timeline. Times are ms on the clock of the screen's time travel.
 */
import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed, type AnyOutline } from '#protocols/registry.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import { claimSourceIn, seatIn, type ClusterState } from '#runtime/cluster/cluster-model.ts';
import { OperationStore } from '#runtime/cluster/operation-store.ts';
import type { SeatState } from '#runtime/cluster/seat-tracker.ts';
import { isCorroborated } from '#runtime/membership/corroboration.ts';
import type { OperationsEvent } from '#runtime/cluster/cluster-events.ts';
import type { SpaceTimeChart } from '#ui/cluster/model/events/space-time-chart.ts';
import { factsOf, isStalling, type Span } from './spans.ts';

/** Each seat has so many spans and marks in an epoch, so that a false one pushes out only its own. */
const perSeatMax = 512;
const epochsMax = 256;
const entriesMax = 16_384;

/** A step that begins or ends the change of a leader. */
export interface ChangeMark {
  readonly type: 'timeout' | 'end';
  readonly seat: ReplicaId;
  readonly at: number;
  /** When the timer was set. */
  readonly since: number;
}

/** An epoch, as far as one page load has seen it. */
export class ObservedEpoch {
  /** The same for all parts of one epoch. */
  readonly key: string;
  readonly from: number;
  /** When the observer saw the last of it; `Infinity` while it runs. */
  to = Infinity;
  cluster: ClusterState;
  readonly chart: Pick<SpaceTimeChart, 'points'>;
  /** The committed entries by their index, as they were first confirmed, and when that was. */
  readonly entries = new BoundedMap<number, EntrySummary & { readonly at: number }>(entriesMax);
  /** The indexes at which most replicas have later had another entry. */
  readonly replaced = new Set<number>();
  /** Without a log: when each write was first reported as lost, by its writer and its client's number for it. */
  readonly lostWrites = new BoundedMap<string, number>(entriesMax);
  readonly #protocol: AnyOutline;
  readonly #spans = new MemberMap<Span[]>();
  readonly #marks = new MemberMap<ChangeMark[]>();
  #open = new Map<string, Span>();
  #seenAt: number;
  #timedOutAt = -Infinity;

  constructor(cluster: ClusterState, chart: ObservedEpoch['chart'], now: number) {
    this.key = `${cluster.genesis.epoch}/${cluster.genesis.createdAt}`;
    this.from = now;
    this.#seenAt = now;
    this.cluster = cluster;
    this.chart = chart;
    this.#protocol = protocolNamed(cluster.genesis.protocol);
  }

  /** Both are sorted by time. */
  get spans(): readonly Span[] {
    return [...this.#spans.values()].flat().sort((a, b) => a.from - b.from);
  }

  get marks(): readonly ChangeMark[] {
    return [...this.#marks.values()].flat().sort((a, b) => a.at - b.at);
  }

  /** @param at by default, when the epoch was last seen */
  end(at = this.#seenAt): void {
    this.to = Math.min(this.to, at);
  }

  observe(cluster: ClusterState, at: number): void {
    const before = this.cluster;
    const now = Math.max(this.#seenAt, at);
    this.#seenAt = now;
    this.cluster = cluster;
    let isChanged = clusterFields.some((field) => cluster[field] !== before[field]);
    for (const id of cluster.seats === before.seats ? [] : cluster.membership.members) {
      const was = seatIn(before, id);
      const is = seatIn(cluster, id);
      if (was === is) continue;
      isChanged ||= !this.#hasSameFacts(was, is);
      if (was.summary !== is.summary) this.#noteLog(is, was, now);
    }
    if (isChanged) this.#updateSpans(now);
  }

  addSteps(steps: readonly TracedStep[]): void {
    const { events, terms } = this.#protocol;
    for (const { from: seat, event } of steps) {
      const { at, cause, effects } = event;
      let role: 'step' | 'end' | null = null;
      for (const effect of effects) {
        if (effect.type === 'note' && role !== 'end')
          role = events.leaderChangeRoleOf(effect.note) ?? role;
      }
      if (cause.type === 'timeout') {
        const asksOthers = effects.some((one) => one.type === 'send' && one.message.heavy);
        if (role || (asksOthers && terms.leaderTimers.includes(cause.timer))) {
          append(this.#marks, seat, { type: 'timeout', seat, at, since: at - cause.silentTicks });
          this.#timedOutAt = at;
        }
      }
      if (role !== 'end') continue;
      // Where the lead goes round, most turns begin without a timeout.
      const endedAt = this.#marks.get(seat)?.findLast(({ type }) => type === 'end')?.at;
      if (terms.staleLeaderText || this.#timedOutAt > (endedAt ?? -Infinity))
        append(this.#marks, seat, { type: 'end', seat, at, since: at });
    }
  }

  #hasSameFacts(was: SeatState, is: SeatState): boolean {
    const isSameLeader =
      !this.#protocol.terms.staleLeaderText ||
      leaderFields.every((field) => was.summary?.[field] === is.summary?.[field]);
    return (
      isSameLeader &&
      seatFields.every((field) => was[field] === is[field] || isSame(was[field], is[field])) &&
      isStalling(was) === isStalling(is) &&
      (was.heardAt === null) === (is.heardAt === null) &&
      !was.delay === !is.delay &&
      !was.held === !is.held
    );
  }

  #updateSpans(now: number): void {
    const open = new Map<string, Span>();
    for (const fact of factsOf(this.cluster, now)) {
      const key = JSON.stringify(fact);
      const seat = fact.seats[0] ?? ('' as ReplicaId);
      const { heardAt } = seatIn(this.cluster, seat);
      const span = this.#open.get(key) ?? { ...fact, heardAt, from: now, to: Infinity };
      if (!this.#open.delete(key)) append(this.#spans, seat, span);
      open.set(key, span);
    }
    for (const span of this.#open.values()) span.to = now;
    this.#open = open;
  }

  #noteLog({ summary }: SeatState, before: SeatState, now: number): void {
    if (!summary) return;
    for (const { writer, seq } of this.#protocol.lostWritesIn?.(summary) ?? []) {
      if (!this.lostWrites.has(`${writer} ${seq}`)) this.lostWrites.set(`${writer} ${seq}`, now);
    }
    const committedBefore = before.summary?.commitIndex ?? 0;
    for (const entry of summary.commitIndex === committedBefore ? [] : summary.log) {
      const { index } = entry;
      if (index > summary.commitIndex || index <= committedBefore) continue;
      const known = this.entries.get(index);
      if (known && isSame(known.batch, entry.batch)) continue;
      const versions = this.cluster.membership.members.flatMap((id) => {
        const { log = [], commitIndex = 0 } = seatIn(this.cluster, id).summary ?? {};
        const own = index <= commitIndex && log.find((one) => one.index === index);
        const isEqual = own && isSame(own.batch, entry.batch);
        return own ? { ...claimSourceIn(this.cluster, id), isEqual } : [];
      });
      const equal = versions.filter(({ isEqual }) => isEqual);
      if (!isCorroborated(equal)) continue;
      if (!known) this.entries.set(index, { ...entry, at: now });
      else if (2 * equal.length > this.cluster.membership.voters.length) this.replaced.add(index);
    }
  }
}

/** The parts of a cluster and of a seat on which {@link factsOf} depends. */
const clusterFields = [
  'membership',
  'removed',
  'partition',
  'isFrozen',
  'clockHolders',
  'convictions',
  'fork',
  'reportedFork',
] as const;
const seatFields = ['condition', 'isSummaryCurrent', 'settings', 'declaration', 'tab'] as const;
const leaderFields = ['role', 'term', 'leader', 'votedFor'] as const;

function append<T>(lists: MemberMap<T[]>, seat: ReplicaId, item: T): void {
  const list = lists.getOrCreate(seat, () => []);
  if (list.push(item) > perSeatMax) list.shift();
}

export interface TimelineSource {
  /** The name of a member, or a tag for it. */
  readonly name: (id: MemberId) => string;
  /** Fetches what a live room lacks: the time before a reload, and operations that have not arrived. */
  readonly complete?: (onProgress: (share: number) => void) => Promise<void>;
  /** Whether numbers stand for the keys and values. */
  readonly isAnonymous?: boolean;
  /** Whether the first epoch goes on from a state that the run does not show. */
  readonly isContinued?: boolean;
}

export class TimelineRecorder {
  readonly source: TimelineSource;
  readonly operations: OperationStore;
  /** Oldest first. */
  epochs: readonly ObservedEpoch[] = [];
  /** Whether some epoch is from a Synod whose clients did not report their operations. */
  lacksOperations = false;
  /** Each simulated cluster has a time of its own, and so a recorder. So many clusters came before this one. */
  earlierClusters = 0;

  constructor(source: TimelineSource, operations = new OperationStore()) {
    this.source = source;
    this.operations = operations;
  }

  /** Ends the last epoch, and returns the new one. */
  begin(cluster: ClusterState, chart: ObservedEpoch['chart'], now: number): ObservedEpoch {
    const epoch = new ObservedEpoch(cluster, chart, now);
    const last = this.epochs.at(-1);
    // A reload lies between two parts of one epoch.
    last?.end(last.key === epoch.key ? undefined : now);
    this.epochs = [...this.epochs.slice(1 - epochsMax), epoch];
    return epoch;
  }

  /** Takes the epochs of `earlier`, which has put its operations into the same store. */
  prepend(earlier: TimelineRecorder): void {
    earlier.epochs.at(-1)?.end();
    this.epochs = [...earlier.epochs, ...this.epochs].slice(-epochsMax);
    this.lacksOperations ||= earlier.lacksOperations;
  }

  addOperations(event: OperationsEvent, at: number): void {
    const epoch = this.epochs.findLast(({ cluster }) => cluster.genesis.epoch === event.epoch);
    if (!epoch) return;
    const { self } = epoch.cluster;
    this.operations.add(event, { at, epoch: epoch.key, isLocal: !self || self === event.from });
    // A page that closes loses its links, which is no fault of the others. A browser may bring it back.
    if (event.from === self && epoch === this.epochs.at(-1))
      epoch.to = event.isLast ? at : Infinity;
  }

  /** Whether a client has waited for an answer at `time`; with `Infinity`, whether one waits now. */
  isAnybodyWaitingAt(time: number): boolean {
    const key = this.epochs.findLast(({ from }) => from <= time)?.key;
    return this.operations.operations().some(({ client, calledAt, answeredAt }) => {
      const endAt = answeredAt ?? client.endedAt ?? Infinity;
      return client.epoch === key && calledAt <= time && endAt >= time;
    });
  }
}
