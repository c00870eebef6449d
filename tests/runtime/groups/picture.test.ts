/** What well-formed lies in reports can make the wall show. */
import { describe, expect, test } from 'vitest';
import { r, roster } from '../../protocols/fixtures/ids.ts';
import { committingGroup, replicaReport } from './committing-group.ts';

describe('[T4] the picture of a group', () => {
  test.each([0, 3])('does not change for what member %i says of the others', (liar) => {
    const { say, picture } = committingGroup();
    const before = picture();
    const crashed = [1, 2].map((seat) => replicaReport(seat, { condition: 'crashed', lies: true }));
    say(liar, {
      convicted: [1, 2],
      replicas: [...crashed, replicaReport(liar, { leader: 2, commits: false })],
    });
    expect(before).toMatchObject({ state: 'commits', leader: 0 });
    expect(picture()).toEqual(before);
  });

  test('does not commit by the word of one', () => {
    const { say, picture } = committingGroup();
    for (const n of [1, 2, 3]) say(n, { replicas: [replicaReport(n, { commits: false })] });
    expect(picture()).toMatchObject({ state: 'stalled', leader: null });
  });

  test('does not commit in a cluster that one member makes up, and its absent first member is replaced', () => {
    const { say, statuses, picture, problem } = committingGroup();
    statuses.delete(r(0));
    for (const n of [1, 2]) say(n, null);
    expect([picture().state, problem()]).toEqual(['starting', 'is gone']);
  });

  test('is silent if only strangers speak for it', () => {
    const { say, statuses, picture } = committingGroup();
    statuses.clear();
    say(9, { seats: [r(9)], replicas: [replicaReport(0)] });
    expect(picture().state).toBe('silent');
  });

  test('has nothing from a room that the group has left', () => {
    const { say, picture } = committingGroup(1);
    say(0, {}, 'AAAAAA');
    expect(picture().state).toBe('starting');
  });

  test('names nobody of another group', () => {
    const { say, picture } = committingGroup(1);
    say(0, { seats: [r(0), r(9)] });
    expect(picture().seats[1]).toEqual({ name: 'somebody', condition: 'unknown', liar: null });
  });

  test('convicts by most seats, and never by one person who reports alone', () => {
    const { say, statuses, left, picture } = committingGroup();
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
    const { say, picture } = committingGroup(5);
    for (const n of [0, 1, 2]) say(n, null);
    for (const n of [3, 4]) say(n, { convicted: [0] });
    expect(picture().seats[0]?.liar).toBeNull();
  });

  test.each([0, 3])(
    'has no harm or conviction by two of five, also while %i others are silent',
    (silent) => {
      const { say, statuses, picture } = committingGroup(5);
      for (const id of roster(silent)) statuses.delete(id);
      for (const n of [3, 4]) say(n, { harm: 'forked', liars: 3, convicted: [0, 1, 2] });
      expect(picture().state).toBe(silent > 0 ? 'no quorum' : 'commits');
      expect(picture().seats.filter(({ liar }) => liar)).toEqual([]);
    },
  );

  test('keeps its cluster when two of five make one up, and another member sleeps', () => {
    const { say, statuses, picture } = committingGroup(5, 'raft');
    statuses.delete(r(4));
    for (const n of [0, 1])
      say(n, { seats: [r(0), null, null], replicas: [0, 1, 2].map((seat) => replicaReport(seat)) });
    expect(picture().seats).toHaveLength(5);
  });

  test('has a fork that two of five deny, and no conviction without signatures', () => {
    const { say, picture } = committingGroup(5, 'raft');
    for (const n of [2, 3, 4]) say(n, { harm: 'forked', liars: 1, convicted: [0] });
    expect(picture().state).toBe('forked');
    expect(picture().seats[0]?.liar).toBeNull();
  });

  test('does not commit by two of five while two others have crashed', () => {
    const { say, picture } = committingGroup(5, 'raft');
    for (const n of [2, 3, 4])
      say(n, {
        replicas: [replicaReport(n, { condition: n > 2 ? 'crashed' : 'running', commits: false })],
      });
    expect(picture().state).toBe('stalled');
  });

  test('is not broken by a member who says that its own replica has stopped', () => {
    const { say, picture } = committingGroup();
    say(3, { harm: 'stopped', replicas: [replicaReport(3, { condition: 'stopped' })] });
    expect(picture().state).toBe('commits');
  });
});

test('a first member is replaced on the word of half of the group, and not of one', () => {
  const { say, problem } = committingGroup();
  say(1, null);
  expect(problem()).toBeNull();
  say(2, null);
  expect(problem()).toBe('gives no seats');
});

test('a confirmed cluster is forgotten when most members know none, unless the first member reports one', () => {
  const { say, findings } = committingGroup(5);
  for (const latecomer of [2, 3, 4]) say(latecomer, null);
  expect(findings()).toBeNull();
  say(0, null);
  expect(findings()).toMatchObject({ confirmed: null });
  for (const witness of [2, 3]) say(witness, {});
  expect(findings()?.confirmed).toMatchObject({ harm: null });
});
