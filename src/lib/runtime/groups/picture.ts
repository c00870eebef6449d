/**
 * Derives the state of one group from its members' reports. Reports are untrusted: a tab reports only for its own
 * replicas, and a claim about the cluster needs a majority of the members (T4). Pure.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { shorten } from '#protocols/shared/contract/display/words.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { unknownName } from '#runtime/room/moderation/name-table.ts';
import type { BreakoutGroup } from '#runtime/room/split/table-schema.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import type {
  GroupClusterReport,
  GroupPicture,
  GroupReplicaReport,
  GroupSeatPicture,
  GroupStatus,
} from '#runtime/hall/group-messages.ts';
import { groupQuorum } from './rules.ts';
import type { GroupFindings } from './table.ts';

export interface GroupPictureContext {
  readonly protocol: RoomProtocolName;
  /** Returns a person's latest status; `undefined` if the person is absent or the status has expired. */
  readonly statusOf: (id: MemberId) => GroupStatus | undefined;
  /** Whether a person has been silent for so long that a majority no longer needs them. */
  readonly hasLeft: (id: MemberId) => boolean;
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

/** Identifies a cluster with its seats. It has 64 bits, because a forger could find other seats for a `shortDigest`. */
const digestOf = ({ id, seats }: GroupClusterReport): string =>
  sha256Hex(JSON.stringify([id, seats])).slice(0, 16);

/** The cluster that at least half of the members report. While too many are silent, the last confirmed one stays. */
function agreedCluster(
  group: BreakoutGroup,
  reports: Reports,
  members: number,
): GroupClusterReport | undefined {
  const all = [...reports.values()].filter((one) => one !== null);
  return (
    all.find((one) => all.filter((other) => isSameCluster(one, other)).length >= members / 2) ??
    all.find((one) => digestOf(one) === group.confirmed?.digest)
  );
}

/** The members of which a claim needs a majority. Loading and briefly silent tabs count, so that speed wins no vote. */
const countMembers = (
  { members }: BreakoutGroup,
  { statusOf, hasLeft }: GroupPictureContext,
): number =>
  members.filter(({ id, keepsVote }) => statusOf(id) ?? (keepsVote && !hasLeft(id))).length;

export const isBrokenGroup = ({ state }: GroupPicture): boolean =>
  state === 'forked' || state === 'stopped';

export const isOrWasMember = ({ members, former }: BreakoutGroup, id: MemberId): boolean =>
  members.some((member) => member.id === id) || former.includes(id);

const nameIn = (group: BreakoutGroup, id: MemberId, { nameOf }: GroupPictureContext): string =>
  isOrWasMember(group, id) ? shorten(nameOf(id), groupLimits.nameCharactersMax) : unknownName;

/** The picture of a group without a cluster: one seat for each member. */
export function pictureOfMembers(
  group: BreakoutGroup,
  phase: 'gathering' | 'starting',
  context: GroupPictureContext,
): GroupPicture {
  const usual = phase === 'gathering' ? 'running' : 'starting';
  const seats = group.members.map(({ id }): GroupSeatPicture => ({
    name: nameIn(group, id, context),
    condition: context.statusOf(id) ? usual : 'unknown',
    liar: null,
  }));
  const state = seats.some(({ condition }) => condition === usual) ? phase : 'silent';
  return { number: group.number, state, seats, leader: null, unseated: 0 };
}

/** The reports about one cluster. */
export interface Witnesses {
  readonly cluster: GroupClusterReport;
  readonly reports: ReadonlyMap<MemberId, GroupClusterReport>;
  /** By seat: the member whose tab runs the replica, and its report. Bots run in the first member's tab. */
  readonly owners: readonly (MemberId | undefined)[];
  readonly replicas: readonly (GroupReplicaReport | undefined)[];
  /** Whether most members of the group, and at least `least`, make this claim. */
  readonly confirm: (claims: (report: GroupClusterReport) => boolean, least?: number) => boolean;
}

export function witnessesOf(group: BreakoutGroup, context: GroupPictureContext): Witnesses | null {
  const all = reportsOf(group, context);
  const members = countMembers(group, context);
  const cluster = agreedCluster(group, all, members);
  if (!cluster) return null;
  const reports = new Map(
    [...all].flatMap(([id, its]) =>
      its && isSameCluster(its, cluster) ? [[id, its] as const] : [],
    ),
  );
  const needed = majority(members);
  const owners = cluster.seats.map((id) => id ?? group.members[0]?.id);
  return {
    cluster,
    reports,
    owners,
    replicas: owners.map((id, seat) =>
      id ? reports.get(id)?.replicas.find((one) => one.seat === seat) : undefined,
    ),
    confirm: (claims, least = 1) =>
      [...reports.values()].filter(claims).length >= Math.max(needed, least),
  };
}

