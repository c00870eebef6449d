/** Clients' requests and the replica that receives them (§8). */
import { expect, test } from 'vitest';
import {
  appendAck,
  append,
  RaftTestBench,
  noteEffectsOf,
  messagesSentTo,
  effectTypes,
} from '../fixtures/raft-test-bench.ts';
import { c, r, request } from '../fixtures/ids.ts';

const ana = r(0);
const ben = r(1);
const eva = r(2);

function leading(): RaftTestBench {
  const bench = new RaftTestBench();
  bench.lead();
  for (const id of [ben, eva]) bench.receive(id, appendAck(1, 1));
  return bench;
}

test('a follower hands requests to its leader, and its leader’s answers to their clients', () => {
  const bench = new RaftTestBench();
  bench.receive(ben, append(1, [0, 0]));
  const requests = [request(1), request(2)];
  const effects = bench.step({ type: 'request', requests });
  expect(effects).toEqual([
    { type: 'send', to: [ben], message: { type: 'ForwardRequests', requests } },
  ]);
  const result = { ok: true, value: '1' } as const;
  const reply = { type: 'done', seq: 1, index: 2, result, leader: ben } as const;
  const replies = [{ client: c(0), reply }];
  expect(bench.receive(ben, { type: 'ForwardReplies', replies })).toEqual([
    { type: 'reply', to: c(0), reply },
  ]);
});

test('[R13] a write that was removed from the log and sent again is noted as such', () => {
  const bench = leading();
  bench.step({ type: 'request', requests: [request(7)] });
  const again = { kind: 'command', term: 2, request: request(7) } as const;
  const taken = append(2, [1, 1], [2]);
  bench.receive(ben, { ...taken, entries: [...taken.entries, again] });
  const effects = bench.receive(ben, append(2, [3, 2], [], 3));
  expect(noteEffectsOf(effects)).toEqual([{ note: 'askedAgain', index: 3, before: 2 }]);
  expect(bench.state.truncatedRequests.size).toBe(0);
});

test('without a leader it refuses and says so', () => {
  const effects = new RaftTestBench().request(3);
  expect(noteEffectsOf(effects)).toEqual([
    { note: 'requestsRefused', reason: 'no-leader', count: 3 },
  ]);
  expect(effects.filter(({ type }) => type === 'reply')).toHaveLength(3);
});

test('a candidate knows no leader, and sends no request to the last one', () => {
  const bench = new RaftTestBench();
  bench.receive(ben, append(1, [0, 0]));
  bench.stand();
  const effects = bench.request();
  expect(messagesSentTo(effects, ben)).toEqual([]);
  expect(effects).toMatchObject([
    { note: { reason: 'no-leader' } },
    { reply: { type: 'refused', leader: null } },
  ]);
});

test('forwarded requests are not forwarded again: outdated hints cannot cause a loop', () => {
  const bench = new RaftTestBench();
  bench.receive(ben, append(1, [0, 0]));
  const effects = bench.receive(eva, { type: 'ForwardRequests', requests: [request(1)] });
  expect(messagesSentTo(effects, ben)).toEqual([]);
  expect(messagesSentTo(effects, eva)).toEqual([
    {
      type: 'ForwardReplies',
      replies: [
        { client: c(0), reply: { type: 'refused', seq: 1, reason: 'not-leader', leader: ben } },
      ],
    },
  ]);
});

test('the leader answers each contact’s requests in one message', () => {
  const bench = leading();
  const own = bench.step({ type: 'request', requests: [request(1)] });
  const forwarded = [request(1, undefined, c(1)), request(2, undefined, c(1))];
  const taken = bench.receive(eva, { type: 'ForwardRequests', requests: forwarded });
  bench.loopback([...own, ...taken]);
  const effects = bench.receive(ben, appendAck(1, 4));
  expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([{ to: c(0) }]);
  const replies = messagesSentTo(effects, eva).filter(({ type }) => type === 'ForwardReplies');
  // Answered requests are forgotten.
  expect(bench.state.openRequests).toMatchObject({ inFlight: { size: 0 }, bytesInFlight: 0 });
  expect(replies).toMatchObject([
    {
      replies: [
        { client: c(1), reply: { seq: 1 } },
        { client: c(1), reply: { seq: 2 } },
      ],
    },
  ]);
});

test('[RS32] a request sent again executes once and is answered the same', () => {
  const bench = leading();
  const answers = [0, 1].flatMap(() => {
    const effects = bench.step({ type: 'request', requests: [request(1)] });
    const committed = [
      ...effects,
      ...bench.loopback(effects),
      ...bench.receive(ben, appendAck(1, bench.terms.length)),
    ];
    return committed.flatMap((effect) => (effect.type === 'reply' ? [effect.reply] : []));
  });
  expect(answers).toHaveLength(2);
  expect(bench.terms).toHaveLength(2);
  expect(answers[0]).toEqual(answers[1]);
  expect(answers[0]).toMatchObject({ type: 'done', index: 2 });
});

test('a leader answers only for what was taken in during its own term', () => {
  const bench = new RaftTestBench({ term: 1, terms: [1, 1] });
  const elected = bench.lead();
  const effects = [...bench.receive(ben, appendAck(2, 3)), ...elected];
  expect(bench.state.lastApplied).toBe(3);
  expect(effectTypes(effects)).not.toContain('reply');
});

test('a stop ends the epoch: noted with the digest, and nothing after it executes', () => {
  const bench = leading();
  const stop = request(1, { op: 'stop', successor: 'pbft' });
  bench.loopback(bench.step({ type: 'request', requests: [stop, request(2)] }));
  const effects = bench.receive(ben, appendAck(1, 3));
  const digest = bench.service.digest();
  expect(noteEffectsOf(effects)).toEqual([{ note: 'epochEnded', index: 2, digest }]);
  expect(effects.filter(({ type }) => type === 'reply')).toMatchObject([
    { reply: { type: 'done', result: { ok: true } } },
    { reply: { type: 'done', result: { ok: false, error: 'epoch-ended' } } },
  ]);
});

test('the leader hint of an answer is the leader', () => {
  const bench = leading();
  bench.loopback(bench.request());
  const effects = bench.receive(ben, appendAck(1, 2));
  expect(effects.find(({ type }) => type === 'reply')).toMatchObject({ reply: { leader: ana } });
});
