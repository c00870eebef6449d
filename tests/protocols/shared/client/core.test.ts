/** The pure client: batches, retries, hints, and missing answers. */
import { describe, expect, test } from 'vitest';
import {
  Client,
  type ClientOptions,
  grantRetriesMax,
  periodsPerRetry,
} from '#protocols/shared/client/core.ts';
import {
  isQuery,
  type ClientEffect,
  type ClientReply,
  type Result,
} from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { c, put, r, roster } from '../../fixtures/ids.ts';
import { clientOptionsFor } from './client-options.ts';

const { retryTicks } = clientOptionsFor(3);
const ok = (value: string): Result => ({ ok: true, value });

function client(repliesNeeded = 1, n = 3, other: Partial<ClientOptions> = {}): Client {
  const quorum = 2 * repliesNeeded - 1;
  return new Client({ ...clientOptionsFor(n), repliesNeeded, quorum, ...other });
}
function done(seq: number, result = ok('1'), index = 10 + seq): ClientReply {
  return { type: 'done', seq, index, result, leader: null };
}
function refused(seq: number, leader: ReplicaId | null = null): ClientReply {
  return { type: 'refused', seq, reason: 'no-leader', leader };
}
/** `to: seqs` of each send. */
function sends(effects: readonly ClientEffect[]): [ReplicaId, number[]][] {
  return effects.flatMap((effect): [ReplicaId, number[]][] => {
    return effect.type === 'send' ? [[effect.to, requestsOf([effect]).map(({ seq }) => seq)]] : [];
  });
}
function settled(effects: readonly ClientEffect[]): number[] {
  return effects.flatMap((effect) => (effect.type === 'settled' ? [effect.seq] : []));
}
function requestsOf(effects: readonly ClientEffect[]) {
  return effects
    .flatMap((effect) => (effect.type === 'send' ? effect.requests : []))
    .flatMap((message) => (isQuery(message) ? [] : [message]));
}

/** The effects of `count` timer periods. */
function timers(it: Client, count: number): ClientEffect[] {
  return Array.from({ length: count }, () => it.onTimer()).flat();
}

describe('submitting', () => {
  test('the commands of one turn travel in one send, numbered from 1, to the client’s own replica', () => {
    const it = client();
    expect(it.nextSeq).toBe(1);
    const effects = it.submit([put('x', '1'), put('x', '2')]);
    expect(sends(effects)).toEqual([[r(0), [1, 2]]]);
    expect(effects.at(-1)).toEqual({ type: 'setTimer', ticks: retryTicks / periodsPerRetry });
    // The timer is already running.
    expect(it.submit([put('x', '3')]).map(({ type }) => type)).toEqual(['send']);
  });

  test('answers may come in any order; ackedBelow follows the lowest unanswered request', () => {
    const it = client();
    it.submit([put('x', '1'), put('x', '2'), put('x', '3')]);
    expect(settled(it.onReply(r(0), [done(3), done(1)]))).toEqual([3, 1]);
    expect(requestsOf(it.submit([put('x', '4')]))).toMatchObject([{ seq: 4, ackedBelow: 2 }]);
    it.onReply(r(0), [done(2)]);
    expect(requestsOf(it.submit([put('x', '5')]))).toMatchObject([{ seq: 5, ackedBelow: 4 }]);
  });

  test('a second answer to the same request changes nothing', () => {
    const it = client();
    it.submit([put('x', '1')]);
    it.onReply(r(0), [done(1)]);
    expect(it.onReply(r(0), [done(1)])).toEqual([]);
  });

  test('no more requests are in flight than the service keeps results for', () => {
    const it = client();
    const many = Array.from({ length: limits.resultsPerClientMax + 5 }, () => put('x', '1'));
    expect(requestsOf(it.submit(many))).toHaveLength(limits.resultsPerClientMax);
    expect(requestsOf(it.onReply(r(0), [done(2)]))).toEqual([]);
    const next = requestsOf(it.onReply(r(0), [done(1)]));
    expect(next.map(({ seq }) => seq)).toEqual([1_025, 1_026]);
    expect(it.unansweredCommands()).toHaveLength(limits.resultsPerClientMax + 3);
  });
});

