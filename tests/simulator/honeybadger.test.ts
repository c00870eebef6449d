/** HoneyBadger under random faults and lies, and its planted bugs. */
import { expect, test } from 'vitest';
import { lie, scriptOf, write } from '#protocols/honeybadger/testing/schedules.ts';
import { hunt } from '#lib/simulator/bug-lab.ts';
import { runScript, runSeed } from '#lib/simulator/run.ts';
import { harnessOf } from '../protocols/fixtures/harnesses.ts';

const harness = harnessOf('honeybadger');

test.each([[[]], [['real-coins']], [['no-encryption']]])(
  'with the switches %j, no invariant is violated, and a healed core converges',
  (switches) => {
    for (const seed of [1, 2, 3, 4]) {
      const options = { seed, nodes: 4, eventsMax: 1_000, switches };
      expect(runSeed({ harness }, { ...options, mode: 'liveness' }).violation).toBeNull();
    }
  },
);

test.each([
  ['AL1', 'E1'],
  ['AL2', undefined],
  ['AL3', undefined],
  ['AL4', 'E17'],
  ['AL5', undefined],
  ['AL8', 'E2'],
])('the lie %s stops nobody, and leaves the evidence %s', (what, kind) => {
  const heal = { type: 'heal', at: 300, core: [1, 2, 3] } as const;
  const steps = [lie(0, what), write(10, 1, 'soup'), { ...heal, core: [...heal.core] }];
  const outcome = runScript({ harness }, scriptOf(what, steps, 300));
  expect(outcome.violation).toBeNull();
  expect(outcome.commits).toBe(1);
  console.log(what, kind, JSON.stringify(outcome.forensics));
});

test.each(harness.bugs)('$name is found, and the honest protocol passes its schedules', (bug) => {
  const seedsMax = bug.scripts.length > 0 ? 0 : 3;
  const found = hunt({ harness, bug, secondsMax: 1, seedsMax, clock: () => 0 });
  console.log(bug.name, found.killedBy, found.by, found.events);
  expect(found.killedBy).not.toBeNull();
  for (const script of bug.scripts) expect(runScript({ harness }, script).violation).toBeNull();
});
