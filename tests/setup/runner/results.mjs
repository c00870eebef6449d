/** Reads the reports of Vitest and Playwright. */
import { testNameOptionFor, rerunCommandFor } from './options.mjs';

/** @typedef {import('./options.mjs').Options} Options */
/** @typedef {{ name: string, command: string }} Failure the command repeats it, or installs what it lacks */
/** @typedef {{ name: string, state: string, ms: number }} TimedTest */
/** @typedef {{ path: string, ms: number, tests: TimedTest[] }} TimedFile the path starts at the project's folder */
/** @typedef {{ passed: number, failures: Failure[], files: TimedFile[] }} Result */

/**
 * A check without a count of its own counts as one test.
 * @param {boolean} succeeded
 * @param {Failure} failure
 * @returns {Result}
 */
export const asOneTest = (succeeded, failure) => ({
  passed: succeeded ? 1 : 0,
  failures: succeeded ? [] : [failure],
  files: [],
});

/** @typedef {TimedFile & { state: string }} VitestFile */

/**
 * @param {{ files?: VitestFile[] }} report from vitest-reporter.mjs
 * @param {Options} options
 * @returns {Result}
 */
export function vitestResult({ files = [] }, options) {
  /** @type {Result} */
  const result = { passed: 0, failures: [], files };
  for (const { path, state, tests } of files) {
    result.passed += tests.filter((test) => test.state === 'passed').length;
    // It could not be loaded, or one of its hooks failed.
    if (state === 'failed' && !tests.some((test) => test.state === 'failed')) {
      result.failures.push({ name: path, command: rerunCommandFor(options, [path]) });
      continue;
    }
    for (const test of tests.filter((one) => one.state !== 'passed')) {
      const isSkipped = test.state !== 'failed';
      // Vitest reports the tests with other names as skipped.
      if (isSkipped && options.name !== undefined) continue;
      result.failures.push({
        name: `${path}: ${test.name}${isSkipped ? ' (skipped)' : ''}`,
        command: rerunCommandFor(options, [path, testNameOptionFor(test.name)]),
      });
    }
  }
  return result;
}

/** @typedef {{ projectName: string, status: string, results: { duration: number }[] }} SpecRun */
/** @typedef {{ title: string, tests: SpecRun[] }} Spec */
/** @typedef {{ file: string, specs: Spec[], suites?: Suite[] }} Suite */

/** @type {(suite: Suite) => Spec[]} */
const specsOf = ({ specs, suites = [] }) => [...specs, ...suites.flatMap(specsOf)];

/** @param {Suite} suite of a whole file */
function playwrightFileOf(suite) {
  const tests = specsOf(suite).flatMap(({ title, tests }) =>
    tests.map(({ projectName, status, results }) => ({
      name: title,
      project: projectName,
      state: status === 'expected' ? 'passed' : status,
      ms: results[0]?.duration ?? 0,
    })),
  );
  const ms = tests.reduce((sum, test) => sum + test.ms, 0);
  return { path: `tests/e2e/${suite.file}`, ms, tests };
}

/**
 * @param {{ suites?: Suite[] }} report
 * @param {Options} options
 * @returns {Result}
 */
export function playwrightResult({ suites = [] }, options) {
  const files = suites.map(playwrightFileOf);
  const tests = files.flatMap(({ path, tests }) => tests.map((test) => ({ ...test, path })));
  const failures = tests
    .filter(({ state }) => state !== 'passed')
    .map(({ path, name, project, state }) => ({
      name: `${path}: ${name}${state === 'skipped' ? ' (skipped)' : ''}`,
      command: rerunCommandFor(options, [path, '--project', project, testNameOptionFor(name)]),
    }));
  return { passed: tests.length - failures.length, failures, files };
}

/**
 * One failure for a name that has chosen no test. Without a name, one for each such path.
 * @param {readonly Result[]} results of all stages
 * @param {Options} options
 * @returns {Result[]}
 */
export function resultsOfEmptyChoices(results, { name, paths }) {
  if (results.some(({ failures }) => failures.length > 0)) return [];
  const passedFiles = results
    .flatMap(({ files }) => files)
    .filter(({ tests }) => tests.some(({ state }) => state === 'passed'));
  /** @param {string} choice */
  const failureOf = (choice) =>
    asOneTest(false, {
      name: `no test ran for "${choice}"; --full has more, and --release has all`,
      command: 'npm test -- --help',
    });
  if (name !== undefined) return passedFiles.length > 0 ? [] : [failureOf(name)];
  return paths
    .filter((path) => !passedFiles.some((file) => `${file.path}/`.startsWith(`${path}/`)))
    .map(failureOf);
}
