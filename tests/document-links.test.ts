/** The documents cite only files and names that exist, so a rename cannot miss them. Users need only their own guides. */
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { listFilesUnder, listFolder } from '#cli/setup/files.mjs';

const inFolders = ['protocols', 'signaling', 'src', 'static', 'tests'].flatMap(listFilesUnder);
const paths = [...listFolder('.'), ...inFolders].filter((path) => !path.includes('node_modules'));
const documents = paths.filter((path) => path.endsWith('.md'));

/** The links within the repository, with their paths from its root. */
function linksIn(document: string, text: string): { path: string; anchor: string }[] {
  return [...text.matchAll(/\]\(([^)#:]*)(?:#([^)]*))?\)/g)].map(([, link, anchor = '']) => ({
    path: link ? posix.join(posix.dirname(document), link) : document,
    anchor,
  }));
}

/** The targets of links, and the names in backticks, that lead nowhere. A name may leave out its first folders. */
function missingIn(document: string, text: string): string[] {
  const targets = linksIn(document, text).map(({ path }) => path);
  const named =
    /`(\w[\w./-]*\.(?:ts|mjs|svelte|css)|(?:src|tests|protocols|signaling)\/[\w/-]*\w)`/g;
  const names = [...text.matchAll(named)].map(([, name = '']) => name);
  return [
    ...targets.filter((path) => !existsSync(path)),
    ...names.filter((name) => !paths.some((path) => `/${path}/`.includes(`/${name}/`))),
  ];
}

test('a wrong link and a wrong name are found', () => {
  const text =
    '[a](lib/gone) [b](lib/runtime/host) `host/gone.ts` `host/host.ts` `src/gone` `src/lib`';
  expect(missingIn('src/README.md', text)).toEqual(['src/lib/gone', 'host/gone.ts', 'src/gone']);
});

test('every document names only files that exist', () => {
  expect(documents).toContain('src/README.md');
  const missing = documents.flatMap((document) =>
    missingIn(document, readFileSync(document, 'utf8')).map((name) => `${document}: ${name}`),
  );
  expect(missing).toEqual([]);
});

test('every camelCase name that a document cites occurs in the code', () => {
  const sources = paths.filter((path) => /\.(ts|m?js|svelte)$/.test(path));
  const words = new Set(sources.flatMap((path) => readFileSync(path, 'utf8').match(/\w+/g) ?? []));
  const missing = documents.flatMap((document) =>
    (readFileSync(document, 'utf8').match(/(?<=`[\w.]*)\b\w*[a-z][A-Z]\w*(?=[\w.]*[`(])/g) ?? [])
      .filter((name) => !words.has(name))
      .map((name) => `${document}: ${name}`),
  );
  expect(missing).toEqual([]);
});

const guides = documents.filter((path) => path.startsWith('src/docs/'));

/** The anchors that GitHub gives to the headings of a document. */
function anchorsOf(document: string): string[] {
  const headings = readFileSync(document, 'utf8').match(/(?<=^#+ ).*/gm) ?? [];
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

describe.each(['README.md', 'SECURITY.md', ...guides])('%s, which users read,', (document) => {
  const text = readFileSync(document, 'utf8');
  const links = linksIn(document, text);

  test('sends nobody into src/lib', () => {
    expect(links.filter(({ path }) => path.startsWith('src/lib'))).toEqual([]);
    expect(text).not.toContain('src/lib');
  });

  test('links only to headings that exist', () => {
    const broken = links.filter(({ path, anchor }) => anchor && !anchorsOf(path).includes(anchor));
    expect(broken).toEqual([]);
  });
});

test('the index of guides lists them all', () => {
  const index = 'src/docs/README.md';
  const listed = linksIn(index, readFileSync(index, 'utf8')).map(({ path }) => path);
  expect(guides.filter((guide) => !listed.includes(guide))).toEqual([index]);
});
