/** A Vite plugin that changes which requests the page makes for its code. */
import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const helper = JSON.stringify(normalizePath(resolve('src/lib/runtime/version/preload-helper.ts')));
const versionCheck = 'void updated.check();';

export const loadingPlugin: Plugin = {
  name: 'synod-loading',
  apply: 'build',
  enforce: 'pre',
  applyToEnvironment: ({ name }) => name === 'client',
  // Vite lists no files for an import that needs only one.
  config: () => ({
    build: {
      modulePreload: {
        resolveDependencies: (file, files) => (files.includes(file) ? files : [file, ...files]),
      },
    },
  }),
  load: {
    filter: { id: /^\0vite\/preload-helper\.js$/ },
    handler: () =>
      `export { importWithRetry as __vitePreload, importThunk as __vitePreloadThunk } from ${helper};`,
  },
  // SvelteKit asks for the version whenever a tab is shown or gets the focus, and has no option against that. We use no
  // such answer, and each unlocked phone would cost two requests.
  transform: {
    filter: { id: /[\\/]kit[\\/]src[\\/]runtime[\\/]client[\\/]client\.js/ },
    handler(code) {
      if (!code.includes(versionCheck)) this.error('SvelteKit’s check of the version has changed.');
      return code.replaceAll(versionCheck, '');
    },
  },
};