describe('retrying', () => {
  test('unanswered requests go unchanged to the next replica after 1 to 1.5 times the retry time', () => {
    const it = client();
    const [first] = requestsOf(it.submit([put('x', '1'), put('x', '2')]));
    it.onReply(r(0), [done(2)]);
    expect(sends(timers(it, periodsPerRetry - 1))).toEqual([]);
    const again = it.onTimer();
    expect(sends(again)).toEqual([[r(1), [1]]]);
    expect(requestsOf(again)[0]).toEqual(first);
  });

  test('the timer stops when everything is answered', () => {
    const it = client();
    it.submit([put('x', '1')]);
    it.onReply(r(0), [done(1)]);
    expect(it.onTimer()).toEqual([]);
  });

  test('a command without an answer stays unknown, and is retried', () => {
    const it = client();
    it.submit([put('x', '1')]);
    for (let i = 0; i < 100; i++) it.onTimer();
    expect(it.unansweredCommands()).toEqual([{ seq: 1, command: put('x', '1') }]);
  });

  test('after a refusal that names the leader, the requests go there at once, together, and only once', () => {
    const it = client();
    it.submit([put('x', '1'), put('x', '2')]);
    const effects = it.onReply(r(0), [refused(1, r(2)), refused(2, r(2))]);
    expect(sends(effects)).toEqual([[r(2), [1, 2]]]);
    // The hint was stale: two replicas that each name the other must not cause a loop.
    expect(sends(it.onReply(r(2), [refused(1, r(0)), refused(2, r(0))]))).toEqual([]);
    expect(sends(it.onTimer())).toMatchObject([[r(0), [1, 2]]]);
  });

  test('a refusal without a hint waits for the timer', () => {
    const it = client();
    it.submit([put('x', '1')]);
    expect(sends(it.onReply(r(0), [refused(1)]))).toEqual([]);
    expect(sends(it.onTimer())).toMatchObject([[expect.anything(), [1]]]);
  });

  test('a late refusal by a replica asked earlier is ignored', () => {
    const it = client();
    it.submit([put('x', '1')]);
    timers(it, periodsPerRetry);
    expect(it.onReply(r(0), [refused(1, r(2))])).toEqual([]);
  });

  test('hints to unknown replicas and replies from strangers are ignored', () => {
    const it = client();
    it.submit([put('x', '1')]);
    expect(sends(it.onReply(r(0), [refused(1, r(77))]))).toEqual([]);
    expect(it.onReply(r(77), [done(1)])).toEqual([]);
    expect(it.unansweredCommands()).toHaveLength(1);
  });

  test('if its own replica crashes, the client switches at once, and returns when the replica does', () => {
    const it = client();
    it.submit([put('x', '1')]);
    expect(sends(it.onUnavailable(r(0)))).toEqual([[r(1), [1]]]);
    expect(sends(it.onUnavailable(r(1)))).toEqual([[r(2), [1]]]);
    expect(sends(it.submit([put('x', '2')]))).toEqual([[r(2), [2]]]);
    it.onAvailable(r(0));
    expect(sends(it.submit([put('x', '3')]))).toEqual([[r(0), [3]]]);
  });
});

