/** The tests that run in Node. Those in a browser have vitest.browser.config.ts. */
import { defineConfig } from 'vitest/config';
import { defaultSeed } from './tests/setup/random/default-seed.mjs';
import { nodeStages, testFilesOf } from './tests/setup/runner/stages.mjs';

// With this variable, `fetch` would ask a proxy for the servers of the tests.
delete process.env['NODE_USE_ENV_PROXY'];

/** By default `expect.poll` gives up after a second, and a busy machine can stall for longer. */
const poll = { timeout: 15_000 };
const seed = Number(process.env['SYNOD_TEST_SEED'] ?? defaultSeed);
export const inEveryStage = { expect: { requireAssertions: true, poll }, provide: { seed } };

const inNode = {
  ...inEveryStage,
  // Being slow is no failure, so these only end a test that would wait for ever.
  testTimeout: 300_000,
  hookTimeout: 300_000,
  // So each module is compiled once, not once for each file.
  isolate: false,
  setupFiles: 'tests/setup/before-node-file.ts',
  // Node imports the modules itself. With Vite's runner, each call of an imported function calls a getter.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [
    '--import=./tests/setup/svelte-loader.mjs',
    // Adds the protocols that only tests have.
    '--conditions=synod-tests',
    // Node's `sessionStorage` would pass values from one file to the next, and its `localStorage` prints a warning.
    '--no-webstorage',
    // Many protocols run through the same code, so V8 compiles it again and again. Less inlining saved 12 % of the
    // processor time of six test files (Node 20).
    '--max-inlined-bytecode-size-cumulative=150',
    // Simulations make many short-lived objects. With more room for those, Node collects garbage less often.
    '--max-semi-space-size=64',
  ],
};

export default defineConfig({
  test: {
    projects: nodeStages.map((name) => ({
      test: { ...inNode, name, include: testFilesOf(name, 'tests') },
    })),
  },
});
