/**
 * For `node --import`. It lets Node import components and modules with runes, compiled as for a server.
 * Sucrase removes their types, because Node's `stripTypeScriptTypes` prints a warning.
 */
import { readFileSync } from 'node:fs';
import { createRequire, registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';

/** The compilers are large, so they are loaded on first use. A hook cannot wait for an `import`. */
const require = createRequire(import.meta.url);

/** @param {string} filename */
function compiled(filename) {
  /** @type {typeof import('svelte/compiler')} */
  const { compile, compileModule } = require('svelte/compiler');
  const source = readFileSync(filename, 'utf8');
  const options = /** @type {const} */ ({ filename, generate: 'server' });
  if (filename.endsWith('.svelte')) return compile(source, { ...options, runes: true });
  /** @type {typeof import('sucrase')} */
  const { transform } = require('sucrase');
  const { code } = transform(source, { transforms: ['typescript'], disableESTransforms: true });
  return compileModule(code, options);
}

registerHooks({
  load(url, context, nextLoad) {
    if (!/\.svelte(\.ts)?$/.test(url)) return nextLoad(url, context);
    return { format: 'module', source: compiled(fileURLToPath(url)).js.code, shortCircuit: true };
  },
});
