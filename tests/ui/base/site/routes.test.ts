/** No page escapes the test of all pages. */
import { basename, dirname } from 'node:path';
import { expect, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { pagesByRoute } from '../../../e2e/helpers/pages.ts';

test('the list of pages has every route', () => {
  const files = listFilesUnder('src/routes').map((file) => file.slice('src/routes/'.length));
  const routes = files.filter((file) => basename(file) === '+page.svelte').map(dirname);
  expect(Object.keys(pagesByRoute).toSorted()).toEqual(routes.toSorted());
});
