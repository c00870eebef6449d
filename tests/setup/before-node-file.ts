/** Vitest loads this anew before each test file in Node, but not what it imports. So it is the only set-up file, and short. */
import './strict-matchers.ts';
import './random/node-sources.ts';
import { clearTimersAfterFile } from './clear-timers.ts';
import { seedEachTest } from './random/seed-each-test.ts';

seedEachTest();
clearTimersAfterFile();
