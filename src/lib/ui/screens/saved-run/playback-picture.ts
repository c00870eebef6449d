/** One moment of a saved run, as a stage draws it. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { epochTimingOf, type Genesis } from '#runtime/room/epoch/genesis.ts';
import { Membership } from '#runtime/room/membership.ts';
import type { ClusterTracker } from '#ui/cluster/model/cluster-tracker.ts';
import { seatStaleMs, visibleTimerOf } from '#runtime/cluster/seat-tracker.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import { liarStatusOf, seatView, type SeatViewInput } from '#runtime/cluster/seat-view.ts';

interface PlaybackState {
  readonly tracker: ClusterTracker;
  readonly now: number;
  readonly convictions: StagePicture['convictions'];
  readonly lying: ReadonlyMap<ReplicaId, readonly Behaviour[]>;
  /** The replicas whose disks have lost acknowledged writes. */
  readonly forgetful: readonly ReplicaId[];
  readonly isForked: boolean;
  /** When the recording of a replica ended, if it has. */
  readonly endedAt: ReadonlyMap<ReplicaId, number | null>;
  readonly nameOf: (id: ReplicaId) => string;
}

export function playbackPicture(genesis: Genesis, state: PlaybackState): Omit<StagePicture, 'lie'> {
  const { protocol, epoch, switches } = genesis;
  const { tracker, nameOf, convictions, isForked } = state;
  const membership = majorityMembership(genesis, tracker);
  const timing = epochTimingOf(genesis);
  const seats = membership.inRosterOrder.map((id, index) =>
    seatView({ ...knownOf(id, timing, state), index }, membership),
  );
  const { entries, total, from } = tracker.store ?? { entries: [], total: 0, from: null };
  return {
    header: {
      epoch,
      protocol,
      switches,
      quorum: protocolNamed(protocol).quorum(membership.voters.length, switches),
      // Recordings contain link cuts, but not the partition that caused them.
      partition: null,
    },
    seats,
    flights: [],
    commands: [],
    store: {
      entries: entries.map(([key, value]) => ({ key, value })),
      total,
      holder: from === null ? '' : nameOf(from),
    },
    convictions,
    isForked,
  };
}

/** The membership that most replicas report. No single recording is trusted (T4). */
function majorityMembership({ roster }: Genesis, { seats }: ClusterTracker): Membership {
  const membership = new Membership(roster.map(({ id }) => id));
  const known = seats.all().flatMap(({ summary }) => summary?.configuration ?? []);
  // Use the configuration that most recordings report. The epoch's initial roster wins a tie.
  const votes = new Map([[JSON.stringify(membership.latest.configuration), 0]]);
  for (const { voters, votersOld, learners } of known) {
    const key = JSON.stringify({ voters, votersOld, learners });
    votes.set(key, (votes.get(key) ?? 0) + 1);
  }
  const [[most]] = [...votes].sort(([, a], [, b]) => b - a) as [[string, number]];
  const configuration = JSON.parse(most) as ReplicaSummary['configuration'];
  membership.adopt({ ...membership.latest, configuration });
  return membership;
}

function knownOf(
  id: ReplicaId,
  timing: Timing,
  { tracker, now, endedAt, nameOf, lying, forgetful, convictions }: PlaybackState,
): Omit<SeatViewInput, 'index'> {
  const seat = tracker.seats.of(id);
  const { summary, condition, heardAt, settings } = seat;
  const silentMs = condition === 'running' ? now - (endedAt.get(id) ?? now) : 0;
  return {
    id,
    name: nameOf(id),
    condition,
    summary,
    ...settings,
    ...tracker.seats.claimSource(id),
    liar: liarStatusOf(id, lying.get(id), convictions),
    hasLostWrites: forgetful.includes(id),
    fork: tracker.forks.found,
    stale: silentMs > seatStaleMs,
    heardAgoMs: heardAt === null ? null : silentMs,
    timer: condition === 'running' ? visibleTimerOf(seat, timing) : null,
  };
}
