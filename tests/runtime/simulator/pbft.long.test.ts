/** PBFT in random runs: long ones, and seeds that reach rare states. */
import { expect, test } from 'vitest';
import { commitsWithoutPrepares } from '#protocols/pbft/faults/schedules.ts';
import { runScript, type SimulationMode } from '#runtime/simulator/run.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { expectSafeRuns, sumOverOutcomes } from './checked-runs.ts';

const harness = harnessOf('pbft');
const eventsMax = bySuiteSize({ quick: 2_500, full: 20_000 });

test.each<[number, number, SimulationMode, string[]]>([
  [1, 4, 'safety', []],
  [3, 7, 'safety', []],
  [1, 4, 'safety', ['tentative-execution']],
  [1, 4, 'liveness', ['tentative-execution']],
  [1, 4, 'liveness', ['complaints']],
  [3, 7, 'liveness', ['complaints']],
])('[PI1] to [PI11] seed %i, %i nodes, mode %s, switches %j', (seed, nodes, mode, switches) => {
  const outcomes = expectSafeRuns(harness, [{ seed, nodes, mode, eventsMax, switches }]);
  expect(sumOverOutcomes(outcomes, ({ commits }) => commits)).toBeGreaterThan(
    bySuiteSize({ quick: 5, full: 10 }),
  );
});

test('[P7] [P16] with `commits-for-prepares`, one crash leaves a write without an answer', () => {
  const bug = present(harness.bugs.find(({ name }) => name === 'commits-for-prepares'));
  const { violation } = runScript({ harness, bug, checkers: 'off' }, commitsWithoutPrepares);
  expect(violation?.text).toContain('a client waits for more than 11 election timeouts');
});

test('the planted bugs cover the 18 mistakes of the catalogue', () => {
  const numbers = harness.bugs.flatMap(({ seenIn }) => /mistake (\d+)/.exec(seenIn)?.[1] ?? []);
  const all = Array.from({ length: 18 }, (_, i) => String(i + 1));
  expect(numbers).toEqual(expect.arrayContaining(all));
});
