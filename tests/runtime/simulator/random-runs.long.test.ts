/** Every protocol of the registry under random faults, with as many liars as it tolerates. `npm run lab -- search` has fresh seeds. */
import { describe, expect, test } from 'vitest';
import { votersMinOf } from '#protocols/shared/contract/switches.ts';
import { protocolNames, seatsForOneFault, type ProtocolName } from '#protocols/registry.ts';
import { defaultLieWords } from '#protocols/shared/checking/behaviour.ts';
import { formatCampaignReport } from '#cli/simulation/campaign-report.ts';
import { modeOfSeed } from '#runtime/simulator/campaign.ts';
import { drawLiarPlan } from '#runtime/simulator/faults/liar-plan.ts';
import { drawTactics, tacticNames } from '#runtime/simulator/faults/tactics/strategy.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';
import { addRunOutcome, emptyRunSummary } from '#runtime/simulator/summary.ts';
import {
  runSeed,
  simulationModes,
  type SimulationMode,
  type SeedRunOptions,
} from '#runtime/simulator/run.ts';
import { parseSimulateArgs } from '../../cli/parse-command-line.ts';
import { harnessOf, protocolsWithLies } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import { expectSafeRuns, seedsUpTo, sumOverOutcomes } from './checked-runs.ts';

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
});

test('seeds draw every tactic that applies', () => {
  const drawnBy = (name: ProtocolName) =>
    seedsUpTo(300).flatMap((seed) =>
      drawTactics(seed, { harness: harnessOf(name), switches: [], isHealed: true }),
    );
  const forRaft = new Set(drawnBy('raft'));
  expect(tacticNames.filter((tactic) => !forRaft.has(tactic))).toEqual(['witness', 'hoard']);
  expect(drawnBy('pbft')).toEqual(expect.arrayContaining(['witness', 'hoard', 'desk']));
});

test.each(protocolsWithLies)('%s: seeds draw every lie of the menu', (name) => {
  const harness = harnessOf(name);
  const drawn = seedsUpTo(1_000)
    .flatMap((seed) => drawLiarPlan(harness, { seed, nodes: 4, count: 1 }).turns)
    .flatMap((step) => (step.type === 'turn' ? (step.behaviour?.what ?? []) : []));
  expect(drawn).toEqual(expect.arrayContaining(harness.behaviours.map(({ id }) => id)));
});

test.each(['pbft', 'hotstuff'])(
  '`simulate` of %s tells honest replicas two words within 50 seeds, and reports it',
  async (name) => {
    const args = await parseSimulateArgs(['--protocol', name, '--seeds', '1..50']);
    const { harness, plan } = args;
    const { id } = present(harness.behaviours.find(({ tellsWords }) => tellsWords));
    const outcome = seedsUpTo(50)
      .values()
      .map((seed) => ({ ...plan, seed, nodes: 5, mode: modeOfSeed(plan, seed) }))
      .filter(({ seed, nodes }) =>
        drawLiarPlan(harness, { seed, nodes, count: 'tolerated' }).turns.some(
          (step) => step.type === 'turn' && step.behaviour?.what === id,
        ),
      )
      .map((run) => {
        const heard = new Set<string>();
        const arrived = ({ packet }: PacketInTransit): void => {
          const text = heard.size < 2 ? JSON.stringify(packet) : '';
          for (const word of defaultLieWords) if (text.includes(`"${word}"`)) heard.add(word);
        };
        return { ...runSeed({ harness, arrived }, run), heard };
      })
      .find(({ heard }) => heard.size === 2);
    const summary = emptyRunSummary(5);
    addRunOutcome(summary, present(outcome));
    expect(outcome?.violation).toBeNull();
    expect(formatCampaignReport(args, [summary], { cpu: 1, wall: 1 })).toContainEqual(
      expect.stringMatching(new RegExp(`the two-word lie \\(${id}\\): [1-9]\\d* messages`)),
    );
  },
);
