/** Runs the linters, the compiler, the build, Vitest and Playwright for the test runner. */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildFolder, isBuildCurrent, viteBuildArguments } from '#cli/setup/build.mjs';
import { compressFolder } from '#cli/setup/compress.mjs';
import { projectRoot } from '#cli/setup/files.mjs';
import { packageProgram } from '../programs.mjs';
import { rerunCommandFor, testStagesIn } from './options.mjs';
import { asOneTest, playwrightResult, vitestResult } from './results.mjs';

/** @typedef {import('./options.mjs').Options} Options */
/** @typedef {import('./stages.mjs').Stage} Stage */
/** @typedef {import('./results.mjs').Result} Result */
/**
 * When a program's output is shown. Programs that run beside another one show it only after a failure.
 * @typedef {'at once' | 'after a failure'} Output
 */

/** Compilers and linters make many short-lived objects. With more room for those, Node collects garbage less often. */
const largeYoungHeap = '--max-semi-space-size=64';

/**
 * Runs a program with the current Node.
 * @param {readonly string[]} args the program, and its arguments
 * @param {Output} output
 * @returns {Promise<boolean>} whether it succeeded
 */
function run(args, output) {
  const stream = output === 'at once' ? 'inherit' : 'pipe';
  const child = spawn(process.execPath, [largeYoungHeap, ...args], {
    cwd: projectRoot,
    stdio: ['ignore', stream, stream],
  });
  /** @type {Buffer[]} */
  const chunks = [];
  child.stdout?.on('data', (chunk) => chunks.push(chunk));
  child.stderr?.on('data', (chunk) => chunks.push(chunk));
  return new Promise((resolve) => {
    child.once('error', () => resolve(false));
    child.once('close', (status) => {
      if (status !== 0) process.stdout.write(Buffer.concat(chunks));
      resolve(status === 0);
    });
  });
}

/** @param {Options} options */
export async function runLint(options) {
  const cached = ['--cache', '--cache-location=node_modules/.cache/eslint/'];
  const linters = {
    Oxlint: [packageProgram('oxlint/bin/oxlint')],
    Oxfmt: [packageProgram('oxfmt/bin/oxfmt'), '--check'],
    ESLint: [packageProgram('eslint/bin/eslint.js'), 'src', 'tests', ...cached],
    Knip: [packageProgram('knip/bin/knip.js'), '--no-progress'],
  };
  /** @type {Result} */
  const result = { passed: 0, failures: [], files: [] };
  for (const [name, args] of Object.entries(linters)) {
    if (await run(args, 'after a failure')) result.passed += 1;
    else result.failures.push({ name, command: rerunCommandFor(options, ['--only', 'lint']) });
  }
  return result;
}

/**
 * Generates the types of the routes, and the file that tsconfig.json extends. The compiler and the linters need them
 * anew. For the tests it is enough that the file exists.
 * @param {Options} options
 */
export async function syncSvelteKit({ stages }) {
  const needsTypes = stages.includes('types') || stages.includes('lint');
  if (!needsTypes && existsSync(join(projectRoot, 'node_modules/$app/tsconfig.json'))) return true;
  return run([packageProgram('@sveltejs/kit/svelte-kit.js'), 'sync'], 'after a failure');
}

export async function checkTypes() {
  const args = [
    packageProgram('svelte-check/bin/svelte-check'),
    '--tsgo',
    '--tsconfig=./tsconfig.json',
    '--fail-on-warnings',
    '--output=human',
  ];
  const failure = { name: 'the check of types', command: 'npm test -- --only types' };
  return asOneTest(await run(args, 'after a failure'), failure);
}

const notBuilt = { name: 'the build of the page', command: 'npm run build' };

/** Builds the page, unless it was built from these sources. */
export async function buildPage() {
  if (isBuildCurrent()) return asOneTest(true, notBuilt);
  const succeeded = await run(viteBuildArguments, 'after a failure');
  if (succeeded) await compressFolder(buildFolder, 'quick');
  return asOneTest(succeeded, notBuilt);
}

/**
 * Runs the tests of a stage with a program that writes a report in JSON. A program that fails although its report shows
 * no failure counts as one failure. So does a stage without a test, unless paths or a name may have chosen another stage.
 * @param {Stage} stage
 * @param {Options} options
 * @param {(reportFile: string, paths: string[]) => Promise<boolean>} runTests
 * @param {(report: object, options: Options) => Result} resultOf
 * @returns {Promise<Result>}
 */
async function runStage(stage, options, runTests, resultOf) {
  const paths = options.paths.filter((path) => testStagesIn(path).includes(stage));
  // Without paths, the program would run all its tests.
  if (options.paths.length > 0 && paths.length === 0) return { passed: 0, failures: [], files: [] };
  const folder = mkdtempSync(join(tmpdir(), 'synod-test-'));
  const file = join(folder, 'report.json');
  const succeeded = await runTests(file, paths);
  const result = resultOf(existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}, options);
  rmSync(folder, { recursive: true });
  const mayBeEmpty = options.paths.length > 0 || options.name !== undefined;
  if (result.failures.length > 0 || (succeeded && (result.passed > 0 || mayBeEmpty))) return result;
  const name = `${stage}: ${succeeded ? 'no test ran' : 'an error outside of all tests'}`;
  const command = rerunCommandFor(options, ['--only', stage, ...paths]);
  return { ...result, failures: [{ name, command }] };
}

/**
 * @param {Stage} project
 * @param {Options} options
 */
export function runVitest(project, options) {
  const args = [
    packageProgram('vitest/vitest.mjs'),
    'run',
    `--config=${project === 'browser' ? 'vitest.browser.config.ts' : 'vitest.config.ts'}`,
    `--project=${project}`,
    // By default, Vitest leaves one processor free, which on two processors is half of the time.
    '--maxWorkers=100%',
    '--silent=passed-only',
    ...(process.stdout.isTTY ? [] : ['--no-color']),
    '--reporter=./tests/setup/runner/vitest-reporter.mjs',
    '--reporter=minimal',
    ...(options.name === undefined ? [] : [`--testNamePattern=${options.name}`]),
  ];
  /** @type {(file: string, paths: string[]) => Promise<boolean>} */
  const runTests = (file, paths) => run([...args, `--outputFile=${file}`, ...paths], 'at once');
  return runStage(project, options, runTests, vitestResult);
}

/** @returns {Promise<number>} an unused port */
function freePort() {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', reject);
    server.listen(0, () => {
      const address = server.address();
      server.close(() => resolve(typeof address === 'object' && address ? address.port : 0));
    });
  });
}

/**
 * Fails at once if the page could not be built.
 * @param {Options} options
 */
export async function runPlaywright(options) {
  if (!isBuildCurrent())
    return asOneTest(false, { ...notBuilt, name: 'e2e: the page is not built' });
  process.env['SYNOD_E2E_PORT'] = String(await freePort());
  process.env['SYNOD_E2E_DEV_PORT'] = String(await freePort());
  const args = [
    '--reporter=dot,json',
    '--pass-with-no-tests',
    ...(options.name === undefined ? [] : [`--grep=${options.name}`]),
    ...(options.project === undefined ? [] : ['--project', options.project]),
  ];
  /** @type {(file: string, paths: string[]) => Promise<boolean>} */
  const runTests = (file, paths) => {
    process.env['PLAYWRIGHT_JSON_OUTPUT_FILE'] = file;
    return run([packageProgram('@playwright/test/cli.js'), 'test', ...paths, ...args], 'at once');
  };
  return runStage('e2e', options, runTests, playwrightResult);
}
