/** A replica keeps requests until they are answered (R41), and members take turns (K11). Raft drives the layer here. */
import { describe, expect, test } from 'vitest';
import type { ClientReply, ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { broadcastBytesMax, unsignedWireBytes } from '#protocols/shared/kit/requests/bandwidth.ts';
import type { RaftEffect } from '#protocols/raft/state.ts';
import {
  appendAck,
  append,
  RaftTestBench,
  noteEffectsOf,
  messagesSentTo,
} from '../../fixtures/raft-test-bench.ts';
import { c, put, r, request } from '../../fixtures/ids.ts';
import { leaderBench } from '../../fixtures/raft-reads.ts';

const ben = r(1);
const eva = r(2);
const long = (seq: number): ClientRequest => request(seq, put('x', 'x'.repeat(16_000)), c(1));
const longs = (count: number) => Array.from({ length: count }, (_, i) => long(i + 1));
/** So many long texts are passed on before the first answer. */
const window = Math.floor(broadcastBytesMax / 3 / unsignedWireBytes(long(1)));

function following(): RaftTestBench {
  const bench = new RaftTestBench();
  bench.receive(ben, append(1, [0, 0]));
  return bench;
}

const take = (bench: RaftTestBench, ...requests: ClientRequest[]) =>
  bench.step({ type: 'request', requests });
const handIn = (bench: RaftTestBench, from: ReplicaId, ...requests: ClientRequest[]) =>
  bench.receive(from, { type: 'ForwardRequests', requests });
const relay = (bench: RaftTestBench, reply: ClientReply, client = c(0)) =>
  bench.receive(ben, { type: 'ForwardReplies', replies: [{ client, reply }] });
const done = (seq: number): ClientReply => {
  return { type: 'done', seq, index: 1, result: { ok: true, value: null }, leader: ben };
};

const forwarded = (effects: readonly RaftEffect[], to: ReplicaId): number[] =>
  messagesSentTo(effects, to).flatMap((message) =>
    message.type === 'ForwardRequests' ? message.requests.map(({ seq }) => seq) : [],
  );

/** `seq` and outcome of the answers to the replica's own clients, or of those sent to `contact`. */
function answers(effects: readonly RaftEffect[], contact?: ReplicaId): string[] {
  const replies = contact
    ? messagesSentTo(effects, contact).flatMap((one) =>
        one.type === 'ForwardReplies' ? one.replies : [],
      )
    : effects.filter((effect) => effect.type === 'reply');
  return replies.map(({ reply }) => {
    return `${'seq' in reply && reply.seq} ${'reason' in reply ? reply.reason : reply.type}`;
  });
}

describe('a follower', () => {
  test('[R41] without a leader refuses a request, and hands it to the first leader all the same', () => {
    const bench = new RaftTestBench();
    expect(answers(take(bench, request(1)))).toEqual(['1 no-leader']);
    expect(forwarded(bench.receive(ben, append(1, [0, 0])), ben)).toEqual([1]);
    expect(forwarded(bench.receive(ben, append(1, [0, 0])), ben)).toEqual([]);
  });

  test.each([
    ['another leader', (bench: RaftTestBench) => bench.receive(eva, append(2, [0, 0])), eva],
    [
      'the same leader in a new term',
      (bench: RaftTestBench) => bench.receive(ben, append(2, [0, 0])),
      ben,
    ],
    [
      'a leader that it had given up',
      (bench: RaftTestBench) => [
        ...bench.timeout('election'),
        ...bench.receive(ben, append(1, [0, 0])),
      ],
      ben,
    ],
  ])('[R41] hands what is unanswered or refused to %s', (_whom, change, to) => {
    const bench = following();
    take(bench, request(1), request(2), request(3));
    relay(bench, done(2));
    relay(bench, { type: 'refused', seq: 3, reason: 'not-leader', leader: null });
    expect(forwarded(change(bench), to)).toEqual([1, 3]);
  });

  test('[R41] orders its requests itself when it is elected', () => {
    const bench = following();
    take(bench, request(1));
    bench.lead();
    expect(bench.state.log.entries).toMatchObject([{ kind: 'noop' }, { request: request(1) }]);
  });

  test('answers a request when it executes it, in case the leader’s answer is lost', () => {
    const bench = following();
    take(bench, request(1));
    const entries = [{ kind: 'command', term: 1, request: request(1) }] as const;
    const effects = bench.receive(ben, { ...append(1, [0, 0], [], 1), entries });
    expect(answers(effects)).toEqual(['1 done']);
    const again = take(bench, request(1));
    expect([answers(again), forwarded(again, ben)]).toEqual([['1 done'], []]);
  });

  test('forwards a request again when its client repeats it, and only that one', () => {
    const bench = following();
    take(bench, request(1), request(2));
    expect(forwarded(take(bench, request(2), request(3)), ben)).toEqual([2, 3]);
  });

  test('[K11] forwards a bounded number of bytes, and another member’s word comes next', () => {
    const bench = following();
    expect(forwarded(take(bench, ...longs(100)), ben)).toHaveLength(window);
    const word = request(500, put('y', 'y'.repeat(16_000)));
    expect(forwarded(take(bench, word), ben)).toEqual([]);
    const next = [1, 2].flatMap((seq) => forwarded(relay(bench, done(seq), c(1)), ben));
    expect(next).toEqual([window + 1, 500]);
  });

  test('a repeated request that is still queued draws the first one that may be lost', () => {
    const bench = following();
    take(bench, ...longs(window + 1));
    expect(forwarded(take(bench, long(window + 1), long(window + 2)), ben)).toEqual([1]);
  });

  test('a queued request that is answered elsewhere leaves the queue, and frees no bytes', () => {
    const bench = following();
    take(bench, ...longs(window + 2));
    expect(forwarded(relay(bench, done(window + 1), c(1)), ben)).toEqual([]);
    expect(forwarded(relay(bench, done(1), c(1)), ben)).toEqual([window + 2]);
  });

  test('[K11] refuses a member that has filled its quota, and no other', () => {
    const bench = new RaftTestBench();
    const quota = limits.requestsWaitingMax * limits.poolFractionMax;
    expect(noteEffectsOf(bench.request(quota + 2))).toMatchObject([
      { reason: 'overloaded', count: 2 },
      { reason: 'no-leader', count: quota },
    ]);
    expect(answers(take(bench, long(1)))).toEqual(['1 no-leader']);
  });

  test('that has stopped voting refuses all requests, and keeps none', () => {
    const bench = new RaftTestBench({ disk: [['term', 'damaged']] });
    expect(answers(take(bench, request(1)))).toEqual(['1 stopped-voting']);
    expect(answers(handIn(bench, eva, request(2)), eva)).toEqual(['2 stopped-voting']);
    expect(bench.state.openRequests.queued.size).toBe(0);
  });
});

describe('a leader', () => {
  test('[R41] orders a request once, and answers each replica that handed it in, once', () => {
    const bench = leaderBench();
    const effects = [ben, eva, ben].flatMap((from) => handIn(bench, from, request(2)));
    bench.loopback(effects);
    expect(forwarded(take(bench, request(2)), r(0))).toEqual([]);
    expect(bench.terms).toHaveLength(3);
    const committed = bench.receive(ben, appendAck(1, 3));
    for (const contact of [undefined, ben, eva])
      expect(answers(committed, contact)).toEqual(['2 done']);
  });

  test('[R41] that is deposed hands on its own clients’ requests, and answers only those', () => {
    const bench = leaderBench();
    handIn(bench, eva, request(2), request(3));
    take(bench, request(3));
    expect(forwarded(bench.receive(ben, append(2, [4, 1])), ben)).toEqual([3]);
    const committed = bench.receive(ben, append(2, [4, 1], [2], 5));
    expect([answers(committed), answers(committed, eva)]).toEqual([['3 done'], []]);
  });

  test('[RS19] orders nothing during a transfer, and all that it refused once the transfer has failed', () => {
    const bench = leaderBench();
    bench.operate({ type: 'transferLeadership', to: eva });
    expect(answers(take(bench, request(2)))).toEqual(['2 transferring']);
    expect(bench.terms).toHaveLength(2);
    bench.timeout('transfer');
    expect(bench.terms).toHaveLength(3);
  });

  test('[K11] orders a bounded number of bytes, and the rest as entries execute', () => {
    const bench = leaderBench();
    bench.loopback(handIn(bench, eva, ...longs(window + 5)));
    expect(bench.terms).toHaveLength(2 + window);
    bench.receive(ben, appendAck(1, 2 + 3));
    expect(bench.terms).toHaveLength(2 + window + 3);
  });
});
