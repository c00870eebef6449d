/** Nobody loads the editor or the judge who does not ask for them. `e2e/code/lazy-loading.spec.ts` checks the build itself. */
import { expect, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { importsReachableFrom } from '../setup/reachable-imports.ts';

const heavy =
  /^(@codemirror\/|@typescript\/|typescript$|sucrase$|acorn$|src\/lib\/features\/own-code\/judge\/worker-client)/;

const heavyImportsOf = (entry: string): string[] =>
  importsReachableFrom(entry, 'at once').filter((path) => heavy.test(path));

test('only the pages under #/code import the editor or the judge at once, and no page imports TypeScript', () => {
  const others = listFilesUnder('src/routes').filter(
    (file) => file.endsWith('.svelte') && !file.startsWith('src/routes/code/'),
  );
  expect([...others, 'src/lib/app/room/member-bundle.ts'].flatMap(heavyImportsOf)).toEqual([]);

  const ofCode = heavyImportsOf('src/routes/code/[...link]/+page.svelte');
  expect(ofCode).toEqual(
    expect.arrayContaining([
      '@codemirror/view',
      'src/lib/features/own-code/judge/worker-client.ts',
    ]),
  );
  expect(ofCode).not.toContain('typescript');
});
