/** The generals with hosts, disks, clocks and signatures. */
import { describe, expect, test } from 'vitest';
import { stepsAt, type ScriptAction, type Script } from '#protocols/shared/checking/schedule.ts';
import type { GeneralsState } from '#protocols/generals/state.ts';
import * as schedules from '#protocols/generals/faults/schedules.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { SeedRunOptions } from '#runtime/simulator/run.ts';
import { messageCountsAt } from '#ui/screens/alone/frames/measurements.ts';
import { playTimeline } from '../../ui/screens/alone/timeline-helpers.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import {
  expectSafeRuns,
  seedsUpTo,
  sumOverOutcomes,
} from '../../runtime/simulator/checked-runs.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const { ana, ben, eva, ida, attackWith, lie, delayLink: slow } = schedules;
const harness = harnessOf('generals');

/** The first decision of each general, the violated invariant, and the places of the convicted. */
async function endOf(script: Script) {
  const { last, observer } = await playTimeline(script);
  const decisions = last.replicas.map(({ summary }) => summary?.instances?.past[0]?.decision);
  const convicted = last.cluster.convictions.map(
    ({ accused, kind }) => `${kind} ${observer.name(accused)}`,
  );
  return [decisions.map((one) => one ?? '-').join(''), observer.violation?.id, ...convicted];
}

const andThen = (script: Script, at: number, ...actions: ScriptAction[]): Script => ({
  ...script,
  steps: [...script.steps, ...stepsAt(at, ...actions)],
});
const honest = attackWith('', 4, [], []);
const crash = (machine: number): ScriptAction => ({ type: 'crash', machine, write: 'lost' });

test.each<[string, Script, (string | undefined)[]]>([
  ['[BGS1] [GL2] one liar defeats three', schedules.threeGenerals, ['110', 'BGI2']],
  ['[BGS3] but not four', schedules.fourGenerals, ['1111', undefined]],
  [
    '[GL1] oral orders convict nobody',
    attackWith('', 4, [], [lie(ana, 'GL1')]),
    ['1000', undefined],
  ],
  [
    '[GL3] two tell the third',
    attackWith('', 4, [], [lie(ana, 'GL3', { to: [ida] })]),
    ['1111', undefined],
  ],
  ['[GL4] silence', attackWith('', 4, [], [lie(ben, 'GL4')]), ['1111', undefined]],
  ['[BGS7] [E1] two signed orders convict', schedules.twoOrders, ['100', undefined, 'E1 Ana']],
  [
    '[BG5] a forged order is refused',
    attackWith('', 3, ['signed'], [lie(ben, 'GL2')]),
    ['111', undefined],
  ],
  ['[BGS8] [GL5] two liars win in two rounds', schedules.lastRound, ['1001', 'BGI1', 'E1 Ana']],
  ['[BGS8] but not in three', schedules.oneMoreRound, ['1000', undefined, 'E1 Ana']],
  [
    '[BGS9] one slow link is like one liar',
    attackWith('', 4, [], [slow(ana, ben)]),
    ['1111', undefined],
  ],
  ['[BGS9] two are too many', schedules.slowNetwork, ['1110', 'BGI2']],
  ['[BGS9] among three, so is one', attackWith('', 3, [], [slow(ana, ben)]), ['100', 'BGI2']],
])('%s', async (_, script, expected) => {
  expect(await endOf(script)).toEqual(expected);
});

describe('the cards', () => {
  const rooms: [number, string[]][] = [
    [4, []],
    [5, []],
    [7, ['two-liars']],
    [3, ['signed']],
    [4, ['signed', 'two-liars']],
  ];

  /** The first decisions of the honest lieutenants, without repetitions. */
  function decisionsWith(n: number, switches: string[], liar: number, ...lies: ScriptAction[]) {
    const playback = playbackOf(attackWith('', n, switches, lies), harness);
    const { simulation } = playback;
    simulation.start();
    while (playback.next < Infinity) playback.runNext();
    expect(simulation.monitor.violation).toBeNull();
    const honest = simulation.machines.filter((_, i) => i !== ana && i !== liar);
    const firsts = honest.map(({ state }) => (state as GeneralsState).instances[0]);
    return [...new Set(firsts.map((one) => (one?.number === 1 ? one.decision : null)))];
  }

  test.each(harness.featuredLies)(
    '%s, with nobody marked: all do the same, and obey if they can',
    (id) => {
      const ofCommander = { GL1: [[0], [1]], GL4: [[null]], GL5: [[0], [1]], GL7: [[0], [1]] }[id];
      for (const [n, switches] of rooms) {
        expect(decisionsWith(n, switches, ben, lie(ben, id))).toEqual([1]);
        expect(ofCommander ?? [[1]]).toContainEqual(decisionsWith(n, switches, ana, lie(ana, id)));
      }
    },
  );

  test.each(rooms)('[GL3] of %i with %j, all decide if the card says so', (n, switches) => {
    const f = harness.liarsTolerated(n, switches);
    const card = harness.behaviours.find(({ id }) => id === 'GL3');
    expect(card?.forecast({ n, f, liarCount: 1 })).toContain(`reach ${f + 1} lieutenants`);
    const needed = switches.includes('signed') ? 1 : f + 1;
    for (let told = 0; told < n; told++) {
      const to = Array.from({ length: n - 1 - told }, (_, i) => i + 1);
      const decisions = decisionsWith(n, switches, ana, lie(ana, 'GL3', { to }));
      expect(told < needed ? [[null]] : [[0], [1]]).toContainEqual(decisions);
    }
  });
});

