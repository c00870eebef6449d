import { sveltekit } from '@sveltejs/kit/vite';
import { defaultClientConditions, defineConfig, type Plugin, type Rolldown } from 'vite';
import svelteConfig from './svelte.config.mjs';
import { computeCodeVersion } from './src/lib/runtime/replay/code-version.ts';
import { chunkSplittingPlugin } from './src/lib/app/shell/vite-plugin.ts';
import { lazyWorkerGroups } from './src/lib/app/shell/lazy-chunks.ts';
import { embedPlugin } from './src/lib/app/embed/vite-plugin.ts';
import { guidesPlugin } from './src/lib/app/guides/vite-plugin.ts';
import { searchEntriesPlugin } from './src/lib/app/search/vite-plugin.ts';
import { listFilesUnder } from './src/cli/setup/files.mjs';
import { licencePlugins } from './src/cli/licences/vite-plugin.ts';
import { expandMediaQueries } from './src/lib/ui/base/kit/styles/media.ts';
import { peerJsWithoutServers } from './src/lib/runtime/mesh/webrtc/vite-plugin.ts';
import { raftApiPlugin } from './src/lib/runtime/sandbox/vite-plugin.ts';
import { buildTarget } from './src/lib/runtime/version/browsers.mjs';
import { loadingPlugin } from './src/lib/runtime/version/loading-plugin.ts';
import { fileListPlugins } from './src/lib/runtime/version/vite-plugin.ts';
import { signalingPlugin } from './signaling/vite-plugin.ts';

/** SvelteKit warns of a layout that does not render its children. */
const emptyPage = '<script>const { children } = $props();</script>{@render children()}';

/**
 * SvelteKit also builds every page for a server. With hash routes no server draws one, so there they may be empty.
 * That saves 11 of the build's 41 s of processor time.
 */
const emptyServerPages: Plugin = {
  name: 'synod-empty-server-pages',
  apply: 'build',
  enforce: 'pre',
  applyToEnvironment: ({ name }) => name === 'ssr',
  load: { filter: { id: /\/\+\w+\.svelte$/ }, handler: () => emptyPage },
};

/**
 * WebKit runs the entry of a module worker a second time when another file imports it. The second copy then takes over
 * `onmessage`, and the first hears nothing more. So the modules that an entry imports go into one file of their own,
 * which the files that load on demand import instead.
 */
const workerProgram: Rolldown.CodeSplittingGroup = {
  name: 'program',
  tags: ['$initial'],
  test: (id) => !id.endsWith('.worker.ts'),
  // The clock's worker is tiny and loads nothing on demand. It stays one file, which saves a guest a round trip.
  minSize: 20_000,
};

const workerChunks: Plugin = {
  name: 'synod-worker-chunks',
  outputOptions: (options) => ({
    ...options,
    codeSplitting: { groups: [workerProgram, ...lazyWorkerGroups()] },
  }),
};

/** Makes libsodium one file for all workers. The list of a member's files finds it by its name. */
const sodiumChunk: Plugin = {
  name: 'synod-sodium-chunk',
  // Only Node reaches this call. The bundler's helper for it would make the file differ from worker to worker.
  transform: {
    filter: { id: /\/libsodium\.mjs$/ },
    handler: (code) => code.replace('require("crypto")', 'undefined'),
  },
  outputOptions(options) {
    const pattern = String(options.chunkFileNames);
    const chunkFileNames = ({ name }: Rolldown.PreRenderedChunk): string =>
      name === 'libsodium-wrappers' ? pattern.replace('[hash]', 'libsodium-[hash]') : pattern;
    return { ...options, chunkFileNames };
  },
};

const version = svelteConfig.version?.name ?? '';
const fileLists = fileListPlugins(version);
const preBundledPackages = ['simple-peer', 'peerjs'];
const licences = licencePlugins(preBundledPackages);
/** A slow machine is no reason for a warning. */
const checks = { bundlerTimings: false };

export default defineConfig({
  plugins: [
    emptyServerPages,
    sveltekit(svelteConfig),
    signalingPlugin(),
    embedPlugin(),
    guidesPlugin,
    searchEntriesPlugin(listFilesUnder('src/docs')),
    chunkSplittingPlugin(),
    loadingPlugin,
    raftApiPlugin(),
    peerJsWithoutServers,
    fileLists.page,
    licences.page,
  ],
  // simple-peer's main entry expects Node's globals; its own browser bundle does not.
  resolve: {
    alias: { 'simple-peer': 'simple-peer/simplepeer.min.js' },
    // The condition `synod-tests` adds the protocols that exist only for tests.
    conditions: [
      ...(process.env['SYNOD_CONDITIONS']?.split(',') ?? []),
      ...defaultClientConditions,
    ],
  },
  css: {
    postcss: {
      plugins: [
        {
          postcssPlugin: 'named-media-queries',
          AtRule: { media: (rule) => void (rule.params = expandMediaQueries(rule.params)) },
        },
      ],
    },
  },
  worker: {
    format: 'es',
    plugins: () => [fileLists.worker, licences.worker, workerChunks, sodiumChunk],
    rolldownOptions: {
      // Workers share modules, and one worker needs at once what another loads on demand.
      checks: { ...checks, ineffectiveDynamicImport: false },
    },
  },
  define: {
    __VERSION__: JSON.stringify(version),
    __CODE_VERSION__: JSON.stringify(computeCodeVersion()),
  },
  build: {
    target: buildTarget,
    // The code of a room is one chunk. Every room needs all of it, so splitting it would save nothing.
    chunkSizeWarningLimit: 800,
    reportCompressedSize: false,
    rolldownOptions: { checks },
  },
  // Listed here, because Vite finds the packages that only a worker imports too late, and then reloads the page.
  optimizeDeps: {
    include: [
      '@exodus/bytes/base64.js',
      '@exodus/bytes/encoding-lite.js',
      '@noble/ciphers/chacha.js',
      '@noble/ciphers/utils.js',
      '@noble/curves/bls12-381.js',
      '@noble/curves/ed25519.js',
      '@noble/hashes/hkdf.js',
      '@noble/hashes/sha2.js',
      '@noble/hashes/sha3.js',
      '@noble/hashes/utils.js',
      'acorn',
      '@typescript/vfs',
      'crc-32',
      'fflate',
      'idb',
      'libsodium-wrappers',
      'minisearch',
      'peerjs',
      'pure-rand/generator/xoroshiro128plus',
      'simple-peer',
      'stemmer',
      'sucrase',
      'typescript',
      'uqr',
      'valibot',
    ],
  },
  // The protocol cores and the signaling schema lie outside src.
  server: { fs: { allow: ['protocols', 'signaling', 'src'] } },
});
