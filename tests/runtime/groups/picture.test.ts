/** What well-formed lies in reports can make the wall show. */
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  groupLimits,
  type GroupClusterReport,
  type GroupReplicaReport,
  type GroupStatus,
} from '#runtime/groups/messages.ts';
import { firstMemberProblem, groupPictureOf } from '#runtime/groups/picture.ts';
import { bytesOfJson } from '#runtime/host/wire.ts';
import { roomMessageRules } from '#runtime/room/guard/message-table.ts';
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

/** A group under PBFT whose seats all report that they commit. `late` more members have no seat. */
function committing(people = 4, late = 0) {
  const members = roster(people + late).map((id, n) => ({
    id,
    moves: 0,
    isLate: n >= people,
    hasFailed: false,
  }));
  const group = { number: 1, code, members, former: [] };
  const statuses = new Map<MemberId, GroupStatus>();
  const say = (n: number, changes: Partial<GroupClusterReport> | null, room = code): void => {
    const usual = {
      id: 'a'.repeat(16),
      seats: roster(people),
      replicas: [replica(n)],
      convicted: [],
      isNext: false,
    };
    const cluster = changes && { ...usual, ...changes };
    statuses.set(r(n), { split: 2 ** 32, request: null, report: { code: room, cluster } });
  };
  for (let n = 0; n < people; n++) say(n, {});
  const context = {
    protocol: 'pbft' as const,
    statusOf: (id: MemberId) => statuses.get(id),
    nameOf: () => '語'.repeat(24),
  };
  const picture = () => groupPictureOf(group, context);
  return { say, statuses, picture, problem: () => firstMemberProblem(group, picture(), context) };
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
    const { say, statuses, picture } = committing();
    const verdicts = [0, 1, 2].map((n) => {
      say(n, { convicted: [3] });
      return picture().seats[3]?.liar;
    });
    expect(verdicts).toEqual([null, null, 'convicted']);
    for (const n of [1, 2, 3]) statuses.delete(r(n));
    expect(picture().seats[3]?.liar).toBeNull();
  });

  test('convicts nobody by two keys that are faster than the others', () => {
    const { say, picture } = committing(5);
    for (const n of [0, 1, 2]) say(n, null);
    for (const n of [3, 4]) say(n, { convicted: [0] });
    expect(picture().seats[0]?.liar).toBeNull();
  });

  test('is not taken over by more keys that came later', () => {
    const { say, picture, problem } = committing(3, 4);
    const before = picture();
    for (const n of [3, 4, 5, 6]) say(n, { seats: [r(0), null], convicted: [0] });
    expect(picture()).toEqual({ ...before, unseated: 4 });
    expect(problem()).toBeNull();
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

test('a first member is replaced on the word of most others, and not of one', () => {
  const { say, problem } = committing();
  say(1, null);
  expect(problem()).toBeNull();
  say(2, null);
  expect(problem()).toBe('gives no seats');
});
