/** Lets the script that starts the page retry its files. Only the build runs this file. */
import { build } from 'vite';
import { buildTarget } from './browsers.mjs';

const fileLink = /\s*<link href="([^"]+)" rel="(?:modulepreload|stylesheet)">/g;
/** The end of SvelteKit's start script, which imports the router and starts it. */
const startStatements =
  /const ready = \(async [^]*?\}\)\(\);\s*ready\.then\([^]*?start\(element\);\s*\}\);/;

/** Resolves to a statement that defines the variable `loader` with the exports of `start-page.ts`. */
async function bundleLoader() {
  const entry = 'src/lib/runtime/version/start-page.ts';
  const built = await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    build: { write: false, target: buildTarget, lib: { entry, name: 'loader', formats: ['iife'] } },
  });
  const [bundle] = [built].flat();
  if (!bundle || !('output' in bundle)) throw new Error(`${entry} was not built.`);
  return bundle.output[0].code;
}

/**
 * Moves the page's files from its links into its start script.
 * @param {string} html the page as SvelteKit has written it
 * @param {readonly string[]} moreFiles further files to load before the router starts
 */
export async function withRetryingStart(html, moreFiles) {
  const files = [...html.matchAll(fileLink)].map(([, file]) => file);
  const [statements] = startStatements.exec(html) ?? [];
  if (!statements || files.length === 0) throw new Error('SvelteKit’s start script has changed.');
  const awaited = statements
    .replace('ready.then', 'await $&')
    .replace('start(element)', 'return $&');
  const list = JSON.stringify([...files, ...moreFiles]);
  const script = `(() => { ${await bundleLoader()} loader.startPage(${list}, async () => { ${awaited} }); })();`;
  return html.replaceAll(fileLink, '').replace(statements, () => script);
}
