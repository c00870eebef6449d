/**
 * Runs a TypeScript program that needs the built page and a Chromium. Works on a fresh clone:
 * `node tests/setup/with-browser.mjs tests/bench/live/main.ts [options of the program]`.
 */
import { pathToFileURL } from 'node:url';
import { ensureBuild } from '#cli/setup/build.mjs';
import { asksForHelp } from '#cli/setup/terminal.mjs';
import { ensureChromium } from './programs.mjs';
import './register.mjs';

const [program, ...options] = process.argv.slice(2);
if (program === undefined) throw new Error('Name a program to run.');
if (!asksForHelp(options)) {
  await ensureBuild();
  ensureChromium();
}
process.argv.splice(1, process.argv.length, program, ...options);
await import(pathToFileURL(program).href);
