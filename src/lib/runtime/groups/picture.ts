/**
 * Derives the state of one group from its members' reports. Reports are untrusted: a tab reports only for its own
 * replicas, and a claim about the cluster needs a majority of the seated members (T4). Pure.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import { unknownName } from '#runtime/room/moderation/name-table.ts';
import {
  groupLimits,
  type GroupClusterReport,
  type GroupPicture,
  type GroupReplicaReport,
  type GroupSeatPicture,
  type GroupStatus,
} from './messages.ts';
import { groupQuorum } from './rules.ts';
import type { BreakoutGroup } from './table.ts';

export interface GroupPictureContext {
  readonly protocol: RoomProtocolName;
  /** Returns a person's latest status; `undefined` if the person is absent or the status has expired. */
  readonly statusOf: (id: MemberId) => GroupStatus | undefined;
  readonly nameOf: (id: MemberId) => string;
}

/** The cluster that each member in the group's room reports; `null` if that member knows of no cluster. */
type Reports = ReadonlyMap<MemberId, GroupClusterReport | null>;

function reportsOf({ members, code }: BreakoutGroup, { statusOf }: GroupPictureContext): Reports {
  return new Map(
    members.flatMap(({ id }) => {
      const report = statusOf(id)?.report;
      return report?.code === code ? [[id, report.cluster] as const] : [];
    }),
  );
}

const isSameCluster = (a: GroupClusterReport, b: GroupClusterReport): boolean =>
  a.id === b.id && isSame(a.seats, b.seats);

/** Returns the most frequent element. In a tie, the first one wins. */
function mostCommon<T>(all: readonly T[], isEqual: (a: T, b: T) => boolean): T | undefined {
  const counts = all.map((one) => all.filter((other) => isEqual(one, other)).length);
  return all[counts.indexOf(Math.max(...counts))];
}

/**
 * The cluster that most members report. Latecomers count only if nobody else reports, so that Sybil identities cannot
 * outvote the original members.
 */
function agreedCluster(
  { members }: BreakoutGroup,
  reports: Reports,
): GroupClusterReport | undefined {
  const clusterOf = (some: typeof members) =>
    mostCommon(
      some.flatMap(({ id }) => reports.get(id) ?? []),
      isSameCluster,
    );
  return clusterOf(members.filter(({ isLate }) => !isLate)) ?? clusterOf(members);
}

export function groupPictureOf(group: BreakoutGroup, context: GroupPictureContext): GroupPicture {
  const { number, members, former } = group;
  const ids = members.map(({ id }) => id);
  const reports = reportsOf(group, context);
  const cluster = agreedCluster(group, reports);
  const nameOf = (id: MemberId): string =>
    ids.includes(id) || former.includes(id)
      ? shorten(context.nameOf(id), groupLimits.nameCharactersMax)
      : unknownName;
  const unreportedCondition = (id: MemberId | undefined): GroupSeatPicture['condition'] =>
    id && ids.includes(id) && context.statusOf(id) ? 'starting' : 'unknown';
  if (!cluster) {
    const seats = ids.map((id) => ({
      name: nameOf(id),
      condition: unreportedCondition(id),
      liar: null,
    }));
    const state = ids.some((id) => context.statusOf(id)) ? 'starting' : 'silent';
    return { number, state, seats, leader: null, unseated: 0 };
  }

  const seated = new Map(
    [...reports].flatMap(([id, its]) =>
      its && isSameCluster(its, cluster) && cluster.seats.includes(id) ? [[id, its] as const] : [],
    ),
  );
  // The member whose tab runs each seat's replica. Bots run in the tab of the group's first member.
  const owners = cluster.seats.map((id) => id ?? ids[0]);
  const replicas = owners.map((id, seat) =>
    id ? seated.get(id)?.replicas.find((one) => one.seat === seat) : undefined,
  );
  const witnessesMin = Math.min(2, new Set(owners).size);
  // The number of members of which a conviction needs a majority. It includes those whose pages are still loading, so
  // that faster Sybil identities cannot form a majority meanwhile.
  const heard = members.filter(
    ({ id, isLate }) => seated.has(id) || (!isLate && context.statusOf(id)),
  ).length;
  const seats = cluster.seats.map((id, seat): GroupSeatPicture => {
    const witnesses = [...seated.values()].filter(({ convicted }) =>
      convicted.includes(seat),
    ).length;
    const isConvicted = witnesses >= witnessesMin && witnesses > heard / 2;
    return {
      name: id && nameOf(id),
      condition: replicas[seat]?.condition ?? unreportedCondition(owners[seat]),
      liar: isConvicted ? 'convicted' : replicas[seat]?.lies ? 'lies' : null,
    };
  });
  const running = replicas.flatMap((one) => (one?.condition === 'running' ? one : []));
  const state = stateOf(seats, running, groupQuorum(context.protocol, seats.length));
  const unseated = ids.filter((id) => context.statusOf(id) && !cluster.seats.includes(id)).length;
  return { number, state, seats, leader: state === 'commits' ? leaderOf(running) : null, unseated };
}

