/** Phase 0 of Zab, and the start of a replica, one replica at a time. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { r, request } from '../fixtures/ids.ts';
import { logOnDisk } from '../fixtures/log-test-bench.ts';
import {
  commit,
  discoveryBench,
  followerBench,
  followerInfo,
  history,
  invitation,
  leaderBench,
  lookingBench,
  ping,
  promisedBench,
  electedBench,
  startBench,
  vote,
  secondRoundBench,
  wouldFollow,
} from './test-bench.ts';

describe('a start', () => {
  test('[ZB0] it votes for itself with its history, again and again', () => {
    const bench = lookingBench(1, [1, 2]);
    const own = [{ ...vote(1, 1, history(2, 2)), to: [0, 2] }];
    expect(bench.startEffects).toMatchObject({
      sent: own,
      notes: [{ note: 'looking', reason: 'started' }],
    });
    expect(bench.timeout('retry').sent).toEqual(own);
    expect(bench.timers).toEqual({ retry: [150, 150] });
    for (const timer of ['election', 'quiet'])
      expect(bench.step({ type: 'timeout', timer }).order).toEqual([]);
  });

  test('[ZB2] it reads its promise back', () => {
    const { state } = startBench({ self: 0, disk: promisedBench([1]).written, incarnation: 4 });
    expect(state).toMatchObject({
      currentTerm: 3,
      currentEpoch: 1,
      promisedTo: r(2),
      incarnation: 4,
    });
    expect(startBench({ self: 0 }).state).toMatchObject({
      currentTerm: 0,
      currentEpoch: 0,
      promisedTo: null,
    });
  });

  test.each<[string, Record<string, Json>]>([
    ['epoch', { acceptedEpoch: -1 }],
    ['epoch', { currentEpoch: 'one' }],
    ['promise', { promisedTo: 7 }],
    ['term of entry 1', { acceptedEpoch: 1, ...logOnDisk([2]) }],
  ])('it stops if its %s is damaged: %j', (what, disk) => {
    const bench = startBench({ self: 0, disk });
    const text = expect.stringMatching(`: ${what}$`) as string;
    expect(bench.startEffects).toMatchObject({
      sent: [],
      notes: [{ note: 'assumptionBroken', text }],
    });
    expect(bench.summary).toMatchObject({ role: 'stopped', assumptionBroken: text });
    bench.ignores(1, vote(1, 1));
    expect(bench.step({ type: 'wake', elapsedTicks: 1 }).sent).toEqual([]);
    expect(bench.request(request(1)).replies).toMatchObject([{ reason: 'stopped-voting' }]);
  });

  test('[K13] after a sleep, it looks for a leader', () => {
    expect(leaderBench().step({ type: 'wake', elapsedTicks: 1 }).notes).toEqual([
      { note: 'looking', reason: 'slept' },
    ]);
  });

  test('alone, it elects itself', () => {
    const bench = lookingBench(0, [], 1);
    bench.timeout('quiet');
    bench.loopback();
    expect(bench.loopback()).toMatchObject({ sent: [], notes: [{ note: 'established' }] });
  });
});

describe('a vote', () => {
  test.each([
    ['a newer label', 0, history(3, 1, 1), true],
    ['an older label', 2, history(1, 9, 9), false],
    ['a last zxid of a newer epoch', 0, history(2, 1, 3), true],
    ['a last zxid of an older epoch', 2, history(2, 9, 1), false],
    ['a longer history', 0, history(2, 3), true],
    ['a shorter history', 2, history(2, 1), false],
    ['a later seat', 2, history(2, 2), true],
    ['an earlier seat', 0, history(2, 2), false],
  ])('[ZB0] for a candidate with %s', (_, seat, its, isBetter) => {
    const { sent } = lookingBench(1, [1, 2]).receive(seat, vote(1, seat, its));
    const repeated = { ...vote(1, seat, its), to: [0, 2] };
    const answer = { ...vote(1, 1, history(2, 2), true), to: [seat] };
    expect(sent).toEqual([isBetter ? repeated : answer]);
  });

  test('[ZB0] with a majority, it follows its candidate after a quiet moment, which further votes do not prolong', () => {
    const bench = lookingBench(0, [], 5);
    expect(bench.receive(4, vote(1, 4)).armed).toEqual(['retry', 'election']);
    expect(bench.receive(4, vote(1, 4))).toMatchObject({ sent: [], armed: [] });
    expect(bench.receive(1, vote(1, 1))).toMatchObject({ sent: [], armed: [] });
    expect(bench.receive(1, vote(1, 4)).armed).toEqual(['quiet']);
    expect(bench.receive(2, vote(1, 4)).armed).toEqual([]);
    expect(bench.timers).toMatchObject({ quiet: [50, 50], election: [300, 300] });
    expect(bench.timeout('retry').sent).toMatchObject([vote(1, 4)]);
    expect(bench.timeout('quiet')).toMatchObject({
      sent: [{ ...followerInfo(0), to: [4] }],
      notes: [{ note: 'following', leader: r(4) }],
    });
  });

  test('[ZB0] a majority that falls apart in the quiet moment elects nobody', () => {
    const bench = lookingBench(0, [], 5);
    bench.receive(3, vote(1, 3));
    bench.receive(1, vote(1, 3));
    bench.receive(4, vote(1, 4));
    expect(bench.timeout('quiet').order).toEqual([]);
  });

  test('[ZB0] a newer round ends all votes of the older one', () => {
    const bench = lookingBench(4, [], 5);
    bench.receive(0, vote(1, 4));
    const result = bench.receive(1, vote(3, 4));
    expect(result).toMatchObject({ sent: [{ ...vote(3, 4), to: [0, 1, 2, 3] }], armed: ['retry'] });
    expect(bench.summary.votes).toEqual([r(1), r(4)]);
  });

  test('[ZB0] a vote of an older round is answered, and an answer never', () => {
    const bench = secondRoundBench(0);
    expect(bench.receive(1, vote(1, 1)).sent).toEqual([
      { ...vote(2, 0, history(), true), to: [1] },
    ]);
    bench.ignores(1, vote(1, 1, history(), true));
  });

  test('[K9] of a stranger, or for one, does not count', () => {
    lookingBench(0).ignores(7, vote(1, 1));
    lookingBench(0).ignores(1, vote(1, 7, history(9)));
  });

  test('[K7] rounds end at the highest number', () => {
    const bench = lookingBench(0);
    bench.receive(1, vote(limits.integerMax, 1));
    expect(bench.timeout('election').sent).toMatchObject([vote(limits.integerMax, 0)]);
  });

  test('is answered between election and broadcast, and ignored in broadcast', () => {
    expect(electedBench().receive(1, vote(5, 1)).sent).toEqual([
      { ...vote(1, 2, history(1, 2), true), to: [1] },
    ]);
    expect(discoveryBench().receive(1, vote(5, 1)).sent).toMatchObject([{ isAnswer: true }]);
    leaderBench().ignores(1, vote(5, 1));
    followerBench().ignores(1, vote(5, 1));
  });

  test('[ZB8] of its own leader in a newer round shows that the leader has given up', () => {
    followerBench().ignores(2, vote(1, 2));
    followerBench().ignores(2, vote(2, 2, history(), true));
    const result = followerBench().receive(2, vote(2, 2, history(3, 1)));
    expect(result.notes).toEqual([{ note: 'looking', reason: 'leader-looks' }]);
    expect(result.sent.at(-1)).toMatchObject(vote(2, 2, history(3, 1)));
  });

  test('a ping shows an established leader; other messages do not', () => {
    expect(lookingBench(0).receive(1, ping(1, 0)).sent).toEqual([{ ...followerInfo(0), to: [1] }]);
    lookingBench(0).ignores(1, commit(1, 0));
    electedBench().ignores(1, ping(5, 0));
  });

  test('a follower whose quiet moment ends first makes an elected candidate begin, and no other', () => {
    const bench = lookingBench(2);
    bench.ignores(0, followerInfo(0));
    bench.receive(0, vote(1, 2));
    expect(bench.receive(0, followerInfo(0)).notes).toMatchObject([
      { note: 'elected' },
      { note: 'epochProposed' },
    ]);
    const other = lookingBench(0);
    other.receive(2, vote(1, 2));
    other.ignores(1, followerInfo(0));
  });
});

describe('after a round without a leader', () => {
  test.each(['its own timeout', 'a newer round'])(
    '[ZB10] ended by %s, it only says whom it would follow',
    (end) => {
      const bench = lookingBench(1, [], 5);
      bench.receive(4, vote(1, 4));
      if (end === 'a newer round') bench.receive(0, vote(2, 0));
      else
        expect(bench.timeout('election').notes).toEqual([{ note: 'looking', reason: 'no-result' }]);
      expect(bench.receive(4, vote(2, 4)).sent).toEqual([{ ...wouldFollow(2), to: [4] }]);
      expect(bench.receive(3, vote(2, 4)).sent).toEqual([]);
      expect(bench.receive(0, vote(2, 0)).sent).toMatchObject([{ type: 'Vote', isAnswer: true }]);
    },
  );

  test('[ZB10] a replica that only voted for itself still repeats the best vote', () => {
    expect(lookingBench(0).receive(1, vote(2, 2)).sent).toMatchObject([vote(2, 2)]);
  });

  test('[ZB10] a candidate that a majority would follow invites them, and begins after a quiet moment', () => {
    const bench = secondRoundBench(4);
    bench.receive(0, wouldFollow(2));
    expect(bench.receive(0, wouldFollow(2)).sent).toEqual([]);
    bench.receive(2, vote(2, 4));
    expect(bench.receive(0, wouldFollow(2))).toMatchObject({
      sent: [{ ...invitation(2), to: [0, 2] }],
      armed: ['quiet'],
    });
    expect(bench.receive(1, wouldFollow(2))).toMatchObject({
      sent: [{ ...invitation(2), to: [1] }],
      armed: [],
    });
    expect(bench.timeout('quiet').notes).toMatchObject([{ note: 'elected' }]);
  });

  test('[ZB10] what was said in another round does not count', () => {
    const bench = secondRoundBench(3);
    for (const round of [1, 3]) {
      bench.ignores(0, wouldFollow(round));
      bench.ignores(4, invitation(round));
    }
    bench.receive(0, wouldFollow(2));
    bench.receive(1, vote(3, 1));
    expect(bench.receive(1, wouldFollow(3)).sent).toEqual([]);
    electedBench().ignores(0, wouldFollow(1));
    discoveryBench().ignores(1, invitation(1));
  });

  test('[ZB10] it follows the best candidate that invites it, without hearing other votes', () => {
    const bench = secondRoundBench(0);
    expect(bench.receive(2, invitation(2))).toMatchObject({
      sent: [vote(2, 2)],
      armed: ['retry', 'election', 'quiet'],
    });
    expect(bench.receive(4, invitation(2)).armed).toContain('quiet');
    bench.ignores(4, invitation(2));
    bench.ignores(3, invitation(2));
    bench.ignores(1, wouldFollow(2));
    expect(bench.receive(3, vote(2, 3)).sent).toEqual([{ ...wouldFollow(2), to: [3] }]);
    expect(bench.timeout('quiet').sent).toEqual([{ ...followerInfo(0), to: [4] }]);
  });

  test('[ZB10] an invitation speaks only for its sender, and only in its round', () => {
    const bench = secondRoundBench(2);
    bench.ignores(1, invitation(2));
    bench.receive(4, invitation(2));
    bench.receive(1, vote(3, 1));
    expect(bench.timeout('quiet').order).toEqual([]);
  });
});