test('[K2] generals who all crash in round 2 repeat their words, and decide', async () => {
  const all = [ana, ben, eva, ida];
  const crashed = andThen(honest, 250, ...all.map(crash), { type: 'dropAll' });
  const restarts = all.map((machine): ScriptAction => ({ type: 'restart', machine }));
  expect(await endOf(andThen(crashed, 900, ...restarts))).toEqual(['1111', undefined]);
});

test('an order that nobody heard does not stop the next one', async () => {
  const cut: ScriptAction = { type: 'cut', from: [ana], to: [eva, ida], bothWays: true };
  const mend: ScriptAction = { type: 'mend', from: [ana], to: [eva, ida] };
  const next: ScriptAction = { type: 'propose', machine: ana, value: 0 };
  const { last } = await playTimeline(andThen(attackWith('', 4, [], [cut]), 3_000, mend, next));
  expect(last.replicas.map(({ summary }) => summary?.commitIndex)).toEqual([2, 2, 2, 2]);
});

test.each([
  [4, [], 9],
  [7, ['two-liars'], 156],
  [7, ['signed', 'two-liars'], 36],
])('[BGI4] the screen measures %i generals with %j at %i messages', async (n, switches, all) => {
  const timeline = await playTimeline(attackWith('', n, switches, []));
  expect(messageCountsAt(timeline, timeline.last)).toMatchObject({ decisions: 1, all });
});

test('[V1] signed orders keep their invariants against two liars in random runs', () => {
  const switches = ['signed', 'two-liars'];
  const plans = seedsUpTo(12).map((seed): SeedRunOptions => {
    const mode = seed % 2 ? 'safety' : 'liveness';
    return { seed, nodes: 4, switches, mode, eventsMax: 200, liars: 'tolerated' };
  });
  expect(
    sumOverOutcomes(expectSafeRuns(harness, plans), ({ commits }) => commits),
  ).toBeGreaterThanOrEqual(12);
});

test.each([
  [4, [], 1],
  [7, ['two-liars'], 2],
  [4, ['signed', 'two-liars'], 2],
])('[BG7] %i generals with %j all decide alike if links take up to Δ', (n, switches, m) => {
  const all = Array.from({ length: n }, (_, i) => i);
  const told = new Set<string>();
  for (let seed = 1; seed <= bySuiteSize({ quick: 40, full: 160 }) / n; seed++) {
    const random = new SeededRandom(seed, 'links');
    const some = () => ({ to: all.filter(() => random.chance(500)) });
    const lies = all
      .slice(0, m)
      .flatMap((liar) => ['GL1', 'GL2', 'GL7'].map((what) => lie(liar, what, some())));
    // Every link takes 100 ms, or 490 of the 500 that are assumed.
    const faults = { delay: 390, jitter: 0, loss: 0, duplicate: 0, reorder: 0 };
    const links = all.map((machine): ScriptAction => {
      return { type: 'link', machine, peers: some().to, cut: null, faults };
    });
    const script = attackWith('', n, switches, [...lies, ...links]);
    const playback = playbackOf({ ...script, world: { ...script.world, seed } }, harness);
    const { simulation } = playback;
    simulation.start();
    while (playback.next < 60_000) playback.runNext();
    const ends = all.slice(m).map((i) => simulation.summary(i)?.instances?.past[0]?.decision);
    expect(simulation.monitor.violation).toBeNull();
    expect([[0], [1]]).toContainEqual([...new Set(ends)]);
    for (const what of Object.keys(simulation.liars.lies)) told.add(what);
  }
  // Only a lieutenant can tell GL2, and the first liar is the commander.
  expect([...told].sort()).toEqual(m > 1 ? ['GL1', 'GL2', 'GL7'] : ['GL1', 'GL7']);
});
