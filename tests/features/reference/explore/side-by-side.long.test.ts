/** The same script under several protocols: every figure is measured, and its link plays the same run. */
import { describe, expect, test } from 'vitest';
import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
import { variantNamed } from '#protocols/shared/checking/harness.ts';
import { defaultComparison, protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { endDigestOf } from '#runtime/simulator/scripts/end-digest.ts';
import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import {
  measureProtocol,
  type ProtocolMeasurements,
} from '#features/reference/explore/comparison/measure-protocol.ts';
import { comparisonFaults } from '#features/reference/explore/comparison/faults.ts';
import { loadScenarioGalleries } from '#ui/screens/alone/setups/scenarios.ts';
import {
  comparisonAddress,
  comparisonColumnOf,
  comparableProtocols,
  contenders,
  parseComparisonPath,
  comparisonRowTitles,
} from '#features/reference/explore/comparison/side-by-side.ts';
import {
  singleDecisionColumn,
  singleDecisionProtocols,
} from '#features/reference/explore/comparison/single-decisions.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { claims, openLink, parseLink } from './cell-claims.ts';
import { isFullSize, bySuiteSize } from '../../../setup/suite-size.ts';

async function measureAnew(name: string, path: string, bug: string | null) {
  const comparison = parseComparisonPath(`${path}/${name}`);
  const { protocol, switches } = present(comparison.protocols.find(({ id }) => id === name));
  const harness = await protocolNamed(protocol).harness();
  const { create } = variantNamed(harness, bug) ?? harness;
  const work = measureProtocol({ ...harness, create }, { ...comparison, switches, seed: 1 });
  for (let next = work.next(); ; next = work.next()) if (next.done) return next.value;
}

const runs = new Map<string, Promise<ProtocolMeasurements>>();

/** Several tests read the same run, which is measured only once. */
function measured(
  name: string,
  path: string,
  bug: string | null = null,
): Promise<ProtocolMeasurements> {
  const key = `${name} ${path} ${bug}`;
  const run = runs.get(key) ?? measureAnew(name, path, bug);
  runs.set(key, run);
  return run;
}

const cellOf = (run: ProtocolMeasurements, title: string) =>
  comparisonColumnOf([run])[comparisonRowTitles.findIndex((row) => row.title === title)];

const changeRow = 'Messages for a leader’s change';

const allHeld = { invariants: true, linearizable: true, judged: true, answered: true, equal: true };

test.each(bySuiteSize<readonly ProtocolName[]>({ quick: ['raft'], full: comparableProtocols }))(
  '%s keeps its promises when the leader crashes',
  async (name) => {
    const { held, stop } = await measured(name, 'leader-crashes/4');
    expect(held).toEqual(allHeld);
    expect(stop.ticks).toBeLessThan(10_000);
  },
);

const costs = [
  ['raft', 8, 16],
  ['multipaxos', 8, 12],
  ['vr', 8, 12],
  ['zab', 12, 12],
] as const;

test.each(bySuiteSize({ quick: costs.slice(0, 1), full: [...costs] }))(
  '%s sends %i messages for a command in a stream, and %i for a single one',
  async (name, streamed, alone) => {
    expect(defaultComparison).toContain(name);
    const run = await measured(name, 'leader-crashes/5');
    expect(cellOf(run, 'Messages for a command in a stream')?.text).toBe(`${streamed}`);
    expect(cellOf(run, 'Messages for a single command')?.text).toBe(`${alone}`);
    expect(cellOf(run, 'Delays for that command')).toMatchObject({
      text: '2 delays',
      parts: ['All replicas: 3 delays'],
    });
    expect(cellOf(run, 'Leader')?.text).toMatch(/^\w+, then \w+$/);
    expect(run.stop.ticks).toBeGreaterThan(1_500);
    expect(run.stop.ticks).toBeLessThan(4_000);
  },
);

if (isFullSize) {
  test('[HBS5] while whoever leads is slow, PBFT only changes views, and HoneyBadger goes on', async () => {
    const href = '#/compare/slow-leader/4/pbft,honeybadger';
    expect(comparisonAddress(parseComparisonPath(href.replace('#/compare/', '')))).toBe(href);
    expect(lessonNamed('nobody-to-slow-down')?.more?.href).toBe(href);
    expect(JSON.stringify(await loadScenarioGalleries())).toContain(href);
    const pbft = await measured('pbft', 'slow-leader/4');
    const badger = await measured('honeybadger', 'slow-leader/4');
    expect([pbft.held, badger.held]).toEqual([allHeld, allHeld]);
    expect(pbft.stop.ticks).toBeGreaterThan(9_000);
    expect(pbft.leaderChange.byName['NEW-VIEW']).toBeGreaterThanOrEqual(2 * 3);
    expect(pbft.meanwhile.commands).toBeLessThan(10);
    expect(badger.meanwhile.commands).toBeGreaterThan(50);
  });
}

if (isFullSize) {
  test('[NCS2] without consensus both buyers get the car at once; under Raft one waits, and is refused', async () => {
    expect(cellOf(await measured('noconsensus', 'last-car/3'), 'What held')).toMatchObject({
      text: 'Not all',
      parts: [
        'No order explains the answers: they are not linearizable',
        expect.stringMatching(/smaller side got the car after 0\.\d s/),
        expect.stringMatching(/larger side got the car after 0\.\d s/),
      ],
    });
    const { held, buyers } = await measured('raft', 'last-car/3');
    expect(held).toEqual(allHeld);
    expect(buyers.map(({ hasCar }) => hasCar)).toEqual([false, true]);
    expect(buyers[0]?.waitedTicks).toBeGreaterThanOrEqual(10_000);
  });

  const ordered = comparableProtocols.filter((name) => !protocolNamed(name).isUnordered);
  test.each(ordered)('%s sells the last car once', async (name) => {
    const { held, buyers } = await measured(name, 'last-car/4');
    expect(held).toEqual(allHeld);
    expect(buyers.filter(({ hasCar }) => hasCar)).toHaveLength(1);
  });
}

describe('the scripts, under Raft', () => {
  test.each([
    ['no-fault/3', 100, 100],
    ['follower-crashes/3', 100, 100],
    ['partition/3', 1_500, 5_000],
    ['power-cut/3', 2_500, 6_000],
    // No majority is left.
    ['two-crash/3', 10_000, 15_000],
  ])('%s stops for %i to %i ms', async (path, least, most) => {
    const { held, stop } = await measured('raft', path);
    expect(held).toEqual(allHeld);
    expect(stop.ticks).toBeGreaterThanOrEqual(least);
    expect(stop.ticks).toBeLessThanOrEqual(most);
  });

  test('a planted bug shows in what held', async () => {
    const run = await measured('raft', 'power-cut/3', 'entries-not-persisted');
    const cell = present(cellOf(run, 'What held'));
    expect(cell).toMatchObject({ text: 'Not all', tone: 'fail' });
    const { script, view } = parseLink(cell.href);
    const bug = 'entries-not-persisted';
    const { playback } = await openLink(scriptLinkOf({ ...script, bug }));
    const earlier = await openLink(scriptLinkOf({ ...script, bug, until: script.until - 1 }));
    expect(view).toBe('events');
    expect(playback.simulation.monitor.violation).not.toBeNull();
    expect(earlier.playback.simulation.monitor.violation).toBeNull();
  });
});

const tableCases = bySuiteSize<readonly (readonly [ProtocolName, string])[]>({
  quick: [
    ['raft', 'leader-crashes/4'],
    ['noconsensus', 'last-car/3'],
  ],
  full: [
    ...comparableProtocols.flatMap((name) =>
      ['leader-crashes/4', 'last-car/4'].map((path) => [name, path] as const),
    ),
    ...comparisonFaults.map(({ name }) => ['raft', `${name}/3`] as const),
  ],
});

test.each(tableCases)('%s, %s: each cell opens where its claim can be seen', async (name, path) => {
  const column = comparisonColumnOf([await measured(name, path)]);
  expect(Object.keys(claims)).toEqual(comparisonRowTitles.map(({ title }) => title));
  for (const [row, expectClaim] of nonEmpty([...Object.values(claims).entries()])) {
    const cell = present(column[row]);
    const opened = await openLink(cell.href);
    expect(endDigestOf(opened.playback)).toBe(opened.endDigest);
    expectClaim(cell, opened, parseComparisonPath(path).fault);
  }
});

test.each(bySuiteSize({ quick: ['benor'] as ProtocolName[], full: singleDecisionProtocols(4) }))(
  '%s: each cell of a single decision opens at the decision',
  async (name) => {
    const column = singleDecisionColumn(await protocolNamed(name).harness(), 4);
    for (const { href, text } of nonEmpty(column.flatMap(({ all = [] }) => all))) {
      const { playback, view, endDigest } = await openLink(href);
      const { simulation } = playback;
      const isDecided = simulation.machines.every(
        ({ isUp }, i) => !isUp || simulation.summary(i)?.commitIndex,
      );
      expect([view, isDecided]).toEqual(['steps', text !== 'never']);
      expect(endDigestOf(playback)).toBe(endDigest);
    }
  },
);

test('an address gives its comparison, and a broken one gives the defaults', () => {
  const chosen = {
    fault: comparisonFaults[3] ?? comparisonFaults[0],
    nodes: 7,
    protocols: contenders.filter(({ id }) => ['raft', 'pbft-no-complaints'].includes(id)),
  } as const;
  expect(parseComparisonPath(comparisonAddress(chosen).replace('#/compare/', ''))).toEqual(chosen);
  expect(parseComparisonPath('x/99/y')).toEqual({
    fault: comparisonFaults[0],
    nodes: 5,
    protocols: defaultComparison.map((id) => expect.objectContaining({ id })),
  });
  expect(parseComparisonPath('no-fault/3/raft,pbft').nodes).toBe(4);
});

test.each([
  ['pbft', '24', '3 delays', false],
  ['tendermint', '27', '3 delays', true],
] as const)(
  '%s takes %s messages and %s; a dead leader stops it again and again: %s',
  async (name, messages, delays, isRepeated) => {
    const run = await measured(name, 'leader-crashes/4');
    expect(cellOf(run, 'Messages for a single command')?.text).toBe(messages);
    expect(cellOf(run, 'Delays for that command')?.text).toBe(delays);
    expect(cellOf(run, changeRow)?.amount).toBeGreaterThan(0);
    expect(run.stops.length > 1).toBe(isRepeated);
  },
);

test.each([
  ['pbft', 'Ana, then Ben'],
  ['tendermint', 'all in turn'],
  ['hotstuff', 'all in turn'],
  ['honeybadger', 'nobody'],
] as const)('who leads under %s: %s', async (name, text) => {
  expect(cellOf(await measured(name, 'leader-crashes/4'), 'Leader')?.text).toBe(text);
});

test('HotStuff as rooms run it changes its leader with fewer timeouts than with Diem’s pacemaker', async () => {
  const [linear, diem] = await Promise.all([
    measured('hotstuff', 'leader-crashes/4'),
    measured('hotstuff-no-linear-view-change', 'leader-crashes/4'),
  ]);
  expect([linear.script.world.switches, diem.script.world.switches]).toEqual([
    ['linear-view-change', 'skip-failed-leaders'],
    ['skip-failed-leaders'],
  ]);
  // Two views fail, and each of the three replicas that are up sends its timeout to the three others.
  expect(cellOf(diem, changeRow)?.parts).toContain('18 TIMEOUT');
  const everyTurn = await measured('hotstuff-no-skip-failed-leaders', 'leader-crashes/4');
  expect(cellOf(everyTurn, changeRow)?.note).toMatch(/^The first of \d+ changes$/);
  expect(linear.leaderChange.byName['TIMEOUT']).toBeLessThanOrEqual(2 * 3);
});

/** The tests' own protocol `small` does not sort its messages. */
const withLeader = comparableProtocols.filter(
  (name) => name !== 'small' && protocolNamed(name).terms.roleLegend.leader,
);

test.each(bySuiteSize<readonly ProtocolName[]>({ quick: ['raft'], full: withLeader }))(
  '%s counts a change when its leader crashes, and none without a fault',
  async (name) => {
    expect(cellOf(await measured(name, 'leader-crashes/4'), changeRow)?.amount).toBeGreaterThan(0);
    expect(cellOf(await measured(name, 'no-fault/4'), changeRow)?.text).toBe('no change');
  },
);

test('HoneyBadger does not stop when a replica crashes, although its slots take longer', async () => {
  expect((await measured('honeybadger', 'leader-crashes/4')).stops).toEqual([]);
  expect(cellOf(await measured('honeybadger', 'leader-crashes/4'), changeRow)?.text).toBe(
    'no leader',
  );
});

test('without a log, one decision is measured: the generals take round 1 and a timed round 2', async () => {
  const column = singleDecisionColumn(await protocolNamed('generals').harness(), 4);
  expect(column.map(({ text }) => text)).toEqual(['9', '22', '22']);
});
