/** The documents name only files that exist, so a move cannot leave them behind. */
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { listFilesUnder, listFolder } from '#cli/setup/files.mjs';

const inFolders = ['protocols', 'signaling', 'src', 'static', 'tests'].flatMap(listFilesUnder);
const paths = [...listFolder('.'), ...inFolders].filter((path) => !path.includes('node_modules'));
const documents = paths.filter((path) => path.endsWith('.md'));

/** The targets of links, and the names in backticks, that lead nowhere. A name may leave out its first folders. */
function missingIn(document: string, text: string): string[] {
  const links = [...text.matchAll(/\]\(([^)#:]+)(#[^)]*)?\)/g)].map(([, link = '']) => link);
  const named =
    /`(\w[\w./-]*\.(?:ts|mjs|svelte|css)|(?:src|tests|protocols|signaling)\/[\w/-]*\w)`/g;
  const names = [...text.matchAll(named)].map(([, name = '']) => name);
  return [
    ...links.filter((link) => !existsSync(posix.join(posix.dirname(document), link))),
    ...names.filter((name) => !paths.some((path) => `/${path}/`.includes(`/${name}/`))),
  ];
}

test('a wrong link and a wrong name are found', () => {
  const text =
    '[a](lib/gone) [b](lib/runtime/host) `host/gone.ts` `host/host.ts` `src/gone` `src/lib`';
  expect(missingIn('src/README.md', text)).toEqual(['lib/gone', 'host/gone.ts', 'src/gone']);
});

test('every document names only files that exist', () => {
  expect(documents).toContain('src/README.md');
  const missing = documents.flatMap((document) =>
    missingIn(document, readFileSync(document, 'utf8')).map((name) => `${document}: ${name}`),
  );
  expect(missing).toEqual([]);
});
