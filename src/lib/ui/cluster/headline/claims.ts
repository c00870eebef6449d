/**
 * The facts that the headline claims about a cluster. The text is built from these claims, and simulated rooms check
 * them against the replicas' true state. A screen claims nothing that it cannot know.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { type AnyOutline, protocolNamed } from '#protocols/registry.ts';
import { isConfirmedLeader } from '#ui/cluster/model/confirmed-state.ts';
import { isVotingSeat, type SeatView } from '#runtime/cluster/seat-view.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import { mayTakePart, type Reach } from './reach.ts';
import { hasTooManyLiars } from '#runtime/cluster/verdicts.ts';

export type ClusterPicture = Pick<StagePicture, 'header' | 'seats'>;

/** The parts of a cluster's picture from which the headline's claims are derived. */
interface ClaimBasis {
  readonly header: Pick<ClusterPicture['header'], 'protocol' | 'switches' | 'quorum'>;
  readonly seats: readonly SeatView[];
}

/**
 * What the headline asserts about a cluster, assuming that time runs and the faults do not change. In a protocol
 * without a log, "commit" means decide or store.
 */
export interface ClusterClaims {
  /** The leader that a quorum follows. Always `null` if the protocol rotates its leader or has none. */
  readonly leader: ReplicaId | null;
  /** The honest voters that can commit a new command, possibly after a leader election. */
  readonly canCommit: readonly ReplicaId[];
  /** Voters that cannot reach a quorum. */
  readonly cannotCommit: readonly ReplicaId[];
  /** The replicas against which this screen has verified a proof of a lie. */
  readonly convicted: readonly ReplicaId[];
}

/** A `stable` leader stays until it fails; a `rotating` one leads a single view or round. */
export function leadershipOf({ terms, instances }: AnyOutline): 'stable' | 'rotating' | 'none' {
  if (instances || terms.roleLegend.leader === null) return 'none';
  return terms.staleLeaderText ? 'stable' : 'rotating';
}

/**
 * Whether a quorum cannot rely on this replica because of a lie. A former liar counts again, except where no change of
 * leader retries the slot that its lie may have spoilt (K26).
 */
export const countsAsLiar = ({ liar, hasLied }: SeatView, protocol: AnyOutline): boolean =>
  liar !== null || (hasLied && leadershipOf(protocol) === 'none');

/** Whether the replica's clock runs too fast or too slowly, or its disk is slow. Its answers may then miss every timeout. */
const hasWrongSpeed = ({ clock, disk }: SeatView): boolean =>
  clock.rate !== 1 || disk?.type === 'slow';

/** Whether `seat` is a voter that follows `leader` in its term, or is `leader` itself. */
export function follows(seat: SeatView, leader: SeatView): boolean {
  const { summary } = seat;
  if (!isVotingSeat(seat) || !summary || summary.term !== leader.summary?.term) return false;
  return seat === leader || (summary.role === 'follower' && summary.leader === leader.id);
}

/** The active voters that follow `leader` and are on its side of any partition, including `leader` itself. */
export function followersOf(leader: SeatView, { up, sides }: Reach): readonly SeatView[] {
  const side = sides.find((one) => one.includes(leader)) ?? [];
  return up.filter((seat) => side.includes(seat) && follows(seat, leader));
}

/**
 * Derives the claims from a picture and from which replicas can reach each other.
 * @param keepsRules `false` if the replicas may deviate from their protocol, or the cluster is being changed
 */
export function claimsOf(picture: ClaimBasis, reach: Reach, keepsRules: boolean): ClusterClaims {
  const { seats, header } = picture;
  const idsOf = (some: readonly SeatView[]) => some.map(({ id }) => id);
  const hasChance = (side: readonly SeatView[]): boolean =>
    side.filter((seat) => isVotingSeat(seat) && mayTakePart(reach.absences.get(seat.id))).length >=
    header.quorum;
  const sides = keepsRules && isQuorumDecisive(picture, reach) ? reach.sides : [];
  return {
    leader: leaderOf(picture, reach)?.id ?? null,
    canCommit: idsOf(sides.flatMap((side) => committersOf(side, picture, reach))),
    cannotCommit: idsOf(
      sides.flatMap((side) => (hasChance(side) ? [] : side.filter(isVotingSeat))),
    ),
    convicted: idsOf(seats.filter(({ liar }) => liar === 'convicted')),
  };
}

function leaderOf({ header }: ClaimBasis, reach: Reach): SeatView | undefined {
  if (leadershipOf(protocolNamed(header.protocol)) !== 'stable') return undefined;
  return reach.up.find(
    (seat) => isConfirmedLeader(reach.up, seat) && followersOf(seat, reach).length >= header.quorum,
  );
}

/** Whether one quorum of voters is both necessary and sufficient for a commit. */
function isQuorumDecisive(picture: ClaimBasis, { absences, sides }: Reach): boolean {
  const { seats, header } = picture;
  if (hasTooManyLiars(picture)) return false;
  if (absences.size === 0 && sides.length === 1) return true;
  // Two exceptions: a joint configuration needs two majorities, and a synchronous round ends on time without a quorum.
  const isJoint = seats.some(({ membership }) => membership === 'leaving');
  return !isJoint && protocolNamed(header.protocol).timing !== 'synchronous';
}

/** The voters of `side` that can commit. Empty if a faulty link or a lying or slow leader may block them. */
function committersOf(
  side: readonly SeatView[],
  picture: ClaimBasis,
  { up, faultyLinks }: Reach,
): readonly SeatView[] {
  const { header } = picture;
  const protocol = protocolNamed(header.protocol);
  const isSound = (seat: SeatView): boolean =>
    !countsAsLiar(seat, protocol) && !seat.hasLostWrites && !seat.slow && !hasWrongSpeed(seat);
  const here = side.filter((seat) => up.includes(seat));
  const isRotating = leadershipOf(protocol) === 'rotating';
  const hasBadLeader =
    !isRotating && here.some((seat) => seat.summary?.role === 'leader' && !isSound(seat));
  const hasBadLink = side.some(({ id, held }) => held || faultyLinks.some(({ a }) => a === id));
  const sound = here.filter((seat) => isVotingSeat(seat) && isSound(seat));
  const areEnough = sound.length >= header.quorum && hasLeadersInARow(picture, sound);
  return areEnough && !hasBadLeader && !hasBadLink ? sound : [];
}

export const leadersInARowOf = ({ header }: ClaimBasis): number =>
  protocolNamed(header.protocol).leadersInARow?.(header.switches) ?? 1;

/** Whether `some` include as many neighbours in the ring of voters as a commit needs. */
export function hasLeadersInARow(picture: ClaimBasis, some: readonly SeatView[]): boolean {
  const isIncluded = picture.seats.filter(isVotingSeat).map((seat) => some.includes(seat));
  const twoLaps = [...isIncluded, ...isIncluded];
  const needed = leadersInARowOf(picture);
  return isIncluded.some((_, first) => twoLaps.slice(first, first + needed).every(Boolean));
}
