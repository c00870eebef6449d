/** Every test that the protocol's documents name exists under that title, and every planted mistake is listed. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listFilesUnder, listFolder } from '#cli/setup/files.mjs';
import { bugs } from '#protocols/raft/faults/bugs.ts';

const folder = new URL('../../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, folder), 'utf8');
const readme = read('protocols/raft/README.md');
const paper = read('protocols/raft/PAPER.md');

/** The text of all tests, and of the schedules whose titles become test titles. */
const titles = ['tests', 'protocols/raft/faults']
  .flatMap(listFilesUnder)
  .filter((path) => path.endsWith('.ts') && path !== 'tests/protocols/raft/documents.test.ts')
  .map(read)
  .join('\n');

/** The last cells of the rows of `text`, in all of its tables. */
function lastCells(text: string): string[] {
  const rows = text.split('\n').filter((line) => line.startsWith('| '));
  return rows.map((row) => row.split(' | ').at(-1) ?? '');
}

/** Texts between backquotes that look like a test title. */
function titlesIn(cells: readonly string[]): string[] {
  const quoted = cells.flatMap((cell) =>
    [...cell.matchAll(/`([^`]+)`/g)].map(([, title]) => title),
  );
  return quoted.filter((title) => title !== undefined).filter((title) => title.includes(' '));
}

test.each([
  ['PAPER.md', lastCells(paper), 60],
  ['scenarios', lastCells(between(readme, '## Scenarios', '## Classic mistakes')), 40],
  ['classic mistakes', lastCells(between(readme, '## Classic mistakes', '## Invariants')), 1],
] as const)('every test named in %s exists', (_where, cells, least) => {
  const named = titlesIn(cells);
  expect(named.length).toBeGreaterThanOrEqual(least);
  expect(named.filter((title) => !titles.includes(title))).toEqual([]);
});

test('every scenario of the list is ticked with a test', () => {
  const rows = between(readme, '## Scenarios', '## Classic mistakes').split('\n');
  const ticked = rows.flatMap((row) => /^\| ✓ RS(\d+) \|.*`/.exec(row)?.[1] ?? []).map(Number);
  const gaps = [5, 15, 16, 29];
  const all = Array.from({ length: 41 }, (_, i) => i + 1).filter((i) => !gaps.includes(i));
  expect(ticked).toEqual(all);
});

test('the table of classic mistakes names every planted bug once, and no other', () => {
  const named = lastCells(between(readme, '## Classic mistakes', '## Invariants'))
    .flatMap((cell) => [...cell.matchAll(/`([a-z-]+)`/g)].map(([, name]) => name))
    .sort();
  expect(named).toEqual(bugs.map(({ name }) => name).sort());
});

test('every function, type and file that the guide for readers names exists', () => {
  const files = ['protocols/raft/', 'protocols/shared/log/'].flatMap((area) =>
    listFolder(area)
      .filter((name) => name.endsWith('.ts'))
      .map((name) => area + name),
  );
  const words = new Set(files.flatMap((path) => read(path).split(/\W+/)));
  const guide = between(readme, '## What to read first', '## Files');
  const named = [...guide.matchAll(/`([\w.]+)`/g)].flatMap(([, name]) => name ?? []);
  expect(named).toContain('onAppendEntries');
  const exists = (name: string) => words.has(name) || files.includes(`protocols/raft/${name}`);
  expect(named.filter((name) => !exists(name))).toEqual([]);
});

function between(text: string, from: string, to: string): string {
  return text.slice(text.indexOf(from), text.indexOf(to));
}
