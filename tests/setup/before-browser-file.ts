/** Vitest loads this before each test file in a browser. */
import './strict-matchers.ts';
import { seedEachTest } from './random/seed-each-test.ts';

seedEachTest();