export function groupPictureOf(group: BreakoutGroup, context: GroupPictureContext): GroupPicture {
  const witnesses = witnessesOf(group, context);
  if (!witnesses) return pictureOfMembers(group, 'starting', context);
  const { cluster, owners, replicas, confirm } = witnesses;
  const ids = group.members.map(({ id }) => id);
  const heard = ids.filter((id) => context.statusOf(id));
  const hasEvidence = protocolNamed(context.protocol).accountability !== null;
  const witnessesMin = Math.min(2, new Set(owners).size);
  const seats = cluster.seats.map((id, seat): GroupSeatPicture => {
    const isConvicted =
      hasEvidence && confirm(({ convicted }) => convicted.includes(seat), witnessesMin);
    const isHeard = heard.some((member) => member === owners[seat]);
    return {
      name: id && nameIn(group, id, context),
      condition: replicas[seat]?.condition ?? (isHeard ? 'starting' : 'unknown'),
      liar: isConvicted ? 'convicted' : replicas[seat]?.lies ? 'lies' : null,
    };
  });
  const running = replicas.flatMap((one) =>
    one?.condition === 'running' || one?.condition === 'forked' ? one : [],
  );
  const progress = progressOf(
    seats,
    running,
    groupQuorum(context.protocol, seats.length),
    witnesses,
  );
  return {
    number: group.number,
    state: harmOf(group, seats, witnesses) ?? progress,
    seats,
    leader: progress === 'commits' ? leaderOf(running) : null,
    unseated: heard.filter((id) => !cluster.seats.includes(id)).length,
  };
}

/** A fork lasts as long as its cluster. A stop lasts until all replicas run again. */
function harmOf(
  { confirmed }: BreakoutGroup,
  seats: readonly GroupSeatPicture[],
  { cluster, confirm }: Witnesses,
): GroupClusterReport['harm'] {
  const known = confirmed?.digest === digestOf(cluster) ? confirmed.harm : null;
  if (known === 'forked' || confirm(({ harm }) => harm === 'forked')) return 'forked';
  if (confirm(({ harm }) => harm !== null)) return 'stopped';
  return seats.every(({ condition }) => condition === 'running') ? null : known;
}

/** Derives whether a cluster commits. A seat without a report may still run: it may have lost only the signaling server. */
function progressOf(
  seats: readonly GroupSeatPicture[],
  running: readonly GroupReplicaReport[],
  quorum: number,
  { confirm }: Witnesses,
): GroupPicture['state'] {
  const count = (condition: GroupSeatPicture['condition']): number =>
    seats.filter((seat) => seat.condition === condition).length;
  const up = running.length + count('starting');
  if (up + count('unknown') < quorum) return 'no quorum';
  const committing = running.filter(({ commits }) => commits);
  const isConfirmed =
    committing.length >= quorum ||
    confirm(({ replicas }) => replicas.some((one) => committing.includes(one)));
  if (committing.length > up / 2 && isConfirmed) return 'commits';
  if (up < quorum) return 'no quorum';
  return running.length < quorum ? 'starting' : 'stalled';
}

/**
 * Whether most members know no cluster in the group's room, and its first member reports none. A confirmed one was then
 * made up by earlier members. It must be forgotten, because a broken group starts no epoch.
 */
function hasNoCluster(group: BreakoutGroup, context: GroupPictureContext): boolean {
  const reports = reportsOf(group, context);
  const without = [...reports.values()].filter((cluster) => cluster === null).length;
  const [first] = group.members;
  return !(first && reports.get(first.id)) && without >= majority(countMembers(group, context));
}

/** What the table should remember of `picture`; `null` unless most members report its cluster, or that there is none. */
export function groupFindingsOf(
  group: BreakoutGroup,
  picture: GroupPicture,
  context: GroupPictureContext,
): GroupFindings | null {
  if (hasNoCluster(group, context)) {
    const voters = group.members.flatMap(({ id, keepsVote }) => (keepsVote ? id : []));
    return { confirmed: null, voters };
  }
  const witnesses = witnessesOf(group, context);
  if (!witnesses?.confirm(() => true)) return null;
  const { cluster } = witnesses;
  const voters = group.members.filter(
    ({ id, keepsVote }) => cluster.seats.includes(id) && (keepsVote || witnesses.reports.has(id)),
  );
  const confirmed = { digest: digestOf(cluster), harm: harmOf(group, picture.seats, witnesses) };
  return { confirmed, voters: voters.map(({ id }) => id) };
}

/** The leader that is named most often. No majority is required: with rotating leaders, the reports disagree. */
function leaderOf(running: readonly GroupReplicaReport[]): number | null {
  const named = running.filter(({ commits }) => commits).map(({ leader }) => leader);
  const counts = named.map((one) => named.filter((other) => other === one).length);
  const leader = named[counts.indexOf(Math.max(...counts))];
  return running.find(({ seat }) => seat === leader)?.seat ?? null;
}

/**
 * Why `group` needs another first member; `null` if it does not, or if nobody could take over.
 * - `never came`: the others are in the group's room, but nobody has seen the first member there.
 * - `is gone`: the first member reports no cluster, and the group does not commit or somebody needs a seat.
 * - `gives no seats`: at least half of the members have no seat. Each of them gets one try as first member.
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
  const isHalf = leftOut.length >= countMembers(group, context) / 2;
  return isHalf && leftOut.some(({ hasFailed }) => !hasFailed) ? 'gives no seats' : null;
}