describe('silence', () => {
  const watcher = (n = 3, other: Partial<ClientOptions> = {}) =>
    client(1, n, { ownReplica: null, ...other });
  const learns = (it: Client, leader: ReplicaId) => it.onReply(r(0), [refused(99, leader)]);
  const write = (it: Client) => sends(it.submit([put('x', '1')]));

  test('a watcher tries one further replica every two periods, and writes there from then on', () => {
    const it = watcher();
    expect(write(it)).toEqual([[r(0), [1]]]);
    expect(sends(it.onTimer())).toEqual([]);
    expect(sends(it.onTimer())).toEqual([[r(1), [1]]]);
    expect(it.target).toBe(r(1));
    expect(sends(it.onTimer())).toEqual([]);
    expect(sends(it.onTimer())).toEqual([[r(2), [1]]]);
    expect(sends(timers(it, 2))).toEqual([[r(0), [1]]]);
  });

  test('with slow messages it waits for four flights more', () => {
    const it = watcher(3, { retryTicks: 8_000, flightTicks: 600 });
    write(it);
    expect(sends(timers(it, 3))).toEqual([]);
    expect(sends(it.onTimer())).toHaveLength(1);
  });

  test('an answer to any request ends the silence; a refusal does not', () => {
    const it = watcher();
    it.submit([put('x', '1'), put('x', '2')]);
    it.onTimer();
    it.onReply(r(0), [done(2)]);
    expect(sends(it.onTimer())).toEqual([]);
    it.onReply(r(0), [refused(99)]);
    expect(sends(it.onTimer())).toEqual([[r(1), [1]]]);
  });

  test('idle time is no silence', () => {
    const it = watcher();
    write(it);
    it.onReply(r(0), [done(1)]);
    it.onTimer();
    write(it);
    expect(sends(it.onTimer())).toEqual([]);
  });

  test('only the oldest requests are spread', () => {
    const it = watcher();
    it.submit(new Array(limits.hedgedRequestsMax + 1).fill(put('x', '1')));
    const spread = requestsOf(timers(it, 2));
    expect([spread.length, spread[0]?.seq]).toEqual([limits.hedgedRequestsMax, 1]);
  });

  test('a request that was just repeated is not spread in the same period', () => {
    const it = watcher();
    write(it);
    it.onTimer();
    it.onReply(r(0), [refused(1)]);
    expect(sends(it.onTimer())).toEqual([[r(1), [1]]]);
  });

  test.each([
    ['a follower', r(2), []],
    ['the leader', r(0), [[r(1), [1]]]],
  ])('the tab’s own replica is %s', (_role, leader, spread) => {
    const it = client();
    learns(it, leader);
    expect(write(it)).toEqual([[r(0), [1]]]);
    expect(sends(timers(it, 2))).toEqual(spread);
  });

  test.each<[string, (it: Client) => unknown, ReplicaId]>([
    ['a result', (it) => it.onReply(r(0), [done(1)]), r(0)],
    ['its restart', (it) => it.onAvailable(r(0)), r(0)],
    ['a refusal', (it) => it.onReply(r(0), [refused(1)]), r(1)],
  ])('a silent replica is asked first again, or not, after %s', (_what, event, target) => {
    const it = watcher();
    write(it);
    timers(it, 2);
    event(it);
    expect(it.target).toBe(target);
  });

  test('a watcher avoids the leader, unless there is no other replica', () => {
    const targets = [3, 1].map((n) => {
      const it = watcher(n);
      learns(it, r(0));
      return it.target;
    });
    expect(targets).toEqual([r(1), r(0)]);
  });

  test('a leader that was silent is not tried next, even if others name it', () => {
    const it = watcher(4);
    write(it);
    timers(it, 2);
    learns(it, r(0));
    expect(sends(timers(it, 2))).toEqual([[r(2), [1]]]);
  });

  test('[P3] if backups must know the request, it goes to all, once before the retry time', () => {
    const it = client(2, 4, { backupsWatchRequests: true });
    write(it);
    expect(sends(timers(it, 2))).toEqual(roster(4).map((id) => [id, [1]]));
    expect(sends(timers(it, periodsPerRetry - 1))).toEqual([]);
    expect(sends(it.onTimer())).toHaveLength(4);
  });

  test('a quorum read is with all replicas already', () => {
    const it = client(2, 4, { backupsWatchRequests: true });
    it.query('x', 'quorum');
    expect(sends(timers(it, 2))).toEqual([]);
    expect(sends(it.onUnavailable(r(0)))).toEqual([]);
  });
});

