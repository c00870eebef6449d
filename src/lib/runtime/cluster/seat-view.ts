/**
 * A seat as every screen draws it, whether its cluster is live, simulated or saved. Components take it as a prop and
 * call back; they never hold a replica, a link or a socket. All times are ms on the observer's clock.
 */
import type { ReplicaId, MemberId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { type ReplicaSettings, noReplicaSettings } from '#runtime/controls/actions.ts';
import type { UnstoredWrites } from '#runtime/host/storage/disk-cache.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { DelayReport, TabLagReport } from '#runtime/reports/machine.ts';
import { type ClaimSource, trustedClaimSource } from '#runtime/membership/corroboration.ts';
import type { Membership } from '#runtime/membership/membership.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReportedFork } from '#runtime/forks/fork-detector.ts';
import type { SilentPeriod } from './seat-tracker.ts';
import type { SeatSlowness } from './slowness.ts';

/** What the machine of a replica is doing, as far as this screen knows. */
export type ReplicaCondition =
  | 'running'
  /** The replica's worker was terminated; only its disk is left. */
  | 'crashed'
  /** The owner has paused the replica: its clock stops and its messages wait, as on a sleeping laptop. */
  | 'paused'
  /** The facilitator stopped time for the whole room. */
  | 'frozen'
  /** The replica's worker is starting and reading its disk. */
  | 'starting'
  /** The replica's disk was wiped. The seat stays empty until the next epoch. */
  | 'wiped'
  /** The replica hit a fatal error, usually because its disk cannot be read or written. */
  | 'halted'
  /** The facilitator removed the replica's owner from the room. */
  | 'removed'
  /** This screen has not received any update from the replica yet. */
  | 'unknown';

/** A seat's voting status. A learner gets the log but has no vote. A leaving replica votes until the change is done. */
export type SeatMembership = 'voter' | 'learner' | 'leaving';

/** One member of the cluster, as this screen knows it. Facts about other members come from their traces. */
export interface SeatView extends ClaimSource, ReplicaSettings {
  readonly id: ReplicaId;
  readonly name: string;
  /** Position among the members, from 0: place on the ring, column in the log table. */
  readonly index: number;
  readonly membership: SeatMembership;
  readonly mine: boolean;
  /** Whether this screen can act on the replica: its own, another of its tab, or in a demo any of its browser. */
  readonly isInReach: boolean;
  /** Says where a bot runs: `a bot in Leo’s tab`. Empty for a person's seat. */
  readonly bot: string;
  readonly condition: ReplicaCondition;
  /** Whether the replica lies: `declared` by its owner, or `convicted` by evidence from this epoch; otherwise `null`. */
  readonly liar: 'declared' | 'convicted' | null;
  /** Whether the owner reports that a lie has changed a message in this epoch. Its harm may outlast *Stop lying*. */
  readonly hasLied: boolean;
  /** The writes that a lying disk has acknowledged without an fsync. After a crash, the writes that it lost. */
  readonly unstored: UnstoredWrites | null;
  /** Whether the replica's owner reports that its disk has lost acknowledged writes in this epoch. */
  readonly hasLostWrites: boolean;
  /** The fork that the replicas' digests reveal, or `null`. All seats of a cluster have the same value. */
  readonly fork: ReportedFork | null;
  /** Whether the seat has been silent for so long that its shown state is out of date or missing. */
  readonly stale: boolean;
  /** The age of the seat's last trace, in ms: 0 for this tab's seat, and `null` if no trace has arrived. */
  readonly heardAgoMs: number | null;
  /** The latest period in which no trace arrived from this seat; `null` if there was none. */
  readonly silence: SilentPeriod | null;
  /** In the logs of a past moment: how late this seat's log reached this screen, in ms; 0 if it was not late. */
  readonly heardLaterMs: number;
  /** The evidence that the seat is slow rather than dead; `null` if it is on time or nothing was measured. */
  readonly slow: SeatSlowness | null;
  /** The latest lag report of the seat's tab; `null` if none has arrived, or several replicas share the tab. */
  readonly lag: TabLagReport | null;
  /** Set while the seat reports that it has stretched its timeouts. */
  readonly delay?: SeatDelay;
  readonly summary: ReplicaSummary | null;
  /** Whether `summary` is `null` because a saved run lacks it. */
  readonly isUnrecorded?: boolean;
  /** The running election timer: when it was set here, and how long it runs. `null` for leaders and stopped clocks. */
  readonly timer: { readonly setAt: number; readonly ticks: number } | null;
  /** The tab-to-tab link from this tab; `null` for this tab's seat and outside a room. */
  readonly link: LinkStatus | null;
  /** The number of messages queued for this replica. Set only while a room is played by hand. */
  readonly waiting?: number;
  /** The number of messages that its desk holds, which is a fault of its links. Set only while there are any. */
  readonly held?: number;
  /** Set while its desk stops all clocks. */
  readonly stopsClocks?: true;
}

export interface SeatDelay extends DelayReport {
  /** How many times as long the timeouts are. */
  readonly stretch: number;
}

export type SeatViewInput = Pick<SeatView, 'id' | 'name' | 'index' | 'condition' | 'summary'> &
  Partial<Omit<SeatView, 'membership'>>;

/** Builds every `SeatView`. By default, the seat is another person's, honest, on time and without faults. */
export function seatView(known: SeatViewInput, membership: Membership): SeatView {
  return {
    ...trustedClaimSource,
    ...noReplicaSettings,
    mine: false,
    isInReach: known.mine ?? false,
    bot: '',
    liar: null,
    hasLied: false,
    unstored: null,
    hasLostWrites: false,
    fork: null,
    stale: false,
    heardAgoMs: 0,
    heardLaterMs: 0,
    silence: null,
    slow: null,
    lag: null,
    timer: null,
    link: null,
    ...known,
    membership: membership.standingOf(known.id),
  };
}

export interface SeatProgress {
  /** The short form, shown under the replica's node: `prepares 2 of 3`. */
  readonly brief: string;
  /** The long form: `slot 5: prepares 2 of 3, one more`. */
  readonly text: string;
}

/** Whether a replica is a convicted or a declared liar. A conviction stays after the replica stops lying. */
export function liarStatusOf(
  id: ReplicaId,
  declared: readonly Behaviour[] = [],
  convictions: readonly { readonly accused: MemberId }[] = [],
): SeatView['liar'] {
  if (convictions.some(({ accused }) => accused === id)) return 'convicted';
  return declared.length > 0 ? 'declared' : null;
}

/** Whether the seat takes part, as far as this screen knows. */
export const isSeatAlive = (seat: SeatView): boolean =>
  !seat.stale && (seat.condition === 'running' || seat.condition === 'frozen');

/** Whether this screen lacks a current report of the replica's state. */
export const hasNoNews = ({ stale, summary, condition }: SeatView): boolean =>
  stale || summary === null || condition === 'unknown';

/** Whether this screen knows nothing of the seat yet. This is normal at every start, until the seat is stale. */
export const isAwaitingFirstReport = ({
  summary,
  condition,
  stale,
  isUnrecorded,
}: SeatView): boolean =>
  !stale &&
  !isUnrecorded &&
  summary === null &&
  (condition === 'unknown' || condition === 'starting');

/** Whether the seat is a voter. Learners are not, and a leaving replica counts only in the old configuration. */
export const isVotingSeat = ({ membership }: SeatView): boolean => membership === 'voter';

/** Whether the seat is a voter that is known to be running and able to vote. */
export const isVotingNow = (seat: SeatView): boolean =>
  isVotingSeat(seat) &&
  isSeatAlive(seat) &&
  seat.summary?.role !== 'stopped' &&
  !seat.summary?.isRecovering &&
  !seat.summary?.assumptionBroken;

/**
 * Whether the replica is a candidate in a later term or view than a running leader. It votes again only after a leader
 * change.
 */
export function hasLeftLeader({ summary }: SeatView, seats: readonly SeatView[]): boolean {
  if (summary?.role !== 'candidate') return false;
  return seats.some(
    (one) => isLeading(one) && !one.stale && (one.summary?.term ?? 0) < summary.term,
  );
}

/** Whether this seat leads or believes that it leads: it is up, and its role is leader. */
export function isLeading(seat: SeatView): boolean {
  const up = seat.condition === 'running' || seat.condition === 'frozen';
  return up && seat.summary?.role === 'leader';
}

/**
 * Whether the replica is a candidate that holds votes. A candidate with no votes supports another replica, or has not
 * counted its own vote yet.
 */
export const isCountingVotes = ({ role, votes }: ReplicaSummary): boolean =>
  role === 'candidate' && votes.length > 0;

/** How far a replica has committed its log. HotStuff's `commitIndex` ends at a block with commands, before empty ones. */
export const committedIndexOf = (summary: ReplicaSummary | null): number =>
  summary
    ? Math.max(summary.commitIndex, Math.min(summary.lastIndex, summary.executed?.n ?? 0))
    : 0;

/** Whether the replica has no running process: it has crashed or halted, or was wiped or removed. */
export const isReplicaDown = ({ condition }: SeatView): boolean =>
  ['crashed', 'halted', 'wiped', 'removed'].includes(condition);

/** Whether the replica is on a side of the cluster's fork. That stays so after later writes. */
export const isForked = ({ id, fork }: SeatView): boolean =>
  fork?.sides.some(({ seats }) => seats.includes(id)) ?? false;
