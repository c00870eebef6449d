/** Phases 1 to 3 of Zab, one replica at a time. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { logKey } from '#protocols/shared/log/durable.ts';
import { put, r, request } from '../fixtures/ids.ts';
import { part, snapshotPart } from '../fixtures/log-desk.ts';
import {
  ack,
  ackEpoch,
  ackNewLeader,
  commit,
  discovering,
  follower,
  followerInfo,
  getHistory,
  history,
  leader,
  looking,
  newEpoch,
  newLeader,
  ping,
  promised,
  propose,
  prospect,
  started,
  synchronising,
  upToDate,
} from './desk.ts';

const looks = (reason: string) => [{ note: 'looking', reason }];
const longRequests = (count: number) =>
  Array.from({ length: count }, (_, i) =>
    request(i + 1, put('x', 'x'.repeat(limits.valueCharactersMax))),
  );

describe('discovery at the leader', () => {
  test('[ZB1] with the epochs of a majority, it writes the next one down, and then proposes it', () => {
    const desk = prospect(5);
    desk.receive(0, followerInfo(6));
    expect(desk.receive(0, followerInfo(6)).order).toEqual([]);
    const did = desk.receive(3, followerInfo(0));
    expect(did.order).toEqual(['persist', 'NewEpoch', 'AckEpoch']);
    expect(did.sent).toEqual([
      { ...newEpoch(7), to: [0, 3] },
      { ...ackEpoch(7, history(1, 2)), to: [2] },
    ]);
    expect(did.notes).toEqual([{ note: 'epochProposed', epoch: 7 }]);
    expect(desk.written).toMatchObject({ acceptedEpoch: 7, promisedTo: r(2), currentEpoch: 1 });
    expect(desk.receive(4, followerInfo(7)).sent).toEqual([{ ...newEpoch(7), to: [4] }]);
  });

  test('[ZB1] its own epoch counts, and epochs end at the highest number', () => {
    expect(prospect().receive(0, followerInfo(0)).sent[0]).toMatchObject(newEpoch(2));
    const highest = limits.integerMax;
    expect(prospect().receive(0, followerInfo(highest)).sent[0]).toMatchObject(newEpoch(highest));
  });

  test('[ZB1] it accepts a higher epoch that it hears of later, and gives up', () => {
    const desk = leader();
    expect(desk.receive(1, followerInfo(3)).notes).toEqual(looks('higher-epoch'));
    expect(desk.written).toMatchObject({ acceptedEpoch: 3, promisedTo: null });
    expect(desk.state).toMatchObject({ leaderId: null, phase: 'election' });
    expect(Object.keys(desk.timers).sort()).toEqual(['loans', 'retry']);
  });

  test('[ZB3] [K4] it needs the promises of a majority, and then sends its history to all that answered', () => {
    const desk = prospect();
    desk.ignores(0, ackEpoch(1));
    desk.receive(0, followerInfo(1));
    desk.ignores(0, ackEpoch(1));
    desk.ignores(0, ackEpoch(3));
    desk.ignores(0, getHistory(2, 0));
    desk.ignores(0, ackNewLeader(2, 2));
    desk.receive(1, ackEpoch(2, history(1, 1), false));
    expect(desk.receive(0, ackEpoch(2, history(1, 2))).order).toEqual([]);
    expect(desk.summary).toMatchObject({ role: 'candidate', votes: [r(0)], votedFor: r(2) });
    const did = desk.loopback();
    expect(did.order).toEqual(['persist', 'AckNewLeader', 'NewLeader', 'NewLeader']);
    expect(did.sent).toEqual([
      { ...ackNewLeader(2, 2), to: [2] },
      { ...newLeader(2, 1, part(1, [1])), to: [1] },
      { ...newLeader(2, 1, part(2, [])), to: [0] },
    ]);
    expect(did.notes).toEqual([{ note: 'discovered', epoch: 2 }]);
    expect(did.armed).toContain('quorum');
    expect(desk.disk.get('currentEpoch')).toBe(2);
  });

  test('[ZB3] a better history makes it give up only before a majority has promised', () => {
    const desk = prospect();
    desk.receive(0, followerInfo(1));
    expect(desk.receive(0, ackEpoch(2, history(1, 3))).notes).toEqual(looks('better-history'));
    expect(synchronising().receive(1, ackEpoch(2, history(1, 3))).sent).toMatchObject([
      newLeader(2, 1, part(2, [])),
    ]);
  });

  test('[ZB8] it gives up if discovery or synchronisation takes too long', () => {
    expect(prospect().timers).toEqual({ quorum: [600, 600] });
    for (const desk of [prospect(), synchronising()]) {
      expect(desk.step({ type: 'timeout', timer: 'heartbeat' }).order).toEqual([]);
      expect(desk.timeout('quorum').notes).toEqual(looks('no-majority'));
    }
  });
});

describe('synchronisation and broadcast at the leader', () => {
  test('[ZB5] [ZB9] it commits its history and serves once a majority holds it', () => {
    const desk = synchronising();
    expect(desk.state).toMatchObject({ commitIndex: 0, leaderId: null, phase: 'synchronisation' });
    const did = desk.receive(0, ackNewLeader(2, 2));
    expect(did.sent).toEqual([{ ...upToDate(2, 2), to: [0] }]);
    expect(did.notes).toEqual([{ note: 'established', epoch: 2, last: 2 }]);
    expect(desk.state).toMatchObject({ lastApplied: 2, leaderId: r(2), phase: 'broadcast' });
    expect(desk.receive(1, ackNewLeader(2, 2)).sent).toEqual([{ ...upToDate(2, 2), to: [1] }]);
  });

  test('[ZB5] its own acknowledgement may come last, and gets no answer', () => {
    const desk = prospect();
    desk.receive(0, followerInfo(1));
    desk.loopback();
    desk.receive(0, ackEpoch(2));
    desk.receive(0, ackNewLeader(2, 2));
    expect(desk.receive(1, ackNewLeader(2, 2)).notes).toMatchObject([{ note: 'established' }]);
    expect(desk.loopback().sent).toEqual([]);
  });

  test('[ZB7] [K4] it proposes before its write, and commits what a majority has written', () => {
    const desk = leader();
    const did = desk.request(request(203), request(204));
    expect(did.order).toEqual(['Propose', 'persist', 'Ack']);
    expect(did.sent).toEqual([
      { ...propose(2, 2, 2), to: [0, 1] },
      { ...ack(2, 4), to: [2] },
    ]);
    expect([3, 4, 5].map((index) => desk.disk.has(logKey(index)))).toEqual([true, true, false]);
    expect(desk.receive(0, ack(2, 3)).sent).toEqual([]);
    desk.receive(0, ack(2, 2));
    expect(desk.summary.match).toEqual({ [r(0)]: 3 });
    expect(desk.loopback()).toMatchObject({
      sent: [{ ...commit(2, 3), to: [0, 1] }],
      replies: [{ seq: 203 }],
    });
  });

  test('it cuts a long list of transactions into several proposals', () => {
    expect(leader().request(...longRequests(12)).sent).toMatchObject([
      { after: 2, entries: { length: 10 } },
      { after: 12, entries: { length: 2 } },
      ack(2, 14),
    ]);
  });

  test.each([
    ['of an older epoch', ack(1, 2)],
    ['of a newer epoch', ackNewLeader(3, 2)],
    ['of a transaction that it has not proposed', ack(2, 3)],
    ['of a ping that it has not sent', ack(2, 2, 1)],
  ])('[ZB7] it ignores an acknowledgement %s', (_, message) => {
    leader().ignores(1, message);
    synchronising().ignores(1, message);
  });

  test('it numbers its pings, and answers a read once a majority has answered a later one', () => {
    const desk = leader();
    expect(desk.timeout('heartbeat').sent).toEqual([{ ...ping(2, 2, 2, 1), to: [0, 1] }]);
    expect(desk.timers['heartbeat']).toEqual([50, 50]);
    expect(desk.query().sent).toMatchObject([ping(2, 2, 2, 2)]);
    expect(desk.receive(0, ack(2, 2, 1)).replies).toEqual([]);
    expect(desk.receive(1, ack(2, 2, 2)).replies).toMatchObject([{ type: 'read' }]);
    desk.receive(1, ack(2, 2, 0));
    expect(desk.query(2).sent).toMatchObject([ping(2, 2, 2, 3)]);
  });

  test.each([ack(2, 2), getHistory(2, 0)])(
    '[ZB8] it stays while a follower sends $type',
    (message) => {
      const desk = leader();
      desk.timeout('quorum');
      desk.receive(1, message);
      expect(desk.timeout('quorum').notes).toEqual([]);
      expect(desk.timeout('quorum').notes).toEqual(looks('no-majority'));
    },
  );

  test('it gives its history in its own epoch only, and nobody else does', () => {
    expect(leader().receive(1, getHistory(2, 0)).sent).toEqual([
      { ...newLeader(2, 0, part(0, [1, 1], { commit: 2 })), to: [1] },
    ]);
    leader().ignores(1, getHistory(1, 0));
    leader().ignores(1, getHistory(3, 0));
    for (const message of [getHistory(3, 0), followerInfo(0), ackEpoch(3), ack(3, 0)])
      follower().ignores(1, message);
  });

  test('[K11] repeated questions of either kind draw two full answers in a period', () => {
    const desk = leader();
    desk.request(...longRequests(10));
    const questions = [getHistory(2, 0), ackEpoch(2), getHistory(2, 1), ackEpoch(2, history(1, 2))];
    const answers = () => questions.flatMap((question) => desk.receive(1, question).sent).length;
    expect(answers()).toBe(3);
    desk.timeout('loans');
    expect(answers()).toBe(2);
    expect(desk.step({ type: 'wake', elapsedTicks: 1 }).armed).toContain('loans');
  });
});

describe('a follower', () => {
  test('repeats its question until broadcast begins, and gives up on a silent leader', () => {
    for (const desk of [discovering([1]), promised([1])]) {
      const asks = [{ ...followerInfo(desk.state.currentTerm), to: [2] }];
      expect(desk.timeout('retry')).toMatchObject({ sent: asks, armed: ['retry'] });
      expect(desk.timeout('election').notes).toEqual(looks('no-leader'));
    }
    expect(follower().timeout('retry')).toMatchObject({ sent: [], armed: [], notes: [] });
  });

  test.each([newEpoch(4), newLeader(3, 0, part(0, [3])), propose(3, 0), ping(3, 0), commit(3, 1)])(
    'takes $type only from its leader',
    (message) => {
      follower([1]).ignores(1, message);
      if (message.type !== 'Ping') looking(0).ignores(2, message);
    },
  );

  test('[ZB2] writes its promise before it gives it, and repeats it', () => {
    const desk = discovering([1]);
    const did = desk.receive(2, newEpoch(3));
    expect(did).toMatchObject({
      order: ['persist', 'AckEpoch'],
      notes: [{ note: 'promised', epoch: 3, leader: r(2) }],
    });
    expect(did.sent).toEqual([{ ...ackEpoch(3, history(1, 1)), to: [2] }]);
    expect(desk.receive(2, newEpoch(3))).toMatchObject({
      order: ['AckEpoch'],
      sent: did.sent,
      armed: ['election', 'retry'],
    });
    desk.ignores(2, newEpoch(2));
  });

  test('[ZB2] gives no promise to another leader of the same epoch, also after a restart', () => {
    const desk = started({ self: 0, disk: promised().written });
    desk.receive(1, ping(3, 0));
    expect(desk.receive(1, newEpoch(3)).sent).toMatchObject([ackEpoch(3, history(), false)]);
  });

  test('[ZB2] a newer epoch of its leader ends broadcast', () => {
    const desk = follower();
    desk.receive(2, propose(3, 1));
    desk.receive(2, newEpoch(4));
    expect(desk.state).toMatchObject({ phase: 'discovery', leaderId: null, role: { copy: null } });
    desk.ignores(2, propose(3, 0));
    expect(follower().receive(2, ping(4, 0)).sent).toMatchObject([followerInfo(3)]);
    promised().ignores(2, ping(4, 0));
  });

  test('[ZB4] writes history and label at once, and then acknowledges', () => {
    const desk = promised([1, 1, 1]);
    const did = desk.receive(2, newLeader(3, 1, part(1, [2])));
    expect(did).toMatchObject({ order: ['persist', 'AckNewLeader'], armed: ['election', 'retry'] });
    expect(did.sent).toEqual([{ ...ackNewLeader(3, 2), to: [2] }]);
    expect(did.notes.at(-1)).toEqual({ note: 'synchronised', epoch: 3, last: 2 });
    expect(desk.state).toMatchObject({
      phase: 'synchronisation',
      leaderId: null,
      role: { copy: null },
    });
    const restarted = started({ self: 0, disk: desk.written });
    expect([restarted.terms, restarted.state.currentEpoch]).toEqual([[1, 2], 3]);
  });

  test('[ZB4] asks for all after its commit index if it does not share the zxid before the part', () => {
    const desk = promised([1, 1]);
    const first = newLeader(3, 2, part(2, [2]));
    expect(desk.receive(2, first).sent).toEqual([{ ...getHistory(3, 0), to: [2] }]);
    expect(desk.receive(2, first).sent).toEqual([]);
    expect(desk.timeout('retry').sent).toMatchObject([getHistory(3, 0)]);
    expect(desk.receive(2, newLeader(3, 0, part(0, [1, 2], { last: 3 }))).sent).toMatchObject([
      getHistory(3, 2),
    ]);
    expect([desk.terms, desk.state.currentEpoch]).toEqual([[1, 1], 1]);
    desk.receive(2, first);
    expect([desk.terms, desk.state.currentEpoch]).toEqual([[1, 2, 2], 3]);
  });

  test('[ZB4] takes no history of another epoch, and no damaged snapshot', () => {
    const desk = promised([1]);
    desk.ignores(2, newLeader(2, 0, part(0, [])));
    desk.ignores(2, newLeader(4, 0, part(0, [])));
    expect(desk.receive(2, newLeader(3, 0, snapshotPart(5, 2, 'no snapshot'))).order).toEqual([]);
    expect(desk.receive(2, newLeader(3, 0, snapshotPart(5, 2))).sent).toMatchObject([
      ackNewLeader(3, 5),
    ]);
  });

  test('[ZB4] a late NewLeader does not shorten what it has acknowledged', () => {
    const desk = follower([1, 3]);
    expect(desk.receive(2, newLeader(3, 0, part(0, [1])))).toMatchObject({
      sent: [ackNewLeader(3, 2)],
      notes: [],
    });
    expect(desk.state.phase).toBe('broadcast');
  });

  test.each([propose(3, 1), ping(3, 1), commit(3, 1), upToDate(3, 1)])(
    '[ZB4] takes no $type before the history',
    (message) => {
      promised([1]).ignores(2, message);
      follower([1]).ignores(2, { ...message, epoch: 2 });
    },
  );

  test('[ZB6] [ZB7] writes the proposals that it lacks, and then acknowledges', () => {
    const desk = follower([3]);
    const did = desk.receive(2, propose(3, 0, 3));
    expect(did).toMatchObject({
      order: ['persist', 'Ack'],
      sent: [{ ...ack(3, 3), to: [2] }],
      armed: ['election'],
    });
    expect(started({ self: 0, disk: desk.written }).state.log.entries).toEqual(
      propose(3, 0, 3).entries,
    );
    expect(desk.receive(2, propose(3, 1)).order).toEqual([]);
    expect(desk.state).toMatchObject({ commitIndex: 0, leaderId: r(2) });
  });

  test.each([commit, upToDate])(
    '[ZB7] commits up to the end of its history, and never less than before',
    (tells) => {
      const desk = follower([3, 3]);
      expect(desk.receive(2, tells(3, 5)).order).toEqual([]);
      desk.receive(2, tells(3, 1));
      expect(desk.state).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    },
  );

  test('answers a ping with its round', () => {
    const desk = follower([3, 3]);
    expect(desk.receive(2, ping(3, 2, 1, 7)).sent).toEqual([{ ...ack(3, 2, 7), to: [2] }]);
    expect(desk.state.commitIndex).toBe(1);
  });

  test.each([propose(3, 2, 2), ping(3, 2)])(
    '[ZB6] asks once for a gap that a $type shows',
    (message) => {
      const desk = follower([3]);
      const asks = () => desk.receive(2, message).sent.filter(({ type }) => type === 'GetHistory');
      expect(asks()).toEqual([{ ...getHistory(3, 1), to: [2] }]);
      expect(asks()).toEqual([]);
      expect(desk.terms).toEqual([3]);
      expect(desk.receive(2, newLeader(3, 3, part(1, [3]))).sent).toMatchObject([
        ackNewLeader(3, message.type === 'Ping' ? 2 : 4),
      ]);
    },
  );

  test.each([promised, follower])(
    '[ZB6] needs to fetch only its gap, since it keeps the proposals that follow it',
    (make) => {
      const desk = make();
      desk.receive(2, newLeader(3, 0, part(0, [3], { last: 2 })));
      desk.receive(2, propose(3, 2, 2));
      desk.receive(2, propose(2, 4));
      desk.receive(2, commit(3, 0));
      expect(desk.receive(2, newLeader(3, 3, part(1, [3]))).sent).toMatchObject([
        ackNewLeader(3, 4),
      ]);
      expect(desk.state.log.entries).toEqual(propose(3, 0, 4).entries);
    },
  );

  test('[ZB6] keeps proposals that fill the gap before the answer does', () => {
    const desk = follower();
    desk.receive(2, ping(3, 1));
    desk.receive(2, propose(3, 0, 2));
    desk.receive(2, newLeader(3, 0, part(0, [3])));
    expect(desk.terms).toEqual([3, 3]);
  });

  test('forwards the requests of its clients to its leader, and hands the answers back', () => {
    const desk = follower();
    const asked = request(1);
    expect(desk.request(asked).sent).toEqual([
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
      desk.receive(2, { type: 'ForwardReplies', replies: [{ client: asked.client, reply }] })
        .replies,
    ).toEqual([reply]);
  });
});
