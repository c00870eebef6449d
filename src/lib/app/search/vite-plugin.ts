/** Provides the module `virtual:search-entries`, so that a search need not load the lessons and all protocols. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';

const moduleName = 'virtual:search-entries';

/** @param docs the paths of the files in `src/docs` */
export const searchEntriesPlugin = (docs: readonly string[]): Plugin => ({
  name: 'synod-search-entries',
  resolveId: { filter: { id: new RegExp(`^${moduleName}$`) }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: new RegExp(`^\0${moduleName}$`) },
    async handler() {
      // Imported by its URL, or every lesson would be part of Vite's config, and each edit would restart the dev server.
      const { href } = pathToFileURL(resolve('src/lib/app/search/entries.ts'));
      const { collectSearchEntries } = (await import(href)) as typeof import('./entries.ts');
      return `export default ${JSON.stringify(await collectSearchEntries(docs))};`;
    },
  },
});
