/** The tests of modules in a browser. This file is apart, because Playwright and the page's plugins need seconds to load. */
import { playwright } from '@vitest/browser-playwright';
import { defineConfig } from 'vitest/config';
import { lightLaunchOptions } from './tests/setup/chromium.ts';
import { testFilesOf } from './tests/setup/runner/stages.mjs';
import { inEveryStage } from './vitest.config.ts';

export default defineConfig({
  test: {
    projects: [
      {
        extends: './vite.config.ts',
        test: {
          ...inEveryStage,
          name: 'browser',
          include: testFilesOf('browser', 'tests'),
          setupFiles: 'tests/setup/before-browser-file.ts',
          globalSetup: 'tests/setup/peer-server.ts',
          testTimeout: 30_000,
          // Vitest does not pass its option `--maxWorkers` on to a browser, and would use one tab on two cores.
          maxWorkers: 2,
          browser: {
            enabled: true,
            headless: true,
            screenshotFailures: false,
            provider: playwright({ launchOptions: lightLaunchOptions }),
            instances: [{ browser: 'chromium' }],
          },
        },
      },
    ],
  },
});
