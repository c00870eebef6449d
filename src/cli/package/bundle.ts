/** Bundles the executable `synod` with all its libraries into the folder `dist`, which then needs only Node and the built page. */
import { readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'vite';
import { computeCodeVersion } from '#runtime/replay/code-version.ts';
import { licenceNoticesOf } from '../licences/notices.ts';
import { computeBuildVersion } from '../setup/build.mjs';
import { projectRoot } from '../setup/files.mjs';

const folder = join(projectRoot, 'dist');

const pathFrom = (from: string, to: string): string => relative(from, to).replaceAll('\\', '/');

/** The code for the URL of `path`, which starts at `dist`. That folder has no subfolders. */
const urlOf = (path: string): string => `new URL('${path}', import.meta.url)`;

const relativeUrl = /new URL\(\s*'(\.[^']*)',\s*import\.meta\.url,?\s*\)/g;

/**
 * Keeps `new URL('./file', import.meta.url)` right. A module, such as that of a worker, becomes a further entry. A
 * folder keeps its place in the package.
 */
const relativeUrls: Plugin = {
  name: 'synod-relative-urls',
  enforce: 'pre',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, id) {
      return code.replace(relativeUrl, (_, path: string) => {
        const target = resolve(dirname(id), path);
        if (!target.endsWith('.ts')) return urlOf(`${pathFrom(folder, target)}/`);
        const fileName = pathFrom(projectRoot, target).replaceAll('/', '-').replace(/ts$/, 'js');
        this.emitFile({ type: 'chunk', id: target, fileName, preserveSignature: 'strict' });
        return urlOf(fileName);
      });
    },
  },
};

const quickJsBinary = fileURLToPath(
  import.meta.resolve('@jitl/quickjs-wasmfile-release-sync/wasm'),
);

/** Implements the import `#quickjs` with a copy of the WebAssembly binary. */
const quickJs: Plugin = {
  name: 'synod-quickjs',
  load: {
    filter: { id: /quickjs-node\.ts$/ },
    handler() {
      const source = readFileSync(quickJsBinary);
      this.emitFile({ type: 'asset', fileName: 'quickjs.wasm', source });
      return `import { readFile } from 'node:fs/promises';
        export default () => readFile(${urlOf('quickjs.wasm')});`;
    },
  },
};

const licences: Plugin = {
  name: 'synod-licences',
  generateBundle(_options, bundle) {
    const moduleIds = Object.values(bundle).flatMap((file) =>
      file.type === 'chunk' ? file.moduleIds : [],
    );
    const source = licenceNoticesOf([...moduleIds, quickJsBinary], []);
    this.emitFile({ type: 'asset', fileName: 'licences.txt', source });
  },
};

export async function bundleExecutable(): Promise<void> {
  await build({
    root: projectRoot,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [relativeUrls, quickJs, licences],
    define: {
      __IS_INSTALLED__: 'true',
      __VERSION__: JSON.stringify(computeBuildVersion()),
      __CODE_VERSION__: JSON.stringify(computeCodeVersion()),
    },
    ssr: { noExternal: true },
    build: {
      ssr: true,
      ssrEmitAssets: true,
      target: 'node26',
      outDir: folder,
      assetsDir: '',
      rolldownOptions: {
        input: { synod: join(projectRoot, 'src/cli/package/executable.ts') },
        // ws and debug use these if they are installed.
        external: ['bufferutil', 'utf-8-validate', 'supports-color'],
        checks: { bundlerTimings: false, ineffectiveDynamicImport: false },
      },
    },
  });
}
