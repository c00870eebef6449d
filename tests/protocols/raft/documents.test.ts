/** Raft's documents name only code that exists, and each of their scenarios has a test. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listFilesUnder, listFolder } from '#cli/setup/files.mjs';

const read = (path: string): string => readFileSync(path, 'utf8');
const readme = read('protocols/raft/README.md');

test('every scenario has a test with its id in the title', () => {
  const scenarios = readme.match(/(?<=^\| )RS\d+/gm) ?? [];
  const tests = ['tests/protocols', 'tests/runtime/simulator'].flatMap(listFilesUnder).map(read);
  const tags = tests.flatMap((text) => text.match(/(?<=['"`])\[[\w, ]+\](?= )/g) ?? []);
  const tested = new Set(tags.flatMap((tag) => tag.match(/\w+/g) ?? []));
  expect(scenarios.length).toBeGreaterThanOrEqual(37);
  expect(scenarios.filter((id) => !tested.has(id))).toEqual([]);
});

const guide = readme.slice(readme.indexOf('## What to read first'), readme.indexOf('## Glossary'));
const core = ['raft', 'shared/log'];

test.each([
  ['the guide for readers', guide, core],
  [
    'PAPER.md',
    read('protocols/raft/PAPER.md'),
    [...core, 'raft/faults', 'shared/contract', 'shared/contract/service'],
  ],
])('every function, type and file that %s names exists', (_where, text, folders) => {
  const files = folders.flatMap((folder) =>
    listFolder(`protocols/${folder}`)
      .filter((name) => name.endsWith('.ts'))
      .map((name) => `protocols/${folder}/${name}`),
  );
  const words = new Set(files.flatMap((path) => read(path).split(/\W+/)));
  const named = [...text.matchAll(/`([\w.]+)`/g)].flatMap(([, name]) => name ?? []);
  expect(named).toContain('appendAsLeader');
  const exists = (name: string) => words.has(name) || files.includes(`protocols/raft/${name}`);
  expect(named.filter((name) => !exists(name))).toEqual([]);
});