/** Derives a group's state. A seat without a report may still run: it may have lost only the signaling server. */
function stateOf(
  seats: readonly GroupSeatPicture[],
  running: readonly GroupReplicaReport[],
  quorum: number,
): GroupPicture['state'] {
  const count = (condition: GroupSeatPicture['condition']): number =>
    seats.filter((seat) => seat.condition === condition).length;
  const up = running.length + count('starting');
  if (up + count('unknown') < quorum) return 'no quorum';
  if (running.filter(({ commits }) => commits).length > up / 2) return 'commits';
  if (up < quorum) return 'no quorum';
  return running.length < quorum ? 'starting' : 'stalled';
}

/** The leader that is named most often. No majority is required: with rotating leaders, the reports disagree. */
function leaderOf(running: readonly GroupReplicaReport[]): number | null {
  const named = running.filter(({ commits }) => commits).map(({ leader }) => leader);
  const leader = mostCommon(named, Object.is);
  return running.find(({ seat }) => seat === leader)?.seat ?? null;
}

/**
 * Why `group` needs another first member; `null` if it does not, or if nobody could take over.
 * - `never came`: the others are in the group's room, but nobody has seen the first member there.
 * - `is gone`: the first member reports no cluster, and the group does not commit or somebody needs a seat.
 * - `gives no seats`: most other members have no seat. Each of them gets one try as first member. Latecomers alone
 * count only if there are at least two, and nobody else reports.
 */
export function firstMemberProblem(
  group: BreakoutGroup,
  { state, unseated }: GroupPicture,
  context: GroupPictureContext,
): 'never came' | 'is gone' | 'gives no seats' | null {
  const reports = reportsOf(group, context);
  const [first, ...rest] = group.members;
  const others = rest.filter(({ id }) => reports.has(id));
  if (!first || others.length === 0) return null;
  if (!reports.has(first.id) && others.every(({ id }) => !reports.get(id))) return 'never came';
  const leftOut = others.filter(
    ({ id }) => !reports.get(id)?.seats.includes(id) && !reports.get(id)?.isNext,
  );
  if (!reports.get(first.id))
    return state !== 'commits' || unseated > 0 || leftOut.length > 0 ? 'is gone' : null;
  const early = others.filter(({ isLate }) => !isLate).length;
  const earlyLeftOut = leftOut.filter(({ isLate }) => !isLate).length;
  const countsLatecomers = earlyLeftOut > 0 || (early === 0 && others.length > 1);
  const isMajority =
    earlyLeftOut > early / 2 || (countsLatecomers && leftOut.length > others.length / 2);
  return isMajority && leftOut.some(({ hasFailed }) => !hasFailed) ? 'gives no seats' : null;
}
