/**
 * The one model of a cluster in one epoch. It takes events (cluster-events.ts), and gives a state from which every
 * screen draws its seats (seat-views.ts) and its verdicts. Times are ms on the observer's clock.
 */
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { convictionIdOf, type Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { sumMessageTotals, type MessageTotals } from '#runtime/host/trace/message-tally.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import { ForkDetector, type ReportedFork } from '#runtime/forks/fork-detector.ts';
import { isEpochUnsafe } from '#runtime/forks/tolerance.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import {
  confirmationsNeededAmong,
  trustedClaimSource,
  type ClaimSource,
} from '#runtime/membership/corroboration.ts';
import { Membership } from '#runtime/membership/membership.ts';
import type { ClusterEvent, EpochStart, SeatUpdate } from './cluster-events.ts';
import { SeatTracker, seatStaleMs, type SeatState } from './seat-tracker.ts';
import { StoreCopySelector, type StoreCopy } from './store-copy-selector.ts';

/** What is known of a cluster at one moment. It never changes, and shares its parts with the state before it. */
export interface ClusterState extends Omit<EpochStart, 'type'> {
  readonly beganAt: number;
  readonly membership: Membership;
  /** The members of whom anything is known. Read it with {@link seatIn}. */
  readonly seats: Readonly<Record<ReplicaId, SeatState>>;
  readonly removed: readonly MemberId[];
  readonly partition: PartitionSides | null;
  readonly isFrozen: boolean;
  readonly isByHand: boolean;
  /** The seats whose desks have stopped all clocks. */
  readonly clockHolders: readonly ReplicaId[];
  readonly isWriteWaiting: boolean;
  /** The copy of the observer's replica or, if it has none, that of another seat. */
  readonly store: StoreCopy | null;
  readonly convictions: readonly Evidence[];
  /** By the id of a conviction, the replicas that claim to have received all of its evidence. */
  readonly holders: Readonly<Record<string, readonly MemberId[]>>;
  /** The fork that signed votes prove. */
  readonly fork: ProvedFork | null;
  /** The fork that the replicas' unsigned digests reveal. */
  readonly reportedFork: ReportedFork | null;
}

const unknownSeat = new SeatTracker().state;

export const seatIn = ({ seats }: ClusterState, id: ReplicaId): SeatState =>
  seats[id] ?? unknownSeat;

/** How far the reports of `id` are believed. */
export function claimSourceIn(cluster: ClusterState, id: ReplicaId): ClaimSource {
  const { self, membership, genesis } = cluster;
  if (self === null || id === self) return trustedClaimSource;
  return { confirmationsNeeded: confirmationsNeededAmong(membership.voters.length, genesis) };
}

/** The most messages that one honest replica is assumed to send while the others are down. */
const sentAloneMax = 10_000;

/** The messages sent by all replicas. A seat's count is ignored as false if it is far above all others. */
export function messagesSentIn({ seats }: ClusterState): MessageTotals {
  const counts = Object.values(seats).map(({ sent }) => {
    return { sent, all: Object.values(sent).reduce((sum, count) => sum + count, 0) };
  });
  const [, second] = counts.toSorted((one, other) => other.all - one.all);
  const most = second ? sentAloneMax + 4 * counts.length * second.all : Infinity;
  return sumMessageTotals(counts.filter(({ all }) => all <= most).map(({ sent }) => sent));
}

export class ClusterModel {
  state: ClusterState;
  readonly #trackers = new Map<ReplicaId, SeatTracker>();
  readonly #stores = new StoreCopySelector();
  readonly #forks = new ForkDetector((id) => claimSourceIn(this.state, id));

  constructor({ genesis, timing, self }: Omit<EpochStart, 'type'>, now: number) {
    this.state = {
      genesis,
      timing,
      self,
      beganAt: now,
      membership: new Membership(genesis.roster.map(({ id }) => id)),
      seats: {},
      removed: [],
      partition: null,
      isFrozen: false,
      isByHand: false,
      clockHolders: [],
      isWriteWaiting: false,
      store: null,
      convictions: [],
      holders: {},
      fork: null,
      reportedFork: null,
    };
  }

  /** Whether the sender of `update` may report. A member without a seat may set faults on its own links. */
  accepts({ type, from }: SeatUpdate): boolean {
    const { self, membership, removed } = this.state;
    const maySend = type === 'faults' || from === self || membership.members.includes(from);
    return maySend && !removed.includes(from);
  }

