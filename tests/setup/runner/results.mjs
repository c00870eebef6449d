/** Reads the reports of Vitest and Playwright, and writes the end of a run. */
import { relative } from 'node:path';
import { projectRoot } from '#cli/setup/files.mjs';
import { testNameOptionFor, rerunCommandFor } from './options.mjs';

/** @typedef {import('./options.mjs').Options} Options */
/** @typedef {{ name: string, command: string }} Failure the command repeats it, or installs what it lacks */
/** @typedef {{ passed: number, failures: Failure[] }} Result */

/**
 * @typedef {object} VitestFile
 * @property {string} name its absolute path
 * @property {string} status
 * @property {{ fullName: string, status: string }[]} assertionResults
 */

/**
 * @param {{ testResults?: VitestFile[] }} report
 * @param {Options} options
 * @returns {Result}
 */
export function vitestResult({ testResults = [] }, options) {
  /** @type {Result} */
  const result = { passed: 0, failures: [] };
  for (const { name, status, assertionResults: tests } of testResults) {
    const file = relative(projectRoot, name).replaceAll('\\', '/');
    result.passed += tests.filter((test) => test.status === 'passed').length;
    // It could not be loaded, or one of its hooks failed.
    if (status === 'failed' && !tests.some((test) => test.status === 'failed')) {
      result.failures.push({ name: file, command: rerunCommandFor(options, [file]) });
      continue;
    }
    for (const test of tests.filter((one) => one.status !== 'passed')) {
      const isSkipped = test.status !== 'failed';
      // Vitest reports the tests with other names as skipped.
      if (isSkipped && options.name !== undefined) continue;
      result.failures.push({
        name: `${file}: ${test.fullName}${isSkipped ? ' (skipped)' : ''}`,
        command: rerunCommandFor(options, [file, testNameOptionFor(test.fullName)]),
      });
    }
  }
  return result;
}

/** @typedef {{ title: string, tests: { projectName: string, status: string }[] }} Spec */
/** @typedef {{ file: string, specs: Spec[], suites?: Suite[] }} Suite */

/** @type {(suite: Suite) => Spec[]} */
const specsOf = ({ specs, suites = [] }) => [...specs, ...suites.flatMap(specsOf)];

/**
 * @param {{ suites?: Suite[] }} report
 * @param {Options} options
 * @returns {Result}
 */
export function playwrightResult({ suites = [] }, options) {
  const tests = suites.flatMap((suite) =>
    specsOf(suite).flatMap(({ title, tests }) =>
      tests.map((test) => ({ ...test, title, file: `tests/e2e/${suite.file}` })),
    ),
  );
  const failures = tests
    .filter(({ status }) => status !== 'expected')
    .map(({ file, title, projectName, status }) => ({
      name: `${file}: ${title}${status === 'skipped' ? ' (skipped)' : ''}`,
      command: rerunCommandFor(options, [file, '--project', projectName, testNameOptionFor(title)]),
    }));
  return { passed: tests.length - failures.length, failures };
}

/** @param {Result} result */
export const formatCounts = ({ passed, failures }) => `${passed} passed, ${failures.length} failed`;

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
