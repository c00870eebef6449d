/** The lies of HoneyBadger, and the evidence that they leave. */
import { expect, test } from 'vitest';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { lie, scriptOf, write } from '#protocols/honeybadger/faults/schedules.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { runScriptExpectingLies } from './checked-runs.ts';
import { present } from '../../setup/present.ts';

const harness = harnessOf('honeybadger');

test.each([
  ['AL1', ['E1', 'E2']],
  ['AL2', []],
  ['AL3', []],
  ['AL4', ['E17']],
  ['AL5', []],
  ['AL8', ['E2']],
])('the lie %s stops nobody, and leaves the evidence %j', (what, kinds) => {
  const heal: ScriptStep = { type: 'heal', at: 300, core: [1, 2, 3] };
  const script = scriptOf(what, [lie(0, what), write(10, 1, 'soup'), heal], 300);
  const { violation, commits, forensics } = runScriptExpectingLies({ harness }, script);
  expect([violation, commits, forensics?.framed]).toEqual([null, 1, []]);
  expect(Object.keys(present(forensics).evidence).sort()).toEqual(kinds);
});

test('[HBR15] a liar that begins empty slots lets the others come to rest', () => {
  const heal: ScriptStep = { type: 'heal', at: 300, core: [1, 2, 3] };
  const steps = [lie(0, 'AL9'), write(10, 1, 'soup'), heal];
  const outcome = runScriptExpectingLies({ harness }, scriptOf('empty slots', steps, 300));
  expect(outcome).toMatchObject({ violation: null, commits: 1 });
});
