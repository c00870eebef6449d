/** The voters and quorums of a configuration (dissertation, chapter 4). */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isMajority, majority } from '#protocols/shared/contract/quorum.ts';
import type { Configuration } from '#protocols/shared/log/log.ts';

/** The sets of voters that must each give a majority: one, or two in a joint configuration (R31). */
export function voterSetsOf({ voters, votersOld }: Configuration): (readonly ReplicaId[])[] {
  return votersOld.length > 0 ? [votersOld, voters] : [voters];
}

export function isJoint({ votersOld }: Configuration): boolean {
  return votersOld.length > 0;
}

/** All voters of the old and the new set, without duplicates. */
export function votersIn({ voters, votersOld }: Configuration): ReplicaId[] {
  return [...new Set([...votersOld, ...voters])];
}

/** All voters and learners, without duplicates. */
export function membersOf(configuration: Configuration): ReplicaId[] {
  return [...new Set([...votersIn(configuration), ...configuration.learners])];
}

export function isVoter(id: ReplicaId, { voters, votersOld }: Configuration): boolean {
  return voters.includes(id) || votersOld.includes(id);
}

/** Whether two configurations belong to the same membership change: they lead to the same voters and learners. */
export function isSameChange(a: Configuration, b: Configuration): boolean {
  const finalMembersKey = ({ next, voters, learners }: Configuration): string =>
    JSON.stringify([next?.voters ?? voters, next?.learners ?? learners]);
  return finalMembersKey(a) === finalMembersKey(b);
}

/** Whether `tally` holds a majority of each voter set, as an election needs (R8, R31). */
export function isQuorum(tally: ReadonlySet<ReplicaId>, configuration: Configuration): boolean {
  return voterSetsOf(configuration).every((voterSet) => isMajority(tally, voterSet));
}

/** Whether every quorum of `a` intersects every quorum of `b`. One pair of voter sets whose majorities intersect is enough. */
export function quorumsIntersect(a: Configuration, b: Configuration): boolean {
  return voterSetsOf(a).some((x) =>
    voterSetsOf(b).some((y) => {
      const unionSize = new Set([...x, ...y]).size;
      return majority(x.length) + majority(y.length) > unionSize;
    }),
  );
}
