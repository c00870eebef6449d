import { sveltekit } from '@sveltejs/kit/vite';
import { defaultClientConditions, defineConfig } from 'vite';
import { codeVersionNow } from './src/lib/replay/code-version.ts';
import { signalingPlugin } from './signaling/vite-plugin.ts';

export default defineConfig({
  plugins: [sveltekit(), signalingPlugin()],
  // simple-peer's main entry expects Node's globals; its own browser bundle does not.
  resolve: {
    alias: { 'simple-peer': 'simple-peer/simplepeer.min.js' },
    // `synod-tests` brings the protocols that only tests have.
    conditions: [
      ...(process.env['SYNOD_CONDITIONS']?.split(',') ?? []),
      ...defaultClientConditions,
    ],
  },
  worker: { format: 'es' },
  define: { __CODE_VERSION__: JSON.stringify(codeVersionNow()) },
  // What every room needs is one chunk, which no screen waits for: splitting it would save nobody anything.
  build: { chunkSizeWarningLimit: 700 },
  // Named here, because those that only a worker imports are found too late, and finding one reloads the page.
  optimizeDeps: {
    include: [
      '@noble/ciphers/chacha.js',
      '@noble/curves/ed25519.js',
      '@noble/hashes/hkdf.js',
      '@noble/hashes/sha2.js',
      '@noble/hashes/utils.js',
      'idb',
      'peerjs',
      'simple-peer',
      'uqr',
      'valibot',
    ],
  },
  // The protocol cores and the signaling schema lie outside src.
  server: { fs: { allow: ['lessons', 'protocols', 'signaling', 'src'] } },
});
