/** A backup tells a busy primary from a censoring one (P27). Tests replica 1 of four alone, a backup in view 0. */
import { expect, test } from 'vitest';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { c, put } from '../fixtures/ids.ts';
import { signedRequest } from './statements.ts';
import { PbftTestBench, sentOfType } from './test-bench.ts';

const short = (member: number, seq: number) => signedRequest(seq, put('x', 'y'), c(member));
const full = (member: number, seq: number): Batch => [
  signedRequest(seq, put('x', '字'.repeat(15_000)), c(member)),
];

function waitingFor(...requests: Batch): PbftTestBench {
  const bench = new PbftTestBench();
  bench.step({ type: 'request', requests });
  return bench;
}

/** Executes the batches. Returns for each whether the request timer started again. */
const restartsAfter = (bench: PbftTestBench, batches: readonly Batch[]): boolean[] =>
  batches.map((batch, i) =>
    bench.decide(i + 1, batch).some((one) => one.type === 'setTimer' && one.timer === 'request'),
  );

test.each<[string, Batch[], boolean[]]>([
  [
    'the member’s own backlog, in any order',
    [full(0, 1), full(0, 99), full(0, 2)],
    [true, true, true],
  ],
  ['no batch that had room', [[short(0, 1)], [short(2, 1)]], [false, false]],
  ['no replay of the member’s old request', [full(0, 1), full(0, 1)], [true, false]],
  ['one turn of each other member', [full(2, 1), full(3, 1), full(2, 2)], [true, true, false]],
  ['no second padding by one member', [full(2, 1), [...full(2, 2), short(3, 1)]], [true, false]],
])('[P27] a backup excuses %s', (_what, batches, expected) => {
  expect(restartsAfter(waitingFor(short(0, 50)), batches)).toEqual(expected);
});

test('[P27] an accomplice’s endless backlog does not hide the censorship of another member', () => {
  const bench = waitingFor(short(2, 50), short(0, 1));
  const backlog = [1, 2, 3, 4].map((seq) => full(2, seq));
  expect(restartsAfter(bench, backlog)).toEqual([true, true, false, false]);
  expect(bench.state.awaitedRequest).toEqual(short(0, 1));
  expect(sentOfType(bench.timeout('request'), 'VIEW-CHANGE')).toHaveLength(1);
});
