/** What a run leaves behind: the durations and the failures on the screen, and every test in a file. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '#cli/setup/files.mjs';

/** @typedef {import('./results.mjs').Result} Result */
/** @typedef {Result & { title: string, ms: number }} StageResult */

const reportFolder = 'test-results/reports';
const slowestFilesMax = 10;

/** @param {Pick<Result, 'passed' | 'failures'>} result */
const formatCounts = ({ passed, failures }) => `${passed} passed, ${failures.length} failed`;

/**
 * The counts and the time of a stage, and its slowest files. Files run side by side, so their times add up to more.
 * @param {StageResult} stage
 */
export function formatStage(stage) {
  const slowest = stage.files.toSorted((a, b) => b.ms - a.ms).slice(0, slowestFilesMax);
  return [
    `${stage.title}: ${formatCounts(stage)} (${Math.round(stage.ms / 1_000)} s)`,
    ...slowest.map(({ path, ms }) => `${(ms / 1_000).toFixed(1).padStart(9)} s  ${path}`),
  ].join('\n');
}

/**
 * The last lines of a run: each failure with its command, and the count.
 * @param {readonly Result[]} results
 */
export function formatRunSummary(results) {
  const passed = results.reduce((sum, result) => sum + result.passed, 0);
  const failures = results.flatMap((result) => result.failures);
  const lines = failures.flatMap(({ name, command }) => [`Failed: ${name}`, `    ${command}`, '']);
  return [...lines, formatCounts({ passed, failures })].join('\n');
}

/**
 * Each run gets a file of its own, so that repeating one test does not replace the report of a long run.
 * @param {{ options: import('./options.mjs').Options, ms: number, stages: readonly StageResult[] }} report
 * @returns {string} the path of the file, from the project's folder
 */
export function saveReport(report) {
  // Windows allows no colon in a name.
  const path = `${reportFolder}/${new Date().toISOString().replaceAll(':', '-')}.json`;
  mkdirSync(join(projectRoot, reportFolder), { recursive: true });
  writeFileSync(join(projectRoot, path), JSON.stringify(report, null, 1));
  return path;
}
