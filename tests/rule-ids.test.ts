/** Each id of a rule, an invariant, a scenario or a lie that a file cites is defined once, by a row of a table. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { listFilesUnder, listFolder } from '#cli/setup/files.mjs';

type TextFile = readonly [path: string, text: string];

const idPattern = /(?<![\w#%-])[A-Z]{1,4}\d+\b/g;

/** A first cell that has only ids defines them. A tick or a dash before them says whether the rule is built. */
const definingCell = /^\| (?:[✓–] )?((?:[A-Z]{1,4}\d+(?:, )?)+) \|/gmu;

/** Names that look like ids. */
const otherNames = [
  // Seats.
  /^S\d+$/,
  // Standards and programs.
  /^(BLS12|ES\d+|LEB128|SHA256|V8|X11|X86|X25519|ZIP215)$/,
  // Examples: a room's code, the names of people and bots, and ids that a test expects to be refused.
  /^(ABC234|B1|B2|G0|P0|E99|PQ2|Z9|ZZ1)$/,
];

const svgPath = /["'`]M[-\d{][^"'`]*/g;

const idsIn = (text: string): string[] => text.match(idPattern) ?? [];

function citedIn(text: string): string[] {
  const ids = new Set(idsIn(text.replace(svgPath, '')));
  return [...ids].filter((id) => !otherNames.some((name) => name.test(id)));
}

function definitionsIn(files: readonly TextFile[]): { id: string; path: string }[] {
  return files
    .filter(([path]) => path.endsWith('.md'))
    .flatMap(([path, text]) =>
      [...text.matchAll(definingCell)].flatMap(([cell]) => idsIn(cell).map((id) => ({ id, path }))),
    );
}

/** Ids that are cited and have no definition, or several. */
function definitionProblems(files: readonly TextFile[]): string[] {
  const definitions = definitionsIn(files);
  const cited = new Map(files.flatMap(([path, text]) => citedIn(text).map((id) => [id, path])));
  return [...cited].flatMap(([id, citer]) => {
    const paths = definitions.filter((one) => one.id === id).map(({ path }) => path);
    if (paths.length === 0) return [`${citer} cites ${id}: define it, or add it to otherNames`];
    return paths.length > 1 ? [`${id} is defined in ${paths.join(' and ')}`] : [];
  });
}

/** The prefixes that no row of `index` names beside a link to their document. Links start in `protocols/`. */
function missingInIndex(index: string, files: readonly TextFile[]): string[] {
  const rows = index.split('\n');
  const missing = definitionsIn(files).flatMap(({ id, path }) => {
    const prefix = id.replace(/\d+/, '');
    const link = `](${posix.relative('protocols', path)}`;
    const isListed = rows.some((row) => row.includes(link) && row.split(/\W+/).includes(prefix));
    return isListed ? [] : [`${prefix} of ${path}`];
  });
  return [...new Set(missing)];
}

describe('the check', () => {
  const readme: TextFile = ['protocols/a/README.md', '| ✓ R1 | a |\n| R2, K1 | b |\n| (R1) | c |'];

  test('lets pass: defined ids, other names, and drawings', () => {
    const code: TextFile = ['a.svelte', '// R1 and R2 (K1): S1, SHA-256. <path d="M1 2 H3" />'];
    expect(definitionProblems([readme, code])).toEqual([]);
  });

  test('bites: an id that only a sentence, a later cell or code explains', () => {
    const prose: TextFile = ['b.md', 'T3: a rule.\n| a | T4 |'];
    expect(definitionProblems([readme, prose, ['a.ts', '| T5 | a rule |']])).toEqual([
      'b.md cites T3: define it, or add it to otherNames',
      'b.md cites T4: define it, or add it to otherNames',
      'a.ts cites T5: define it, or add it to otherNames',
    ]);
  });

  test('bites: a second definition', () => {
    expect(definitionProblems([readme, ['b.md', '| K1 | another |']])).toEqual([
      'K1 is defined in protocols/a/README.md and b.md',
    ]);
  });

  test('bites: a prefix that the index has for another document', () => {
    const index = '| [a](a/README.md) | R, KS |\n| [b](b/README.md) | K |';
    expect(missingInIndex(index, [readme])).toEqual(['K of protocols/a/README.md']);
  });
});

describe('the repository', () => {
  const files = [
    ...listFolder('.'),
    ...['protocols', 'signaling', 'src', 'tests'].flatMap(listFilesUnder),
  ]
    .filter((path) => /\.(md|ts|mjs|js|svelte)$/.test(path) && !path.includes('node_modules'))
    .map((path): TextFile => [path, readFileSync(path, 'utf8')]);

  test('defines every cited id once', () => {
    expect(definitionsIn(files)).toContainEqual({ id: 'T3', path: 'SECURITY.md' });
    expect(definitionProblems(files)).toEqual([]);
  });

  test('has every prefix in its index', () => {
    const sections = readFileSync('protocols/README.md', 'utf8').split('\n## ');
    const index = sections.find((section) => section.startsWith('Where an id is defined'));
    expect(missingInIndex(index ?? '', files)).toEqual([]);
  });
});
