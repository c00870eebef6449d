/** [PB19] A client sends two commands under one number to different replicas. Tests replica 1 of four, a backup. */
import { expect, test } from 'vitest';
import type { ClientReply } from '#protocols/shared/contract/service/client.ts';
import { put } from '../fixtures/ids.ts';
import type { PbftEffect } from '#protocols/pbft/state.ts';
import { appliedIndices, PbftTestBench, sentOfType } from './test-bench.ts';
import { signedRequest } from './statements.ts';

const [heads, tails] = ['heads', 'tails'].map((side) => [signedRequest(1, put('coin', side))]);
if (!heads || !tails) throw new Error('two sides');

const answers = (effects: readonly PbftEffect[]): ClientReply[] =>
  effects.flatMap((effect) => (effect.type === 'reply' ? [effect.reply] : []));

test('[PB19] [P2] the command that is ordered wins, and a request for the other gets its result', () => {
  const bench = new PbftTestBench();
  bench.step({ type: 'request', requests: heads });
  expect(appliedIndices(bench.decide(1, tails))).toEqual([1]);
  expect(answers(bench.step({ type: 'request', requests: heads }))).toMatchObject([
    { seq: 1, index: 1, result: { value: 'tails' } },
  ]);
  expect(bench.service.query('coin').value).toBe('tails');
});

test('[PB19] [PI5] if a primary orders both, only one is executed', () => {
  const bench = new PbftTestBench();
  bench.decide(1, heads);
  bench.decide(2, tails);
  expect(bench.service.query('coin').value).toBe('heads');
});

test('[PB19] [P14] a replica stops waiting for the other command, so such a client changes no view', () => {
  const bench = new PbftTestBench();
  bench.step({ type: 'request', requests: heads });
  bench.decide(1, tails);
  expect(bench.state.requests.size).toBe(0);
  expect(sentOfType(bench.timeout('request'), 'VIEW-CHANGE')).toEqual([]);
});

test('[PB19] with tentative execution on, both get the same tentative answer', () => {
  const bench = new PbftTestBench({ switches: ['tentative-execution'] });
  bench.prePrepare(0, 1, tails);
  bench.prepare([2], 0, 1, tails);
  expect(answers(bench.step({ type: 'request', requests: heads }))).toMatchObject([
    { result: { value: 'tails' }, tentative: 0 },
  ]);
});
