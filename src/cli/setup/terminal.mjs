/**
 * Output and child processes for the setup. This folder imports only Node's built-in modules, because the packages may not
 * be installed yet. Every slow stage prints a line, and every error says what to do.
 */
import { spawnSync } from 'node:child_process';
import { projectRoot } from './files.mjs';

/** @param {readonly string[]} args */
export const asksForHelp = (args) => args.includes('--help') || args.includes('-h');

/** @param {string} line */
export const printStatus = (line) => console.log(`- ${line}`);

/** @param {number} start from `performance.now()` */
export const secondsSince = (start) => Math.round((performance.now() - start) / 1_000);

/**
 * Prints one line for a stage: its title at once, and its time when `work` has ended.
 * @param {string} title
 * @param {() => unknown} work
 */
export async function runSetupStage(title, work) {
  const start = performance.now();
  process.stdout.write(`- ${title} ... `);
  await work();
  console.log(`${secondsSince(start)} s`);
}

/**
 * Ends the process with a sentence that says what to do.
 * @param {string} sentence
 * @returns {never}
 */
export function exitWithError(sentence) {
  console.error(`\n${sentence}`);
  process.exit(1);
}

/**
 * Runs a command in the project's folder. Only its errors and warnings are shown.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 * @returns {boolean} whether it succeeded
 */
export const runQuietly = (command, args, options) =>
  spawnSync(command, args, { cwd: projectRoot, stdio: ['ignore', 'ignore', 'inherit'], ...options })
    .status === 0;