  /** Applies an event of this epoch that the observer learnt at `now`. */
  apply(event: ClusterEvent, now: number): void {
    this.state = { ...this.state, ...this.#changeBy(event, now) };
    this.#forks.check(
      isEpochUnsafe({ ...this.state, declarationOf: (id) => seatIn(this.state, id).declaration }),
    );
    const { found: reportedFork } = this.#forks;
    if (reportedFork !== this.state.reportedFork) this.state = { ...this.state, reportedFork };
  }

  #changeBy(event: ClusterEvent, now: number): Partial<ClusterState> | null {
    const { genesis, convictions, holders } = this.state;
    switch (event.type) {
      case 'steps':
        return this.#changeSeat(event.from, (seat) => {
          const { leaderTimers } = protocolNamed(genesis.protocol).terms;
          if (seat.applySteps(event.batch, leaderTimers, now - (event.agoMs ?? 0)))
            this.#forks.add(event.from, event.batch.digests ?? []);
        });
      case 'machine':
        return this.#changeSeat(event.from, (seat) =>
          seat.applyReport(event.report, now - (event.agoMs ?? 0)),
        );
      case 'faults':
        return this.#changeSeat(event.from, (seat) => seat.applyFaults(event.faults));
      case 'observed':
        return this.#changeSeat(event.from, (seat) => seat.observe(event.replica));
      case 'tab':
        return this.#changeSeat(event.from, (seat) => seat.update({ tab: event.tab }));
      case 'declared': {
        const { from, declaration } = event;
        if (declaration.behaviours.length > 0) this.#forks.distrust(from);
        return this.#changeSeat(from, (seat) => seat.update({ declaration }));
      }
      case 'executed':
        this.#forks.add(event.from, event.digests);
        return null;
      case 'store':
        return this.#addStore(event, now);
      case 'membership': {
        const membership = new Membership(genesis.roster.map(({ id }) => id));
        membership.adopt({ ...membership.latest, configuration: event.configuration });
        return { membership };
      }
      case 'removed':
        return this.#remove(event.members);
      case 'partition':
        return { partition: event.sides };
      case 'freeze':
        return { isFrozen: event.isFrozen, isByHand: event.isByHand };
      case 'clockStop':
        return { clockHolders: event.holders };
      case 'writing':
        return { isWriteWaiting: event.isWaiting };
      case 'convicted': {
        const id = convictionIdOf(event.evidence);
        return {
          convictions: id in holders ? convictions : [...convictions, event.evidence],
          holders: { ...holders, [id]: event.holders },
        };
      }
      case 'forked':
        return { fork: event.fork };
      case 'epoch':
      case 'proposal':
      case 'doubt':
      case 'deed':
      case 'operations':
      case 'sent':
      case 'answer':
      case 'notice':
        return null;
    }
  }

  #changeSeat(id: ReplicaId, change: (seat: SeatTracker) => void): Pick<ClusterState, 'seats'> {
    const tracker = this.#trackers.get(id) ?? new SeatTracker();
    this.#trackers.set(id, tracker);
    change(tracker);
    return { seats: { ...this.state.seats, [id]: tracker.state } };
  }

  #addStore(copy: StoreCopy, now: number): Pick<ClusterState, 'store'> {
    const { self } = this.state;
    // A watcher gets reports of its own machine too, but has no copy of the store.
    const others = [...this.#trackers].filter(([id]) => id !== copy.from && id !== self);
    const isAlone = others.every(
      ([, { state }]) => now - (state.heardAt ?? -Infinity) > seatStaleMs,
    );
    if (self === null || copy.from === self) this.#stores.show(copy);
    else this.#stores.addCopy(copy, { isAlone });
    return { store: this.#stores.shown };
  }

  /** Drops all that newly removed members have reported. After a readmission, a seat is unknown until it reports. */
  #remove(removed: readonly MemberId[]): Partial<ClusterState> {
    const seats = { ...this.state.seats };
    for (const id of removed) {
      const tracker = this.#trackers.get(id);
      tracker?.forgetReports();
      if (tracker) seats[id] = tracker.state;
      this.#forks.forget(id);
      this.#stores.forget(id);
    }
    return { removed, seats, store: this.#stores.shown };
  }
}
