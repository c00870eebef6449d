/** Nobody loads the editor or the judge who does not ask for them. `e2e/code/bytes.spec.ts` checks the build itself. */
import { expect, test } from 'vitest';
import { filesAt } from '#cli/setup/files.mjs';
import { reachedFrom } from '../../setup/reached.ts';

const heavy =
  /^(@codemirror\/|@typescript\/|typescript$|sucrase$|acorn$|src\/lib\/features\/own-code\/judge\/workers)/;

const heavyPartsOf = (entry: string): string[] =>
  reachedFrom(entry, 'at once').filter((path) => heavy.test(path));

test('only the pages under #/code import the editor or the judge at once, and no page imports TypeScript', () => {
  const others = filesAt('src/routes').filter(
    (file) => file.endsWith('.svelte') && !file.startsWith('src/routes/code/'),
  );
  expect([...others, 'src/lib/app/shell/member-page.ts'].flatMap(heavyPartsOf)).toEqual([]);

  const ofCode = heavyPartsOf('src/routes/code/[...link]/+page.svelte');
  expect(ofCode).toEqual(
    expect.arrayContaining(['@codemirror/view', 'src/lib/features/own-code/judge/workers.ts']),
  );
  expect(ofCode).not.toContain('typescript');
});