describe('replicas that are away', () => {
  test('a client needs a replica', () => {
    expect(() => client(1, 0)).toThrow('needs a replica');
  });

  test('only the requests that wait at it move', () => {
    const it = client();
    it.submit([put('x', '1')]);
    expect(sends(it.onUnavailable(r(1)))).toEqual([]);
    expect(sends(it.onUnavailable(r(0)))).toEqual([[r(2), [1]]]);
  });

  test('the next replica is the one after it in the list, and never the same again', () => {
    const it = client(1, 3, { ownReplica: null });
    it.submit([put('x', '1')]);
    expect([1, 2, 3].map(() => sends(it.retry())[0]?.[0])).toEqual([r(1), r(2), r(0)]);
    timers(it, 6);
    it.onReply(r(0), [done(9)]);
    expect(sends(it.retry())).toEqual([[r(1), [1]]]);
  });

  test('if all are away, the client keeps asking the first', () => {
    const it = client(1, 1);
    it.submit([put('x', '1')]);
    expect(sends(it.onUnavailable(r(0)))).toEqual([[r(0), [1]]]);
    expect(it.target).toBe(r(0));
  });

  test('a leader that is away is forgotten, and no hint brings it back', () => {
    const it = client();
    it.onReply(r(0), [refused(99, r(2))]);
    it.onUnavailable(r(2));
    it.submit([put('x', '1')]);
    expect(sends(it.onReply(r(0), [refused(1, r(2))]))).toEqual([]);
    expect(sends(it.onTimer())).toEqual([[r(1), [1]]]);
  });
});

describe('repeating', () => {
  test('by hand, everything goes out once more, to the leader if it is known', () => {
    const it = client();
    it.submit([put('x', '1'), put('x', '2')]);
    it.onReply(r(0), [{ ...done(2), leader: r(2) }]);
    it.submit([put('x', '3')]);
    expect(sends(it.retry())).toEqual([[r(2), [1, 3]]]);
  });

  test('a leader that refuses is not asked again at once, nor next', () => {
    const it = client();
    it.submit([put('x', '1')]);
    expect(sends(it.onReply(r(0), [refused(1, r(0))]))).toEqual([]);
    expect(sends(it.onTimer())).toEqual([[r(1), [1]]]);
  });

  test('in each period, a request may follow one more hint', () => {
    const it = client();
    it.submit([put('x', '1')]);
    it.onReply(r(0), [refused(1, r(2))]);
    it.onTimer();
    expect(sends(it.onReply(r(2), [refused(1, r(1))]))).toEqual([[r(1), [1]]]);
  });

  test('a get in the log is a command, and queries have their own numbers', () => {
    const it = client();
    it.submit([{ op: 'get', key: 'x' }]);
    it.query('x', 'index');
    expect(it.nextQueryId).toBe(2);
    expect(it.onTimer().at(-1)?.type).toBe('setTimer');
    expect(settled(it.onReply(r(0), [done(1)]))).toEqual([1]);
  });

  test('the timer runs for queries too, and for at least one tick', () => {
    const it = client(1, 3, { retryTicks: 0 });
    expect(it.query('x', 'index').at(-1)).toEqual({ type: 'setTimer', ticks: 1 });
    expect(it.openQueryCount).toBe(1);
    expect(it.onTimer().at(-1)?.type).toBe('setTimer');
  });

  test.each([
    [[done(1), done(1)], false],
    [new Array<ClientReply>(3).fill({ ...done(1), tentative: 0 } as ClientReply), true],
  ])('the result says whether it rests on tentative answers', (replies, tentative) => {
    const it = client(2, 4);
    it.submit([put('x', '1')]);
    expect(replies.flatMap((reply, i) => it.onReply(r(i), [reply]))).toEqual([
      { type: 'settled', seq: 1, command: put('x', '1'), index: 11, result: ok('1'), tentative },
    ]);
  });
});

