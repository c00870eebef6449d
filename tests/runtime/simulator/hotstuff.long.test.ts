/** HotStuff in random runs: long ones, and seeds that reach rare states. */
import { describe, expect, test } from 'vitest';
import { runSeed } from '#runtime/simulator/run.ts';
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

const harness = harnessOf('hotstuff');

test('[CI5] a certificate older than the highest one commits nothing alone', () => {
  const plan = {
    seed: 13_599,
    nodes: 4,
    mode: 'safety',
    eventsMax: 300,
    liars: 'tolerated',
  } as const;
  expect(runSeed({ harness }, plan)).toMatchObject({ violation: null, events: 300 });
});

test('[C19] a replica that knows a commit that the branch does not show helps the others', () => {
  const plan = {
    seed: 30_526,
    nodes: 7,
    mode: 'liveness',
    eventsMax: 3_000,
    liars: 'tolerated',
  } as const;
  const { violation, commits } = runSeed({ harness }, plan);
  expect(violation).toBeNull();
  expect(commits).toBeGreaterThan(0);
});

test('[CI3] a timeout message that was never sent because of a crash forbids no vote', () => {
  expectSafeRuns(harness, [{ seed: 18, nodes: 3, mode: 'safety', eventsMax: 10_000 }]);
});
