import { defineConfig, devices } from '@playwright/test';
import { waitTimeoutMs } from './tests/e2e/helpers/timeout.ts';
import { lightLaunchOptions } from './tests/setup/chromium.ts';
import { bySuiteSize } from './tests/setup/suite-size.ts';

// Playwright and the browsers would ask a proxy for the servers on this machine, and these tests talk to no others.
for (const name of Object.keys(process.env)) {
  if (/(^|_)proxy$/i.test(name)) Reflect.deleteProperty(process.env, name);
}

/** Free ports chosen by `npm test`; fixed ones when Playwright is started by hand. */
const builtPort = Number(process.env['SYNOD_E2E_PORT'] ?? 4273);
const devPort = Number(process.env['SYNOD_E2E_DEV_PORT'] ?? 4274);
// Layout stays the same, but the browser fills a sixteenth of the pixels. No test looks at pixels.
const deviceScaleFactor = 0.25;
const chromium = {
  ...devices['Desktop Chrome'],
  deviceScaleFactor,
  launchOptions: lightLaunchOptions,
};
const built = { ...chromium, baseURL: `http://localhost:${builtPort}` };
const builtProject = { name: 'built', testIgnore: '**/*.dev.spec.ts', use: built };
/** Playwright compiles every file that it looks into, which takes seconds. */
const quickProject = { ...builtProject, testMatch: 'main-path.spec.ts', grep: /@quick/ };
const devProject = {
  name: 'dev',
  testMatch: ['**/smoke.spec.ts', '**/*.dev.spec.ts'],
  use: { ...chromium, baseURL: `http://localhost:${devPort}` },
};

const builtServer = {
  name: 'built',
  command: `node signaling/main.ts --port ${builtPort}`,
  url: `http://localhost:${builtPort}/health`,
  gracefulShutdown: { signal: 'SIGTERM', timeout: 3_000 },
} as const;
const devServer = {
  name: 'dev',
  command: `node node_modules/vite/bin/vite.js dev --port ${devPort} --strictPort`,
  env: { SYNOD_CONDITIONS: 'synod-tests' },
  // A file of its own: the page itself may be what is broken.
  url: `http://localhost:${devPort}/favicon.svg`,
};

/** The dev server takes long to start, so `--project built` does without it. */
const namesOtherProjects = process.argv.includes('--project') && !process.argv.includes('dev');
const fullServers = namesOtherProjects ? [builtServer] : [builtServer, devServer];

export default defineConfig({
  testDir: 'tests/e2e',
  // With more on two cores, tabs stall and their protocols time out.
  workers: 2,
  retries: 0,
  // Being slow is no failure, so these limits only end a test that would wait for ever.
  timeout: 180_000,
  expect: { toPass: { timeout: waitTimeoutMs } },
  forbidOnly: true,
  // Each of hundreds of contexts would copy the whole build. This also holds for contexts that a test makes itself.
  use: { serviceWorkers: 'block' },
  // Playwright empties this folder.
  outputDir: 'test-results/e2e',
  projects: bySuiteSize({ quick: [quickProject], full: [builtProject, devProject] }),
  webServer: bySuiteSize({ quick: [builtServer], full: fullServers }),
});