describe('where replicas may lie', () => {
  test('a result counts when f + 1 distinct replicas say the same', () => {
    const it = client(2, 4);
    it.submit([put('x', '1')]);
    expect(settled(it.onReply(r(0), [done(1), done(1)]))).toEqual([]);
    expect(settled(it.onReply(r(1), [done(1, ok('lie'))]))).toEqual([]);
    expect(settled(it.onReply(r(2), [done(1, ok('1'), 99)]))).toEqual([]);
    expect(settled(it.onReply(r(3), [done(1)]))).toEqual([1]);
  });

  test('a hint counts when f + 1 replicas gave it: a single liar cannot redirect clients', () => {
    const it = client(2, 4);
    it.submit([put('x', '1')]);
    const hint = (leader: ReplicaId) => refused(99, leader);
    it.onReply(r(3), [hint(r(3)), hint(r(3))]);
    expect(it.target).toBe(r(0));
    it.onReply(r(1), [hint(r(2))]);
    expect(it.target).toBe(r(0));
    it.onReply(r(2), [hint(r(2))]);
    expect(it.target).toBe(r(2));
    expect(sends(it.submit([put('x', '2')]))).toEqual([[r(2), [2]]]);
    // The hint changes only once both name another leader.
    it.onReply(r(1), [hint(r(1))]);
    expect(it.target).toBe(r(2));
    it.onReply(r(2), [hint(r(1))]);
    expect(it.target).toBe(r(1));
  });

  test('a leader that does not answer is no longer asked first', () => {
    const it = client(2, 4);
    for (const from of [r(1), r(2)]) it.onReply(from, [refused(99, r(2))]);
    it.submit([put('x', '1')]);
    expect(it.target).toBe(r(2));
    expect(sends(timers(it, periodsPerRetry))).toEqual(roster(4).map((id) => [id, [1]]));
    expect(it.target).toBe(r(0));
  });

  test('a retry goes to all replicas, since the one asked may be a liar', () => {
    const it = client(2, 4);
    it.submit([put('x', '1')]);
    const effects = timers(it, periodsPerRetry);
    expect(sends(effects)).toEqual(roster(4).map((id) => [id, [1]]));
  });
});

describe('queries', () => {
  const queries = (effects: readonly ClientEffect[]) =>
    effects.flatMap((effect) => {
      if (effect.type !== 'send') return [];
      return effect.requests.flatMap((message) => (isQuery(message) ? [message] : []));
    });
  const read = (query: number, index: number): ClientReply => {
    const result = ok('1');
    return { type: 'read', query, served: 'index', index, result, leader: r(1) };
  };

  test('queries are numbered separately from commands', () => {
    const it = client();
    expect(it.nextQueryId).toBe(1);
    const effects = it.query('x', 'index');
    const query = { client: c(0), query: 1, key: 'x', read: 'index', minIndex: 0 };
    expect(effects).toContainEqual({ type: 'send', to: r(0), requests: [query] });
    expect(it.nextSeq).toBe(1);
    expect(it.onReply(r(0), [read(1, 7)])).toEqual([
      {
        type: 'answered',
        query: 1,
        key: 'x',
        served: 'index',
        index: 7,
        result: ok('1'),
        tentative: false,
      },
    ]);
    expect(it.openQueryCount).toBe(0);
    expect(it.onReply(r(0), [read(1, 7)])).toEqual([]);
  });

  test('[R40] it contains the highest index that any answer reflected', () => {
    const it = client();
    it.submit([put('x', '1')]);
    it.onReply(r(0), [done(1, ok('1'), 11)]);
    expect(queries(it.query('x', 'local'))).toMatchObject([{ minIndex: 11 }]);
    it.onReply(r(0), [read(1, 30)]);
    expect(queries(it.query('x', 'local'))).toMatchObject([{ minIndex: 30 }]);
  });

  test('without an answer it goes unchanged to another replica', () => {
    const it = client();
    const [first] = queries(it.query('x', 'lease'));
    const again = timers(it, periodsPerRetry);
    expect(again).toContainEqual({ type: 'send', to: r(1), requests: [first] });
  });

  test('after a refusal that names the leader, it goes there at once', () => {
    const it = client();
    it.query('x', 'index');
    const reply = { type: 'readRefused', query: 1, reason: 'not-leader', leader: r(2) } as const;
    expect(it.onReply(r(0), [reply])).toMatchObject([{ type: 'send', to: r(2) }]);
  });

  test('if its replica is gone, it goes to another', () => {
    const it = client();
    it.query('x', 'index');
    expect(it.onUnavailable(r(0))).toMatchObject([{ type: 'send', to: r(1) }]);
  });

  test('if replicas may lie, a read from a single replica is refused', () => {
    expect(() => client(2).query('x', 'index')).toThrow('proves nothing');
  });
});

