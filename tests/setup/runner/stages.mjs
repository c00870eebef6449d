/** The stages of a run, and the stage of each test. It follows from the kind of the test's file, and from its folder. */
import { listFilesUnder } from '#cli/setup/files.mjs';

/** The stages whose tests Vitest runs in Node. */
export const nodeStages = /** @type {const} */ (['unit', 'tools', 'long', 'system']);
export const stages = /** @type {const} */ (['lint', 'types', ...nodeStages, 'browser', 'e2e']);
/** @typedef {typeof stages[number]} Stage */

/** These folders mirror the code of the page, the protocols and the server. */
const productFolders = /^tests\/(app|features|formats|protocols|runtime|signaling|ui)\//;

/**
 * @param {string} file from the project's folder, with `/`
 * @returns {Stage | null} `null` if the file is no test
 */
export function stageOf(file) {
  if (file.endsWith('.spec.ts')) return 'e2e';
  if (!file.endsWith('.test.ts') || file.includes('/node_modules/')) return null;
  if (file.endsWith('.browser.test.ts')) return 'browser';
  if (file.endsWith('.system.test.ts')) return 'system';
  if (file.endsWith('.long.test.ts')) return 'long';
  if (file.startsWith('tests/room-simulation/stories/basics/')) return 'unit';
  if (file.startsWith('tests/room-simulation/')) return 'long';
  return productFolders.test(file) ? 'unit' : 'tools';
}

/**
 * The files of `stage` in the file or folder `path`.
 * @param {Stage} stage
 * @param {string} path
 */
export const testFilesOf = (stage, path) =>
  listFilesUnder(path).filter((file) => stageOf(file) === stage);
