/** What well-formed lies in reports can make the wall show. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import type {
  GroupClusterReport,
  GroupReplicaReport,
  GroupStatus,
} from '#runtime/hall/group-messages.ts';
import { firstMemberProblem, groupFindingsOf, groupPictureOf } from '#runtime/groups/picture.ts';
import { bytesOfJson } from '#runtime/host/wire.ts';
import { roomMessageRules } from '#runtime/room/guard/message-table.ts';
import type { BreakoutGroup } from '#runtime/room/split/table-schema.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';

const code = 'K7PQ2X';
const replica = (seat: number, changes: Partial<GroupReplicaReport> = {}): GroupReplicaReport => ({
  seat,
  condition: 'running',
  leader: 0,
  commits: true,
  lies: false,
  ...changes,
});

/** A group whose seats all report that they commit. */
function committing(people = 4, protocol: 'pbft' | 'raft' = 'pbft') {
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
    tally: null,
  };
  const left = new Set<MemberId>();
  const statuses = new Map<MemberId, GroupStatus>();
  const say = (n: number, changes: Partial<GroupClusterReport> | null, room = code): void => {
    const usual = {
      id: 'a'.repeat(16),
      seats: roster(people),
      replicas: [replica(n)],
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
  group.confirmed = groupFindingsOf(group, picture(), context)?.confirmed ?? null;
  const tally = () => groupFindingsOf(group, picture(), context)?.tally ?? null;
  return {
    say,
    statuses,
    left,
    tally,
    picture,
    problem: () => firstMemberProblem(group, picture(), context),
  };
}

describe('[T4] the picture of a group', () => {
  test.each([0, 3])('does not change for what member %i says of the others', (liar) => {
    const { say, picture } = committing();
    const before = picture();
    const crashed = [1, 2].map((seat) => replica(seat, { condition: 'crashed', lies: true }));
    say(liar, {
      convicted: [1, 2],
      replicas: [...crashed, replica(liar, { leader: 2, commits: false })],
    });
    expect(before).toMatchObject({ state: 'commits', leader: 0 });
    expect(picture()).toEqual(before);
  });

  test('does not commit by the word of one', () => {
    const { say, picture } = committing();
    for (const n of [1, 2, 3]) say(n, { replicas: [replica(n, { commits: false })] });
    expect(picture()).toMatchObject({ state: 'stalled', leader: null });
  });

  test('does not commit in a cluster that one member makes up, and its absent first member is replaced', () => {
    const { say, statuses, picture, problem } = committing();
    statuses.delete(r(0));
    for (const n of [1, 2]) say(n, null);
    expect([picture().state, problem()]).toEqual(['starting', 'is gone']);
  });

  test('is silent if only strangers speak for it', () => {
    const { say, statuses, picture } = committing();
    statuses.clear();
    say(9, { seats: [r(9)], replicas: [replica(0)] });
    expect(picture().state).toBe('silent');
  });

  test('has nothing from a room that the group has left', () => {
    const { say, picture } = committing(1);
    say(0, {}, 'AAAAAA');
    expect(picture().state).toBe('starting');
  });

  test('names nobody of another group', () => {
    const { say, picture } = committing(1);
    say(0, { seats: [r(0), r(9)] });
    expect(picture().seats[1]).toEqual({ name: 'somebody', condition: 'unknown', liar: null });
  });

  test('convicts by most seats, and never by one person who reports alone', () => {
    const { say, statuses, left, picture } = committing();
    const verdicts = [0, 1, 2].map((n) => {
      say(n, { convicted: [3] });
      return picture().seats[3]?.liar;
    });
    expect(verdicts).toEqual([null, null, 'convicted']);
    for (const n of [1, 2, 3]) {
      statuses.delete(r(n));
      left.add(r(n));
    }
    expect(picture().seats[3]?.liar).toBeNull();
  });

  test('convicts nobody by two keys that are faster than the others', () => {
    const { say, picture } = committing(5);
    for (const n of [0, 1, 2]) say(n, null);
    for (const n of [3, 4]) say(n, { convicted: [0] });
    expect(picture().seats[0]?.liar).toBeNull();
  });

  test.each([0, 3])(
    'has no harm or conviction by two of five, also while %i others are silent',
    (silent) => {
      const { say, statuses, picture, tally } = committing(5);
      for (const id of roster(silent)) statuses.delete(id);
      for (const n of [3, 4]) say(n, { harm: 'forked', liars: 3, convicted: [0, 1, 2] });
      expect(picture().state).toBe(silent > 0 ? 'no quorum' : 'commits');
      expect(picture().seats.filter(({ liar }) => liar)).toEqual([]);
      if (silent > 0) expect(tally()).toBeNull();
      else expect(tally()).toMatchObject({ hadLiar: false, wasBroken: false, convicted: [] });
    },
  );

  test('keeps its cluster when two of five make one up, and another member sleeps', () => {
    const { say, statuses, picture } = committing(5, 'raft');
    statuses.delete(r(4));
    for (const n of [0, 1])
      say(n, { seats: [r(0), null, null], replicas: [0, 1, 2].map((seat) => replica(seat)) });
    expect(picture().seats).toHaveLength(5);
  });

  test('has a fork that two of five deny, and no conviction without signatures', () => {
    const { say, picture, tally } = committing(5, 'raft');
    for (const n of [2, 3, 4]) say(n, { harm: 'forked', liars: 1, convicted: [0] });
    expect(picture().state).toBe('forked');
    expect(tally()).toEqual({
      replacedLeader: false,
      lostQuorum: false,
      hadLiar: true,
      wasBroken: true,
      wasBeyondTolerance: false,
      convicted: [],
    });
  });

  test('does not commit by two of five while two others have crashed', () => {
    const { say, picture } = committing(5, 'raft');
    for (const n of [2, 3, 4])
      say(n, {
        replicas: [replica(n, { condition: n > 2 ? 'crashed' : 'running', commits: false })],
      });
    expect(picture().state).toBe('stalled');
  });

  test('is not broken by a member who says that its own replica has stopped', () => {
    const { say, picture } = committing();
    say(3, { harm: 'stopped', replicas: [replica(3, { condition: 'stopped' })] });
    expect(picture().state).toBe('commits');
  });

  test('fits its message 64 times, and so does the largest report', () => {
    const { say, statuses, picture } = committing(groupLimits.seatsMax);
    const all = [0, 1, 2, 3, 4, 5, 6];
    const replicas = all.map((seat) =>
      replica(seat, { condition: 'starting', leader: null, commits: false }),
    );
    for (const n of all) say(n, { convicted: all, replicas });
    const kB = (value: unknown): number => bytesOfJson(value).length / 1_000;
    expect(groupLimits.groupsMax * kB(picture()) + 1).toBeLessThan(
      roomMessageRules.groupAssignment.kB,
    );
    expect(kB(statuses.get(r(0))) + 0.1).toBeLessThan(roomMessageRules.groupStatus.kB);
  });
});

test('a first member is replaced on the word of half of the group, and not of one', () => {
  const { say, problem } = committing();
  say(1, null);
  expect(problem()).toBeNull();
  say(2, null);
  expect(problem()).toBe('gives no seats');
});
