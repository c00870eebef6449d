/** The messages of Zab on the wire, and what screens are told of messages and replicas. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { codec, type ZabMessage } from '#protocols/zab/messages.ts';
import { zab } from '#protocols/zab/protocol.ts';
import { counts, detailSchema } from '#protocols/zab/summary.ts';
import { c, r, request } from '../fixtures/ids.ts';
import { catchUpPart } from '../fixtures/log-test-bench.ts';
import { expectRoundTrip, expectStrictSchema } from '../fixtures/wire-assertions.ts';
import {
  ack,
  ackEpoch,
  ackNewLeader,
  commit,
  followerBench,
  followerInfo,
  getHistory,
  invitation,
  leaderBench,
  lookingBench,
  newEpoch,
  newLeader,
  ping,
  promisedBench,
  propose,
  synchronisingBench,
  upToDate,
  vote,
  wouldFollow,
} from './test-bench.ts';

describe.each<[ZabMessage, string, number | null, string, boolean]>([
  [vote(1, 1), 'election', null, 'request', true],
  [wouldFollow(1), 'election', null, 'request', true],
  [invitation(1), 'election', null, 'request', true],
  [followerInfo(3), 'recovery', null, 'request', true],
  [newEpoch(3), 'recovery', 3, 'request', true],
  [ackEpoch(3), 'recovery', 3, 'granted', false],
  [newLeader(3, 0, catchUpPart(0, [1])), 'recovery', 3, 'request', true],
  [getHistory(3, 0), 'recovery', 3, 'request', false],
  [ackNewLeader(3, 1), 'recovery', 3, 'granted', false],
  [upToDate(3, 1), 'recovery', 3, 'request', false],
  [propose(3, 1), 'Propose', 3, 'request', true],
  [ack(3, 1), 'Ack', 3, 'granted', false],
  [ack(3, 1, 1), 'heartbeat', 3, 'granted', false],
  [commit(3, 1), 'Commit', 3, 'request', false],
  [ping(3, 1), 'heartbeat', 3, 'request', false],
  [{ type: 'ForwardReplies', replies: [] }, 'client', null, 'granted', true],
])('$type', (message, kind, ...drawn) => {
  const [term, shape, heavy] = drawn;

  test('[K7] is checked in every field', () => expectStrictSchema(zab.message, message));

  test(`is drawn as a ${shape}, and counted as ${kind}`, () => {
    expect(zab.summarizeMessage(message)).toEqual({ name: message.type, term, shape, heavy });
    expect(counts.createClassifier().classify(r(0), message)).toBe(kind);
    expect([...counts.kinds, ...counts.overheadKinds].map(({ id }) => id)).toContain(kind);
  });
});

test.each([propose(3, 5, 2), ack(3, 2, 1), commit(3, 2)])('$type has a binary form', (message) =>
  expectRoundTrip<ZabMessage>(codec, message),
);

test('a client may write and read, but not by a lease, and believes one answer', () => {
  const query = (read: string) => ({ client: c(0), query: 1, key: 'x', read, minIndex: 0 });
  const accepted = [request(1), query('index'), query('local'), query('lease')].map((one) =>
    v.is(zab.clientMessage, one),
  );
  expect(accepted).toEqual([true, true, true, false]);
  expect([zab.repliesNeeded(5, []), zab.readModes([]), zab.signed]).toEqual([
    1,
    ['index', 'local'],
    false,
  ]);
  expect([zab.operations, zab.switches]).toEqual([[], []]);
});

describe('the summary', () => {
  test('of a follower names the replica that has its promise', () => {
    expect(promisedBench().summary).toMatchObject({ votedFor: r(2), votes: [] });
  });

  test('of a looking replica has its candidate, and the votes for it only if that is itself', () => {
    const bench = lookingBench(1, [], 5);
    bench.receive(0, vote(1, 1));
    bench.receive(2, vote(1, 0));
    expect(bench.summary).toMatchObject({ role: 'candidate', votedFor: r(1), votes: [r(1), r(0)] });
    bench.receive(4, vote(1, 4));
    expect(bench.summary).toMatchObject({ votedFor: r(4), votes: [], assumptionBroken: null });
  });

  test.each([
    ['candidate', 'election', 1, () => lookingBench(0, [1])],
    ['follower', 'discovery', 1, () => promisedBench([1])],
    ['candidate', 'synchronisation', 2, synchronisingBench],
    ['follower', 'broadcast', 3, followerBench],
    ['leader', 'broadcast', 2, leaderBench],
  ])('of a %s in %s has the label %i', (role, phase, label, bench) => {
    const { summary } = bench();
    expect(summary).toMatchObject({ role, detail: { phase, label } });
    expect(summary.match).toEqual(role === 'leader' ? { [r(0)]: 2 } : {});
    expect(counts.decisionCount(summary)).toBe(role === 'leader' ? 2 : 0);
    expectStrictSchema(detailSchema, summary.detail);
  });
});
