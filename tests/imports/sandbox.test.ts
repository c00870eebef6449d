/** Where the sandbox can be loaded, by the imports of the sources. */
import { expect, test } from 'vitest';
import { sandboxWorkerPattern } from '#signaling/hosting/site.ts';
import { resolveImport } from '../setup/import-rules.mjs';
import { nonEmpty } from '../setup/present.ts';
import { readSources } from '../setup/parsed-sources.ts';

const sources = readSources().filter(({ path }) => path.startsWith('src/'));
const imports =
  /^\s*(?:import|export) (?!type )[^;]*?'([^']+)';|\bawait import\('([^']+)'\)|[>=] import\('([^']+)'\)/gm;

/** The files that load the sandbox, directly or through others. Starting a worker is no import. */
const loaders = new Set(['src/lib/runtime/sandbox/sandbox.ts']);
const imported = sources.map(({ path, text }) => {
  const specifiers = [...text.matchAll(imports)].map((found) => found[1] ?? found[2] ?? found[3]);
  return { path, others: specifiers.map((specifier) => resolveImport(path, specifier ?? '')) };
});
for (const loader of loaders) {
  for (const { path, others } of imported) if (others.includes(loader)) loaders.add(path);
}

test('no page loads the sandbox, so no file runs on the main thread', () => {
  expect([...loaders].filter((path) => path.endsWith('.svelte'))).toEqual([]);
});

test('the server lets the workers that load the sandbox compile it, and no others', () => {
  const workers = sources.map(({ path }) => path).filter((path) => path.endsWith('.worker.ts'));
  const allowed = nonEmpty(workers.filter((path) => sandboxWorkerPattern.test(path)));
  expect(allowed).toEqual(workers.filter((path) => loaders.has(path)));
});
