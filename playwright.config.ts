import { defineConfig, devices } from '@playwright/test';
import { lightLaunch } from './tests/setup/chromium.ts';

/** Free ports chosen by `npm test`; fixed ones when Playwright is started by hand. */
const builtPort = Number(process.env['SYNOD_E2E_PORT'] ?? 4273);
const devPort = Number(process.env['SYNOD_E2E_DEV_PORT'] ?? 4274);
// Layout stays the same, but the browser fills a sixteenth of the pixels. No test looks at pixels.
const deviceScaleFactor = 0.25;
const chromium = { ...devices['Desktop Chrome'], deviceScaleFactor, launchOptions: lightLaunch };
const built = { ...chromium, baseURL: `http://localhost:${builtPort}` };
const waiting = ['**/lessons.spec.ts'];

export default defineConfig({
  testDir: 'tests/e2e',
  // With more on two cores, tabs stall and their protocols time out.
  workers: 2,
  retries: 0,
  timeout: 60_000,
  forbidOnly: true,
  outputDir: 'test-results',
  projects: [
    // First, because these wait for minutes: at the end, nothing would run beside them.
    { name: 'waiting', testMatch: waiting, use: built },
    {
      name: 'built',
      testIgnore: ['**/*.dev.spec.ts', ...waiting],
      use: built,
    },
    {
      name: 'dev',
      testMatch: ['**/smoke.spec.ts', '**/*.dev.spec.ts'],
      use: { ...chromium, baseURL: `http://localhost:${devPort}` },
    },
  ],
  webServer: [
    {
      name: 'built',
      command: `node --import @oxc-node/core/register signaling/main.ts --port ${builtPort}`,
      url: `http://localhost:${builtPort}/health`,
      gracefulShutdown: { signal: 'SIGTERM', timeout: 3_000 },
    },
    {
      name: 'dev',
      command: `node node_modules/vite/bin/vite.js dev --port ${devPort} --strictPort`,
      env: { SYNOD_CONDITIONS: 'synod-tests' },
      // A file of its own: the page itself may be what is broken.
      url: `http://localhost:${devPort}/favicon.svg`,
    },
  ],
});
