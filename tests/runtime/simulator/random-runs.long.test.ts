/** Every protocol of the registry under random faults, with as many liars as it tolerates. `npm run lab -- search` has fresh seeds. */
import { describe, expect, test } from 'vitest';
import { votersMinOf } from '#protocols/shared/contract/switches.ts';
import { protocolNames, seatsForOneFault } from '#protocols/registry.ts';
import {
  runSeed,
  simulationModes,
  type SimulationMode,
  type SeedRunOptions,
} from '#runtime/simulator/run.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import { expectSafeRuns, seedsUpTo, sumOverOutcomes } from './checked-runs.ts';
import { harnessWithOnlyLie } from './every-lie.ts';

// The protocol `small` needs milder faults, and has a test of its own.
describe.each(protocolNames.filter((name: string) => name !== 'small'))('%s', (name) => {
  const harness = harnessOf(name);
  const { protocol } = harness;

  /** Clusters of three sizes. Unless they are busy, two runs of three have as many liars as they tolerate. */
  function plans(
    mode: SimulationMode,
    switches: readonly string[],
    seeds: number,
  ): SeedRunOptions[] {
    const smallest = Math.max(seatsForOneFault(name, switches), votersMinOf(protocol, switches));
    const sizes = [Math.max(smallest, 7), smallest, smallest + 1];
    const eventsMax = protocol.instances ? 700 : bySuiteSize({ quick: 1_000, full: 3_000 });
    return seedsUpTo(seeds).map((seed) => {
      const nodes = Math.min(protocol.votersMax, sizes[seed % 3] ?? smallest);
      const liars = seed % 3 === 2 || mode === 'busy' ? 0 : harness.liarsTolerated(nodes, switches);
      return { seed, nodes, mode, eventsMax, liars, switches };
    });
  }

  // Without a log there are no clients that could keep a cluster busy.
  const ownModes = simulationModes.filter((mode) => mode !== 'busy' || !protocol.instances);
  // At the quick size, the mode that checks both safety and progress stands in for the mode `safety`.
  const isSampled = sampleProtocols(protocolNames).includes(name);
  test.each(
    ownModes.filter((mode) => isFullSize || mode === 'liveness' || (isSampled && mode === 'busy')),
  )('[V1] keeps its invariants and decides in mode %s', (mode) => {
    const seeds =
      mode === 'busy' ? bySuiteSize({ quick: 1, full: 3 }) : bySuiteSize({ quick: 3, full: 6 });
    const outcomes = expectSafeRuns(harness, plans(mode, [], seeds));
    expect(sumOverOutcomes(outcomes, ({ commits }) => commits)).toBeGreaterThanOrEqual(seeds);
  });

  const switches = protocol.switches.map((one) => one.name);
  test.each(bySuiteSize({ quick: isSampled ? switches.slice(0, 1) : [], full: switches }))(
    'with the switch %s, a healed core converges',
    (on) => {
      expectSafeRuns(harness, plans('liveness', [on], 3));
    },
  );

  const skipped = harness.behaviours.filter(({ isSkippedByRandomRuns }) => isSkippedByRandomRuns);
  describe.each(isSampled ? skipped : [])('$id, which other seeds never draw', ({ id }) => {
    const liar = harnessWithOnlyLie(id, harness);
    const isTolerant = harness.liarsTolerated(4, []) > 0;
    const seeds = seedsUpTo(bySuiteSize({ quick: 2, full: 4 }));
    const runsWith = (liars: number) =>
      seeds.map((seed) =>
        runSeed({ harness: liar }, { seed, nodes: 4, liars, mode: 'safety', eventsMax: 1_500 }),
      );

    if (isTolerant) {
      test('[V1] does no harm, and its liars are convicted', () => {
        const modes = bySuiteSize<SimulationMode[]>({
          quick: ['liveness'],
          full: ['liveness', 'safety'],
        });
        const withLiars = modes
          .flatMap((mode) => plans(mode, [], seeds.length))
          .filter(({ liars }) => liars);
        const outcomes = expectSafeRuns(liar, withLiars);
        expect(
          sumOverOutcomes(outcomes, ({ forensics }) => forensics?.convicted ?? 0),
        ).toBeGreaterThan(0);
      });

      test('[V1] convicts no honest replica, also with too many liars', () => {
        const outcomes = runsWith(2);
        expect(outcomes.map(({ violation }) => violation)).toEqual(seeds.map(() => null));
        expect(sumOverOutcomes(outcomes, ({ lies }) => lies[id] ?? 0)).toBeGreaterThan(0);
      });
    } else {
      test('breaks an invariant', () => {
        expect(runsWith(1).some(({ violation, lies }) => violation && id in lies)).toBe(true);
      });
    }
  });
});
