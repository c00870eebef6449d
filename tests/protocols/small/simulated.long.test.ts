/** A protocol added to the registry by one line runs in the simulator like all others. */
import { expect, test } from 'vitest';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { runSeed, type SimulationMode } from '#runtime/simulator/run.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const harness = await protocolNamed('small' as ProtocolName).harness();

test.each<[SimulationMode, number]>([
  ['safety', 5],
  ['liveness', 5],
  ['busy', 4],
])('%s, with %d replicas', (mode, nodes) => {
  const seeds = bySuiteSize({ quick: 3, full: 12 });
  let commits = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    // Without pre-votes it cannot cope with replicas that can send but not receive.
    const options = { seed, nodes, mode, eventsMax: 3_000, outsiders: 'away' } as const;
    const outcome = runSeed({ harness }, options);
    expect(outcome.violation, `seed ${seed}`).toBeNull();
    commits += outcome.commits;
  }
  expect(commits).toBeGreaterThan(42 * seeds);
});
