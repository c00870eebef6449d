/** The checkers find nothing in the honest protocol, although its runs have faults and commits. */
import { expect, test } from 'vitest';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import {
  emptyFaultCounts,
  addFaultCounts,
  type FaultId,
} from '#runtime/simulator/faults/counts.ts';
import { runScript, runSeed } from '#runtime/simulator/run.ts';
import { formatTraceEvent } from '#runtime/simulator/trace-text.ts';
import { protocolNames } from '#protocols/registry.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { runHonestRaft, raftHarness } from './fixtures.ts';
import { expectSafeRuns } from './checked-runs.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';

const seeds = Array.from(
  { length: bySuiteSize({ quick: 1, full: 2, release: 6 }) },
  (_, i) => 5_000 + i,
);

test.each([3, 4, 5, 7])('[safety] %i nodes: no violation, whatever goes wrong', (nodes) => {
  const outcomes = expectSafeRuns(
    raftHarness,
    seeds.map((seed) => ({ seed, nodes, mode: 'safety', eventsMax: 5_000 })),
  );
  expect(outcomes.map(({ events }) => events)).toEqual(seeds.map(() => 5_000));
});

test.each([1, 2, 3, 4, 5, 7])('[I17] %i nodes: a healed core converges', (nodes) => {
  expectSafeRuns(
    raftHarness,
    seeds.map((seed) => ({ seed, nodes, mode: 'liveness', eventsMax: 20_000 })),
  );
});

test('[I17] if the faults end early, the core is healed at once, and must converge', () => {
  for (const seed of nonEmpty(seeds)) {
    const told = { seed, nodes: 4, mode: 'liveness', eventsMax: 300 } as const;
    const { violation, steps } = runSeed({ harness: raftHarness, trace: () => undefined }, told);
    expect(violation, `seed ${seed}`).toBeNull();
    expect(steps.filter(({ type }) => type === 'heal')).toHaveLength(1);
  }
});

if (isFullSize) {
  test('the random runs have every fault, elections and commits', () => {
    const sum = emptyFaultCounts();
    let leaders = 0;
    let commits = 0;
    const onRequestOnly: FaultId[] = ['echoed', 'turned', 'refused', 'lies'];
    const missing = () => Object.entries(sum).flatMap(([id, count]) => (count === 0 ? id : []));
    const isEnough = () =>
      missing().length <= onRequestOnly.length && leaders > 100 && commits > 1_000;
    for (let seed = 1; seed <= 60 && !isEnough(); seed++) {
      const outcome = runHonestRaft(seed, 5, 'safety', 5_000);
      addFaultCounts(sum, outcome.faults);
      leaders += outcome.leaders;
      commits += outcome.commits;
    }
    expect(missing()).toEqual(onRequestOnly);
    expect(leaders).toBeGreaterThan(100);
    expect(commits).toBeGreaterThan(1_000);
  });
}

test.each(['safety', 'liveness'] as const)('[%s] a run and its script are the same run', (mode) => {
  const told: string[] = [];
  const again: TraceEvent<unknown, unknown>[] = [];
  const drawn = runSeed(
    { harness: raftHarness, trace: (event) => void told.push(formatTraceEvent(event)) },
    { seed: 3, nodes: 5, mode, eventsMax: 3_000 },
  );
  const script = {
    title: 'the same',
    protocol: 'raft',
    bug: null,
    world: drawn.world,
    steps: [...drawn.steps],
    until: drawn.ticks,
  };
  const { ticks } = runScript(
    { harness: raftHarness, trace: (event) => void again.push(event) },
    script,
  );
  expect(ticks).toBe(drawn.ticks);
  expect(told.length).toBeGreaterThan(500);
  expect(again.slice(0, told.length).map(formatTraceEvent)).toEqual(told);
  // The seed's run ends with its last event; the script's run ends after all events of that tick.
  expect(again.slice(told.length).filter(({ at }) => at !== drawn.ticks)).toEqual([]);
});

test.each(sampleProtocols(protocolNames))(
  '%s: a run that is healed early ends like its script',
  (protocol) => {
    const options = { harness: harnessOf(protocol) };
    for (const seed of nonEmpty(seeds)) {
      const drawn = runSeed(options, { seed, nodes: 4, mode: 'liveness', eventsMax: 100 });
      const { world, steps, ticks: until } = drawn;
      const script = { title: 'the same', protocol, bug: null, world, steps: [...steps], until };
      expect(runScript(options, script), `seed ${seed}`).toEqual(drawn);
    }
  },
);
