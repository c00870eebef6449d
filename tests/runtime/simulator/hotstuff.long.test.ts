/** HotStuff in random runs: long ones, and seeds that reach rare states. */
import { describe, expect, test } from 'vitest';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { expectSafeRuns, sumOverOutcomes } from './checked-runs.ts';

describe.each(sampleProtocols(['hotstuff', 'jolteon', 'basichotstuff']))('%s', (name) => {
  test.each(['safety', 'liveness'] as const)('[CI1] to [CI10] a long run in mode %s', (mode) => {
    const eventsMax = bySuiteSize({ quick: 2_000, full: 10_000 });
    const outcomes = expectSafeRuns(harnessOf(name), [{ seed: 1, nodes: 4, mode, eventsMax }]);
    expect(sumOverOutcomes(outcomes, ({ commits }) => commits)).toBeGreaterThan(10);
  });
});