test('a request goes round all replicas again and again, also if only its own one is not suspected', () => {
  const it = client(1, 5);
  it.submit([put('k', 'v')]);
  timers(it, 5 * periodsPerRetry);
  const later = sends(timers(it, 5 * periodsPerRetry)).map(([to]) => to);
  expect(new Set(later)).toEqual(new Set(roster(5)));
});

describe('[T10] a command that finds no place in the client table', () => {
  const noPlace: Result = { ok: false, error: 'too-many-clients', value: null };
  /** What the client settles when all four replicas answer. */
  const answeredByAll = (it: Client, reply: ClientReply): number[] =>
    settled(roster(4).flatMap((replica) => it.onReply(replica, [reply])));

  test('is sent again after the retry time, unchanged, and executes once its grant has come', () => {
    const it = client(2, 4);
    const [request] = requestsOf(it.submit([put('x', '1')]));
    expect(answeredByAll(it, done(1, noPlace))).toEqual([]);
    expect(sends(timers(it, periodsPerRetry - 1))).toEqual([]);
    expect(requestsOf(timers(it, 1))).toEqual(roster(4).map(() => request));
    expect(answeredByAll(it, done(1, ok('1'), 20))).toEqual([1]);
  });

  test('is given up after its own retries, however many copies a liar has had refused', () => {
    const it = client(2, 4);
    it.submit([put('x', '1')]);
    let index = 0;
    for (let retry = 0; retry < grantRetriesMax; retry++) {
      for (let copy = 0; copy < 3; copy++) {
        expect(answeredByAll(it, done(1, noPlace, ++index))).toEqual([]);
      }
      timers(it, periodsPerRetry);
    }
    expect(answeredByAll(it, done(1, noPlace, index + 1))).toEqual([1]);
  });
});

describe('long commands', () => {
  const long = put('x', 'x'.repeat(16_000));

  test('[K27] only the oldest is repeated, after ever longer waits, up to a limit', () => {
    const it = client(5, 13, { retryTicks: 3_000 });
    it.submit([long, long, long]);
    const periods = Array.from({ length: 100 }, () => requestsOf(it.onTimer()));
    expect(new Set(periods.flat().map(({ seq }) => seq))).toEqual(new Set([1]));
    const sentAt = periods.flatMap((requests, i) => (requests.length > 0 ? [i + 1] : []));
    expect(sentAt.map((at, i) => at - (sentAt[i - 1] ?? 0))).toEqual([12, 16, 25, 25]);
  });

  test('[K27] a backlog of short commands with long answers is repeated as sparingly', () => {
    const it = client(1, 13, { retryTicks: 3_000 });
    it.submit(Array(9).fill({ op: 'get', key: 'x' }));
    it.onReply(r(0), [done(1, ok('x'.repeat(16_000)))]);
    expect(requestsOf(timers(it, 2 * periodsPerRetry))).toMatchObject([{ seq: 2 }]);
  });

  test('[K27] the next one is repeated once it has been the oldest for a while', () => {
    const it = client(1, 13, { retryTicks: 3_000 });
    it.submit([long, long]);
    timers(it, 100);
    it.onReply(r(0), [done(1)]);
    expect(sends(timers(it, periodsPerRetry - 1))).toEqual([]);
    expect(requestsOf(it.onTimer())).toMatchObject([{ seq: 2 }]);
  });
});

test('[P27] new commands wait for one that the primary passes over, but not in an outage', () => {
  const it = client(2, 4, { backupsWatchRequests: true });
  const answer = (seq: number) => [r(0), r(1)].flatMap((id) => it.onReply(id, [done(seq)]));
  it.submit([put('x', '1')]);
  timers(it, 2 * periodsPerRetry);
  expect(requestsOf(it.submit([put('x', '2')]))).toMatchObject([{ seq: 2 }]);
  answer(2);
  expect(requestsOf(it.submit([put('x', '3')]))).toEqual([]);
  expect(requestsOf(answer(1))).toMatchObject([{ seq: 3 }]);
});
