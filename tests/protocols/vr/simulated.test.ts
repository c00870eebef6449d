/** VR with a lost write and with liars; and its README against the code. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { harnessOf } from '../fixtures/harnesses.ts';
import {
  crash,
  cutLinks,
  dropMessages,
  reconnect,
  restart,
  scriptOf,
  suspectPrimary,
  write,
} from '#protocols/vr/faults/schedules.ts';
import { nonEmpty } from '../../setup/present.ts';
import { runScriptExpectingLies } from '../../runtime/simulator/checked-runs.ts';

const harness = harnessOf('vr');

test('[VRI5] a primary may start a view again with another log, if the first start never reached its disk', () => {
  const script = scriptOf(
    'a view is started twice',
    {
      100: [dropMessages('Prepare'), cutLinks([2], [0, 1])],
      160: [write(0, 'pizza')],
      190: [{ type: 'transfer', machine: 0, to: 1 }],
      220: [crash(1), cutLinks([0], [1, 2])],
      221: [reconnect([1], [2]), restart(1)],
      1_500: [write(1, 'soup')],
    },
    { disk: { delayMin: 20, delayMean: 0, lieTicks: 0 } },
  );
  const { violation, leaders, commits } = runScript({ harness }, script);
  expect(violation).toBeNull();
  expect(leaders).toBeGreaterThan(0);
  expect(commits).toBeGreaterThan(0);
});

test.each([
  ['VB1', 2, 'VRI2'],
  ['VB2', 2, 'VRI2'],
  ['VB3', 0, 'VRI5'],
  ['VB4', 2, 'VRI2'],
  ['VB5', 2, 'nothing'],
])('[%s] one liar at seat %i breaks %s', (what, machine, id) => {
  const turn: ScriptAction = {
    type: 'turn',
    machine,
    behaviour: { what, to: null, with: [], when: null },
  };
  // Only S1 and the liar S3 get the command, and only S1 knows that it is committed. Then S2 takes over.
  const script = scriptOf(what, {
    5: machine === 0 ? [turn] : [cutLinks([0], [1]), dropMessages('Commit')],
    10: [write(0, 'pizza')],
    20: [turn, { type: 'query', client: 2, key: 'lunch' }],
    200: [crash(0), ...suspectPrimary(1, 2)],
  });
  expect(runScriptExpectingLies({ harness }, script).violation?.id ?? 'nothing').toBe(id);
});

test('[VB6] one liar forces view changes without end', () => {
  const behaviour = { what: 'VB6', to: null, with: [], when: null };
  const script = scriptOf('VB6', {
    5: [{ type: 'turn', machine: 2, behaviour }],
    300: [write(0, 'pizza')],
  });
  expect(runScriptExpectingLies({ harness }, script).leaders).toBeGreaterThan(5);
});

test('the README has every rule with its functions, and each rule and scenario has a test', () => {
  const read = (...paths: string[]): string =>
    paths.map((path) => readFileSync(path, 'utf8')).join();
  const readme = read('protocols/vr/README.md');
  const code = read(
    ...['rules', 'ordering', 'view-change', 'state-transfer', 'recovery', 'replica'].map(
      (name) => `protocols/vr/${name}.ts`,
    ),
  );
  const tests = read(...listFilesUnder('tests/protocols/vr'));
  for (let i = 1; i <= 21; i++) {
    const row = readme.split('\n').find((line) => line.startsWith(`| VR${i} | `));
    const functions = row?.split('|')[3]?.match(/\w+/g) ?? [];
    for (const name of nonEmpty(functions)) expect(code).toContain(`${name}(`);
  }
  const ids = nonEmpty(readme.match(/(?<=^\| )VRS?\d+/gm) ?? []);
  expect(ids.filter((id) => !tests.includes(`[${id}]`))).toEqual([]);
});
