/** Phases 1 to 3 of Zab, one replica at a time. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { logKey } from '#protocols/shared/log/durable.ts';
import { anySize } from '../fixtures/answer-sizes.ts';
import { put, r, request } from '../fixtures/ids.ts';
import { catchUpPart, snapshotPart } from '../fixtures/log-test-bench.ts';
import {
  ack,
  ackEpoch,
  ackNewLeader,
  commit,
  discoveryBench,
  followerBench,
  followerInfo,
  getHistory,
  history,
  leaderBench,
  lookingBench,
  newEpoch,
  newLeader,
  ping,
  promisedBench,
  propose,
  electedBench,
  startBench,
  synchronisingBench,
  upToDate,
} from './test-bench.ts';

const looks = (reason: string) => [{ note: 'looking', reason }];
const longRequests = (count: number) =>
  Array.from({ length: count }, (_, i) =>
    request(i + 1, put('x', 'x'.repeat(limits.valueCharactersMax))),
  );

describe('discovery at the leader', () => {
  test('[ZB1] with the epochs of a majority, it writes the next one down, and then proposes it', () => {
    const bench = electedBench(5);
    bench.receive(0, followerInfo(6));
    expect(bench.receive(0, followerInfo(6)).order).toEqual([]);
    const result = bench.receive(3, followerInfo(0));
    expect(result.order).toEqual(['persist', 'NewEpoch', 'AckEpoch']);
    expect(result.sent).toEqual([
      { ...newEpoch(7), to: [0, 3] },
      { ...ackEpoch(7, history(1, 2)), to: [2] },
    ]);
    expect(result.notes).toEqual([{ note: 'epochProposed', epoch: 7 }]);
    expect(bench.written).toMatchObject({ acceptedEpoch: 7, promisedTo: r(2), currentEpoch: 1 });
    expect(bench.receive(4, followerInfo(7)).sent).toEqual([{ ...newEpoch(7), to: [4] }]);
  });

  test('[ZB1] its own epoch counts, and epochs end at the highest number', () => {
    expect(electedBench().receive(0, followerInfo(0)).sent[0]).toMatchObject(newEpoch(2));
    const highest = limits.integerMax;
    expect(electedBench().receive(0, followerInfo(highest)).sent[0]).toMatchObject(
      newEpoch(highest),
    );
  });

  test('[ZB1] it accepts a higher epoch that it hears of later, and gives up', () => {
    const bench = leaderBench();
    expect(bench.receive(1, followerInfo(3)).notes).toEqual(looks('higher-epoch'));
    expect(bench.written).toMatchObject({ acceptedEpoch: 3, promisedTo: null });
    expect(bench.state).toMatchObject({ leaderId: null, phase: 'election' });
    expect(Object.keys(bench.timers).sort()).toEqual(['loans', 'retry']);
  });

  test('[ZB3] [K4] it needs the promises of a majority, and then sends its history to all that answered', () => {
    const bench = electedBench();
    bench.ignores(0, ackEpoch(1));
    bench.receive(0, followerInfo(1));
    bench.ignores(0, ackEpoch(1));
    bench.ignores(0, ackEpoch(3));
    bench.ignores(0, getHistory(2, 0));
    bench.ignores(0, ackNewLeader(2, 2));
    bench.receive(1, ackEpoch(2, history(1, 1), false));
    expect(bench.receive(0, ackEpoch(2, history(1, 2))).order).toEqual([]);
    expect(bench.summary).toMatchObject({ role: 'candidate', votes: [r(0)], votedFor: r(2) });
    const result = bench.loopback();
    expect(result.order).toEqual(['persist', 'AckNewLeader', 'NewLeader', 'NewLeader']);
    expect(result.sent).toEqual([
      { ...ackNewLeader(2, 2), to: [2] },
      { ...newLeader(2, 1, catchUpPart(1, [1])), to: [1] },
      { ...newLeader(2, 1, catchUpPart(2, [])), to: [0] },
    ]);
    expect(result.notes).toEqual([{ note: 'discovered', epoch: 2 }]);
    expect(result.armed).toContain('quorum');
    expect(bench.disk.get('currentEpoch')).toBe(2);
  });

  test('[ZB3] a better history makes it give up only before a majority has promised', () => {
    const bench = electedBench();
    bench.receive(0, followerInfo(1));
    expect(bench.receive(0, ackEpoch(2, history(1, 3))).notes).toEqual(looks('better-history'));
    expect(synchronisingBench().receive(1, ackEpoch(2, history(1, 3))).sent).toMatchObject([
      newLeader(2, 1, catchUpPart(2, [])),
    ]);
  });

  test('[ZB8] it gives up if discovery or synchronisation takes too long', () => {
    expect(electedBench().timers).toEqual({ quorum: [600, 600] });
    for (const bench of [electedBench(), synchronisingBench()]) {
      expect(bench.step({ type: 'timeout', timer: 'heartbeat' }).order).toEqual([]);
      expect(bench.timeout('quorum').notes).toEqual(looks('no-majority'));
    }
  });
});

describe('synchronisation and broadcast at the leader', () => {
  test('[ZB5] [ZB9] it commits its history and serves once a majority holds it', () => {
    const bench = synchronisingBench();
    expect(bench.state).toMatchObject({ commitIndex: 0, leaderId: null, phase: 'synchronisation' });
    const result = bench.receive(0, ackNewLeader(2, 2));
    expect(result.sent).toEqual([{ ...upToDate(2, 2), to: [0] }]);
    expect(result.notes).toEqual([{ note: 'established', epoch: 2, last: 2 }]);
    expect(bench.state).toMatchObject({ lastApplied: 2, leaderId: r(2), phase: 'broadcast' });
    expect(bench.receive(1, ackNewLeader(2, 2)).sent).toEqual([{ ...upToDate(2, 2), to: [1] }]);
  });

  test('[ZB5] its own acknowledgement may come last, and gets no answer', () => {
    const bench = electedBench();
    bench.receive(0, followerInfo(1));
    bench.loopback();
    bench.receive(0, ackEpoch(2));
    bench.receive(0, ackNewLeader(2, 2));
    expect(bench.receive(1, ackNewLeader(2, 2)).notes).toMatchObject([{ note: 'established' }]);
    expect(bench.loopback().sent).toEqual([]);
  });

  test('[ZB7] [K4] it proposes before its write, and commits what a majority has written', () => {
    const bench = leaderBench();
    const result = bench.request(request(203), request(204));
    expect(result.order).toEqual(['Propose', 'persist', 'Ack']);
    expect(result.sent).toEqual([
      { ...propose(2, 2, 2), to: [0, 1] },
      { ...ack(2, 4), to: [2] },
    ]);
    expect([3, 4, 5].map((index) => bench.disk.has(logKey(index)))).toEqual([true, true, false]);
    expect(bench.receive(0, ack(2, 3)).sent).toEqual([]);
    bench.receive(0, ack(2, 2));
    expect(bench.summary.match).toEqual({ [r(0)]: 3 });
    expect(bench.loopback()).toMatchObject({
      sent: [{ ...commit(2, 3), to: [0, 1] }],
      replies: [{ seq: 203 }],
    });
  });

  test('it cuts a long list of transactions into several proposals', () => {
    const most = limits.entriesPerAppendMax;
    const requests = Array.from({ length: most + 2 }, (_, i) => request(i + 1_000));
    expect(leaderBench().request(...requests).sent).toMatchObject([
      { after: 2, entries: { length: most } },
      { after: most + 2, entries: { length: 2 } },
      ack(2, most + 4),
    ]);
  });

  test.each([
    ['of an older epoch', ack(1, 2)],
    ['of a newer epoch', ackNewLeader(3, 2)],
    ['of a transaction that it has not proposed', ack(2, 3)],
    ['of a ping that it has not sent', ack(2, 2, 1)],
  ])('[ZB7] it ignores an acknowledgement %s', (_, message) => {
    leaderBench().ignores(1, message);
    synchronisingBench().ignores(1, message);
  });

  test('it numbers its pings, and answers a read once a majority has answered a later one', () => {
    const bench = leaderBench();
    expect(bench.timeout('heartbeat').sent).toEqual([{ ...ping(2, 2, 2, 1), to: [0, 1] }]);
    expect(bench.timers['heartbeat']).toEqual([50, 50]);
    expect(bench.query().sent).toMatchObject([ping(2, 2, 2, 2)]);
    expect(bench.receive(0, ack(2, 2, 1)).replies).toEqual([]);
    expect(bench.receive(1, ack(2, 2, 2)).replies).toMatchObject([{ type: 'read' }]);
    bench.receive(1, ack(2, 2, 0));
    expect(bench.query(2).sent).toMatchObject([ping(2, 2, 2, 3)]);
  });

  test.each([ack(2, 2), getHistory(2, 0)])(
    '[ZB8] it stays while a follower sends $type',
    (message) => {
      const bench = leaderBench();
      bench.timeout('quorum');
      bench.receive(1, message);
      expect(bench.timeout('quorum').notes).toEqual([]);
      expect(bench.timeout('quorum').notes).toEqual(looks('no-majority'));
    },
  );

  test('it gives its history in its own epoch only, and nobody else does', () => {
    expect(leaderBench().receive(1, getHistory(2, 0)).sent).toEqual([
      { ...newLeader(2, 0, catchUpPart(0, [1, 1], { commit: 2 })), to: [1] },
    ]);
    leaderBench().ignores(1, getHistory(1, 0));
    leaderBench().ignores(1, getHistory(3, 0));
    for (const message of [getHistory(3, 0), followerInfo(0), ackEpoch(3), ack(3, 0)])
      followerBench().ignores(1, message);
  });

  test('[K11] repeated questions of either kind draw two full answers in a period', () => {
    const bench = leaderBench();
    bench.request(...longRequests(10));
    // The leader orders the second half once the first has committed.
    bench.loopback();
    bench.receive(0, ack(2, 7));
    const questions = [
      ...[0, 1, 0].map((index) => getHistory(2, index, anySize)),
      ackEpoch(2),
      ackEpoch(2, history(1, 2)),
    ];
    const answers = () => questions.flatMap((question) => bench.receive(1, question).sent).length;
    // The rest of the quota has room for the small answer to one AckEpoch.
    expect(answers()).toBe(3 + 1);
    bench.timeout('loans');
    expect(answers()).toBe(2 + 1);
    expect(bench.step({ type: 'wake', elapsedTicks: 1 }).armed).toContain('loans');
  });
});

describe('a follower', () => {
  test('repeats its question until broadcast begins, and gives up on a silent leader', () => {
    for (const bench of [discoveryBench([1]), promisedBench([1])]) {
      const asks = [{ ...followerInfo(bench.state.currentTerm), to: [2] }];
      expect(bench.timeout('retry')).toMatchObject({ sent: asks, armed: ['retry'] });
      expect(bench.timeout('election').notes).toEqual(looks('no-leader'));
    }
    expect(followerBench().timeout('retry')).toMatchObject({ sent: [], armed: [], notes: [] });
  });

  test.each([
    newEpoch(4),
    newLeader(3, 0, catchUpPart(0, [3])),
    propose(3, 0),
    ping(3, 0),
    commit(3, 1),
  ])('takes $type only from its leader', (message) => {
    followerBench([1]).ignores(1, message);
    if (message.type !== 'Ping') lookingBench(0).ignores(2, message);
  });

  test('[ZB2] writes its promise before it gives it, and repeats it', () => {
    const bench = discoveryBench([1]);
    const result = bench.receive(2, newEpoch(3));
    expect(result).toMatchObject({
      order: ['persist', 'AckEpoch'],
      notes: [{ note: 'promised', epoch: 3, leader: r(2) }],
    });
    expect(result.sent).toEqual([{ ...ackEpoch(3, history(1, 1)), to: [2] }]);
    expect(bench.receive(2, newEpoch(3))).toMatchObject({
      order: ['AckEpoch'],
      sent: result.sent,
      armed: ['election', 'retry'],
    });
    bench.ignores(2, newEpoch(2));
  });

  test('[ZB2] gives no promise to another leader of the same epoch, also after a restart', () => {
    const bench = startBench({ self: 0, disk: promisedBench().written });
    bench.receive(1, ping(3, 0));
    expect(bench.receive(1, newEpoch(3)).sent).toMatchObject([ackEpoch(3, history(), false)]);
  });

  test('[ZB2] a newer epoch of its leader ends broadcast', () => {
    const bench = followerBench();
    bench.receive(2, propose(3, 1));
    bench.receive(2, newEpoch(4));
    expect(bench.state).toMatchObject({
      phase: 'discovery',
      leaderId: null,
      role: { transfer: null },
    });
    bench.ignores(2, propose(3, 0));
    expect(followerBench().receive(2, ping(4, 0)).sent).toMatchObject([followerInfo(3)]);
    promisedBench().ignores(2, ping(4, 0));
  });

  test('[ZB4] writes history and label at once, and then acknowledges', () => {
    const bench = promisedBench([1, 1, 1]);
    const result = bench.receive(2, newLeader(3, 1, catchUpPart(1, [2])));
    expect(result).toMatchObject({
      order: ['persist', 'AckNewLeader'],
      armed: ['election', 'retry'],
    });
    expect(result.sent).toEqual([{ ...ackNewLeader(3, 2), to: [2] }]);
    expect(result.notes.at(-1)).toEqual({ note: 'synchronised', epoch: 3, last: 2 });
    expect(bench.state).toMatchObject({
      phase: 'synchronisation',
      leaderId: null,
      role: { transfer: null },
    });
    const restarted = startBench({ self: 0, disk: bench.written });
    expect([restarted.terms, restarted.state.currentEpoch]).toEqual([[1, 2], 3]);
  });

  test('[K24] goes on with its copy if a part of its leader comes after it has begun an election', () => {
    const bench = promisedBench([]);
    bench.receive(2, newLeader(3, 0, catchUpPart(0, [1], { last: 2 })));
    bench.timeout('election');
    const rest = catchUpPart(1, [2]);
    bench.receive(2, newLeader(2, 1, rest));
    bench.receive(1, newLeader(3, 1, rest));
    expect(bench.state.role.name).toBe('looking');
    bench.receive(2, newLeader(3, 1, rest));
    expect([bench.terms, bench.state.currentEpoch]).toEqual([[1, 2], 3]);
  });

  test('[ZB4] asks for all after its commit index if it does not share the zxid before the part', () => {
    const bench = promisedBench([1, 1]);
    const first = newLeader(3, 2, catchUpPart(2, [2]));
    expect(bench.receive(2, first).sent).toEqual([{ ...getHistory(3, 0), to: [2] }]);
    expect(bench.receive(2, first).sent).toEqual([]);
    expect(bench.timeout('retry').sent).toMatchObject([getHistory(3, 0, 2_000)]);
    expect(
      bench.receive(2, newLeader(3, 0, catchUpPart(0, [1, 2], { last: 3 }))).sent,
    ).toMatchObject([getHistory(3, 2, 40_000)]);
    expect([bench.terms, bench.state.currentEpoch]).toEqual([[1, 1], 1]);
    bench.receive(2, first);
    expect([bench.terms, bench.state.currentEpoch]).toEqual([[1, 2, 2], 3]);
  });

  test('[ZB4] takes no history of another epoch, and no damaged snapshot', () => {
    const bench = promisedBench([1]);
    bench.ignores(2, newLeader(2, 0, catchUpPart(0, [])));
    bench.ignores(2, newLeader(4, 0, catchUpPart(0, [])));
    expect(bench.receive(2, newLeader(3, 0, snapshotPart(5, 2, 'no snapshot'))).order).toEqual([]);
    expect(bench.receive(2, newLeader(3, 0, snapshotPart(5, 2))).sent).toMatchObject([
      ackNewLeader(3, 5),
    ]);
  });

  test('[ZB4] a late NewLeader does not shorten what it has acknowledged', () => {
    const bench = followerBench([1, 3]);
    expect(bench.receive(2, newLeader(3, 0, catchUpPart(0, [1])))).toMatchObject({
      sent: [ackNewLeader(3, 2)],
      notes: [],
    });
    expect(bench.state.phase).toBe('broadcast');
  });

  test.each([propose(3, 1), ping(3, 1), commit(3, 1), upToDate(3, 1)])(
    '[ZB4] takes no $type before the history',
    (message) => {
      promisedBench([1]).ignores(2, message);
      followerBench([1]).ignores(2, { ...message, epoch: 2 });
    },
  );

  test('[ZB6] [ZB7] writes the proposals that it lacks, and then acknowledges', () => {
    const bench = followerBench([3]);
    const result = bench.receive(2, propose(3, 0, 3));
    expect(result).toMatchObject({
      order: ['persist', 'Ack'],
      sent: [{ ...ack(3, 3), to: [2] }],
      armed: ['election'],
    });
    expect(startBench({ self: 0, disk: bench.written }).state.log.entries).toEqual(
      propose(3, 0, 3).entries,
    );
    expect(bench.receive(2, propose(3, 1)).order).toEqual([]);
    expect(bench.state).toMatchObject({ commitIndex: 0, leaderId: r(2) });
  });

  test.each([commit, upToDate])(
    '[ZB7] commits up to the end of its history, and never less than before',
    (tells) => {
      const bench = followerBench([3, 3]);
      expect(bench.receive(2, tells(3, 5)).order).toEqual([]);
      bench.receive(2, tells(3, 1));
      expect(bench.state).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    },
  );

  test('answers a ping with its round', () => {
    const bench = followerBench([3, 3]);
    expect(bench.receive(2, ping(3, 2, 1, 7)).sent).toEqual([{ ...ack(3, 2, 7), to: [2] }]);
    expect(bench.state.commitIndex).toBe(1);
  });

  test.each([propose(3, 2, 2), ping(3, 2)])(
    '[ZB6] asks once for a gap that a $type shows',
    (message) => {
      const bench = followerBench([3]);
      const asks = () => bench.receive(2, message).sent.filter(({ type }) => type === 'GetHistory');
      expect(asks()).toEqual([{ ...getHistory(3, 1), to: [2] }]);
      expect(asks()).toEqual([]);
      expect(bench.terms).toEqual([3]);
      expect(bench.receive(2, newLeader(3, 3, catchUpPart(1, [3]))).sent).toMatchObject([
        ackNewLeader(3, message.type === 'Ping' ? 2 : 4),
      ]);
    },
  );

  test.each([promisedBench, followerBench])(
    '[ZB6] needs to fetch only its gap, since it keeps the proposals that follow it',
    (make) => {
      const bench = make();
      bench.receive(2, newLeader(3, 0, catchUpPart(0, [3], { last: 2 })));
      bench.receive(2, propose(3, 2, 2));
      bench.receive(2, propose(2, 4));
      bench.receive(2, commit(3, 0));
      expect(bench.receive(2, newLeader(3, 3, catchUpPart(1, [3]))).sent).toMatchObject([
        ackNewLeader(3, 4),
      ]);
      expect(bench.state.log.entries).toEqual(propose(3, 0, 4).entries);
    },
  );

  test('[ZB6] keeps proposals that fill the gap before the answer does', () => {
    const bench = followerBench();
    bench.receive(2, ping(3, 1));
    bench.receive(2, propose(3, 0, 2));
    bench.receive(2, newLeader(3, 0, catchUpPart(0, [3])));
    expect(bench.terms).toEqual([3, 3]);
  });

  test('forwards the requests of its clients to its leader, and hands the answers back', () => {
    const bench = followerBench();
    const asked = request(1);
    expect(bench.request(asked).sent).toEqual([
      { type: 'ForwardRequests', requests: [asked], to: [2] },
    ]);
    const reply = {
      type: 'done',
      seq: 1,
      index: 1,
      result: { ok: true, value: null },
      leader: r(2),
    } as const;
    expect(
      bench.receive(2, { type: 'ForwardReplies', replies: [{ client: asked.client, reply }] })
        .replies,
    ).toEqual([reply]);
  });
});
