/** One moment of a saved run, as a stage draws it. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/summary.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { timingOf, type Timing } from '#protocols/shared/contract/timing.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import { Membership } from '#runtime/room/membership.ts';
import type { ClusterFold } from '#ui/cluster/model/cluster-fold.ts';
import { staleMs, arcOf } from '#ui/cluster/model/seat-fold.ts';
import type { StagePicture } from '#ui/cluster/time/run.ts';
import { liarMark, seatView, type KnownSeat } from '#ui/cluster/model/seat.ts';

interface Scene {
  readonly fold: ClusterFold;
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

export function playedPicture(genesis: Genesis, scene: Scene): StagePicture {
  const { protocol, epoch, switches } = genesis;
  const { fold, nameOf, convictions, isForked } = scene;
  const membership = majorityMembership(genesis, fold);
  const timing = timingOf(genesis.profile);
  const seats = membership.inRosterOrder.map((id, index) =>
    seatView({ ...knownOf(id, timing, scene), index }, membership),
  );
  const { entries, total, from } = fold.store ?? { entries: [], total: 0, from: null };
  return {
    header: {
      epoch,
      protocol,
      switches,
      quorum: protocolNamed(protocol).quorum(membership.voters.length, switches),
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

/** The configuration that most replicas have (T4). */
function majorityMembership({ roster }: Genesis, { seats }: ClusterFold): Membership {
  const membership = new Membership(roster.map(({ id }) => id));
  const known = seats.all().flatMap(({ summary }) => summary?.configuration ?? []);
  // The roster wins a tie, so one recording against another changes nothing.
  const votes = new Map([[JSON.stringify(membership.placed.configuration), 0]]);
  for (const { voters, votersOld, learners } of known) {
    const key = JSON.stringify({ voters, votersOld, learners });
    votes.set(key, (votes.get(key) ?? 0) + 1);
  }
  const [[most]] = [...votes].sort(([, a], [, b]) => b - a) as [[string, number]];
  const configuration = JSON.parse(most) as ReplicaSummary['configuration'];
  membership.adopt({ ...membership.placed, configuration });
  return membership;
}

function knownOf(
  id: ReplicaId,
  timing: Timing,
  { fold, now, endedAt, nameOf, lying, forgetful, convictions }: Scene,
): Omit<KnownSeat, 'index'> {
  const seat = fold.seats.of(id);
  const { summary, condition, heardAt, settings } = seat;
  const silentMs = condition === 'running' ? now - (endedAt.get(id) ?? now) : 0;
  return {
    id,
    name: nameOf(id),
    condition,
    summary,
    ...settings,
    ...fold.seats.witness(id),
    liar: liarMark(id, lying.get(id), convictions),
    hasLostWrites: forgetful.includes(id),
    fork: fold.forks.found,
    stale: silentMs > staleMs,
    heardAgoMs: heardAt === null ? null : silentMs,
    timer: condition === 'running' ? arcOf(seat, timing) : null,
  };
}
