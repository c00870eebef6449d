/** A group whose members' reports a test writes by hand. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type {
  GroupClusterReport,
  GroupReplicaReport,
  GroupStatus,
} from '#runtime/hall/group-messages.ts';
import {
  firstMemberProblem,
  groupFindingsOf,
  groupPictureOf,
  witnessesOf,
} from '#runtime/groups/picture.ts';
import type { BreakoutGroup } from '#runtime/room/split/table-schema.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';

const code = 'K7PQ2X';
export const replicaReport = (
  seat: number,
  changes: Partial<GroupReplicaReport> = {},
): GroupReplicaReport => ({
  seat,
  condition: 'running',
  leader: 0,
  commits: true,
  lies: false,
  ...changes,
});

/** A group whose seats all report that they commit. */
export function committingGroup(people = 4, protocol: 'pbft' | 'raft' = 'pbft') {
  const members = roster(people).map((id) => ({
    id,
    moves: 0,
    isDrawn: true,
    keepsVote: true,
    hasFailed: false,
  }));
  const group: BreakoutGroup = {
    number: 1,
    code,
    members,
    former: [],
    confirmed: null,
    isHealing: false,
    trial: { deal: null, outcome: null, lie: null },
  };
  const left = new Set<MemberId>();
  const statuses = new Map<MemberId, GroupStatus>();
  const say = (n: number, changes: Partial<GroupClusterReport> | null, room = code): void => {
    const usual = {
      id: 'a'.repeat(16),
      seats: roster(people),
      replicas: [replicaReport(n)],
      convicted: [],
      liars: 0,
      harm: null,
      isNext: false,
    };
    const cluster = changes && { ...usual, ...changes };
    statuses.set(r(n), { split: 2 ** 32, request: null, report: { code: room, cluster } });
  };
  for (let n = 0; n < people; n++) say(n, {});
  const context = {
    protocol,
    hasLeft: (id: MemberId) => left.has(id),
    statusOf: (id: MemberId) => statuses.get(id),
    nameOf: () => '語'.repeat(24),
  };
  const picture = () => groupPictureOf(group, context);
  const findings = () => groupFindingsOf(group, picture(), context);
  group.confirmed = findings()?.confirmed ?? null;
  return {
    say,
    statuses,
    left,
    group,
    witnesses: () => witnessesOf(group, context),
    picture,
    findings,
    problem: () => firstMemberProblem(group, picture(), context),
  };
}
