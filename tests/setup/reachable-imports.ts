/** Follows the imports of a file. */
import { readFileSync } from 'node:fs';
import { resolveImport } from './import-rules.mjs';

/** Static and dynamic imports of code. A parser would take seconds for these hundreds of files. */
const imports =
  /^\s*(?:import|export) (?!type )(?:[^;']*? from )?'([^']+)'|\bimport\('([^']+)'\)/gm;

/** The files and packages that `entry` may load, or that it loads at once. */
export function importsReachableFrom(entry: string, when: 'ever' | 'at once' = 'ever'): string[] {
  const reached = new Set([entry]);
  for (const path of reached) {
    if (!/^src\/.*\.(ts|svelte)$/.test(path)) continue;
    for (const [, stated, called] of readFileSync(path, 'utf8').matchAll(imports)) {
      if (called && when === 'at once') continue;
      const specifier = stated ?? called ?? '';
      reached.add(resolveImport(path, specifier) ?? specifier);
    }
  }
  return [...reached];
}
