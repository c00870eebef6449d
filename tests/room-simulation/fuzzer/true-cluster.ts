/** The truth about one cluster, from the workers and links of its tabs. Nothing here reads a screen. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { isLinkCut } from '#runtime/controls/link-fault.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { SimulatedRoom } from '../simulated-room.ts';

/** A replica whose worker runs. */
export interface Core {
  readonly id: MemberId;
  readonly session: RoomSession;
  readonly summary: ReplicaSummary;
}

export function runningCoresOf({ people, world }: SimulatedRoom, run: EpochRun): readonly Core[] {
  const sessions = people.flatMap(({ device, sessions }) => (device.isAsleep ? [] : sessions));
  return world.inspectReplicas().flatMap(({ id, cluster, summary }) => {
    const session = sessions.find((one) => one.id === id && one.machine?.condition === 'running');
    return session && cluster === run.setting.cluster ? { id, session, summary } : [];
  });
}

export const quorumOf = ({ genesis, membership }: EpochRun): number =>
  protocolNamed(genesis.protocol).quorum(membership.voters.length, genesis.switches);

/** Whether no injected cut stops the messages from one replica to the other. */
export const reaches = (from: Core, to: Core): boolean =>
  !isLinkCut(from.session.mesh.faultOf(to.id), 'out') &&
  !isLinkCut(to.session.mesh.faultOf(from.id), 'in');

export const hasStoppedVoting = ({ summary }: Core): boolean => summary.assumptionBroken !== null;

/**
 * The states in which a voter cannot help a quorum, although nobody keeps a fault on. A former liar is in none of them.
 * `gone`: no tab has its key and its disk any more.
 */
export type UnfitState = 'gone' | 'lost writes' | 'stopped voting';

/** The voters of `run` that are in such a state. */
export function unfitVotersOf(
  room: SimulatedRoom,
  run: EpochRun,
): ReadonlyMap<MemberId, UnfitState> {
  const sessions = room.people.flatMap((person) => person.sessions);
  const stopped = runningCoresOf(room, run).filter(hasStoppedVoting);
  const unfit = new Map<MemberId, UnfitState>();
  for (const id of run.membership.voters) {
    const session = sessions.find((one) => one.id === id);
    if (!session) unfit.set(id, 'gone');
    else if (session.run?.lostWrites.hasLost) unfit.set(id, 'lost writes');
    else if (stopped.some((core) => core.id === id)) unfit.set(id, 'stopped voting');
  }
  return unfit;
}
