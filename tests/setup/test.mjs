/** `npm test` and `npm run test:all`. Both work on a fresh clone, and end with the line `N passed, N failed`. */
import { ensureNode } from '#cli/setup/node-version.mjs';
import { ensurePackages } from '#cli/setup/packages.mjs';
import { exitWithError, printStatus, secondsSince } from '#cli/setup/terminal.mjs';
import {
  allProgramNames,
  installPrograms,
  missingPackages,
  missingChromiumHelp,
  provideChromium,
} from './programs.mjs';
import {
  buildPage,
  checkTypes,
  runLint,
  runPlaywright,
  syncSvelteKit,
  runVitest,
} from './runner/checks.mjs';
import { helpText, parseOptions } from './runner/options.mjs';
import { formatCounts, formatRunSummary } from './runner/results.mjs';

/** @typedef {import('./runner/options.mjs').Options} Options */
/** @typedef {import('./runner/results.mjs').Result} Result */
/**
 * @typedef {object} Step
 * @property {import('./runner/options.mjs').Stage} stage
 * @property {string} title
 * @property {(options: Options) => Promise<Result>} run
 */

/**
 * Both write to .svelte-kit, so they take turns. They run beside {@link lintSteps}.
 * @type {readonly Step[]}
 */
const svelteKitSteps = [
  { stage: 'e2e', title: 'build', run: buildPage },
  { stage: 'types', title: 'types', run: checkTypes },
];

/** @type {readonly Step[]} */
const lintSteps = [{ stage: 'lint', title: 'lint', run: runLint }];

/**
 * Some tests have real timeouts, so nothing runs beside these steps. A low priority for other work would not be enough,
 * since many containers ignore it.
 * @type {readonly Step[]}
 */
const unitSteps = [{ stage: 'unit', title: 'unit', run: (options) => runVitest('unit', options) }];

/** @type {readonly Step[]} */
const chromiumSteps = [
  { stage: 'browser', title: 'browser', run: (options) => runVitest('browser', options) },
  { stage: 'e2e', title: 'e2e', run: runPlaywright },
];

/**
 * @param {readonly Step[]} steps
 * @param {Options} options
 */
const chosen = (steps, { stages }) => steps.filter(({ stage }) => stages.includes(stage));

/**
 * Runs the chosen ones of `steps`, one after the other.
 * @param {readonly Step[]} steps
 * @param {Options} options
 */
async function runInTurn(steps, options) {
  const results = [];
  for (const { title, run } of chosen(steps, options)) {
    const start = performance.now();
    const result = await run(options);
    printStatus(`${title}: ${formatCounts(result)} (${secondsSince(start)} s)`);
    results.push(result);
  }
  return results;
}

/**
 * Without a browser, these steps are one failure, with the command that installs one.
 * @param {Options} options
 * @returns {Promise<Result[]>}
 */
async function runInChromium(options) {
  if (chosen(chromiumSteps, options).length === 0) return [];
  if (provideChromium()) return runInTurn(chromiumSteps, options);
  const { reason, command } = missingChromiumHelp();
  return [{ passed: 0, failures: [{ name: `the tests in a browser. ${reason}`, command }] }];
}

function readOptions() {
  try {
    return parseOptions(process.argv.slice(2));
  } catch (error) {
    return exitWithError(`${error instanceof Error ? error.message : error}\n\n${helpText}`);
  }
}

async function main() {
  const options = readOptions();
  if (options.asksForHelp) return console.log(helpText);
  const size = options.isFull ? 'full' : 'quick';
  process.env['SYNOD_TEST_SIZE'] = size;
  process.env['SYNOD_TEST_STORIES'] = options.isFull || options.paths.length > 0 ? 'on' : 'off';
  process.env['SYNOD_TEST_SEED'] = String(options.seed);
  ensureNode();
  await ensurePackages('test');
  if (options.installsAll) installPrograms(allProgramNames);

  const start = performance.now();
  printStatus(
    `Running ${options.stages.join(', ')} at the ${size} size, with seed ${options.seed}.`,
  );
  if (!(await syncSvelteKit())) exitWithError('"svelte-kit sync" failed.');
  const sideBySide = [runInTurn(svelteKitSteps, options), runInTurn(lintSteps, options)];
  const results = [
    ...(await Promise.all(sideBySide)).flat(),
    ...(await runInTurn(unitSteps, options)),
    ...(await runInChromium(options)),
  ];

  printStatus(`In all: ${secondsSince(start)} s, with seed ${options.seed}.`);
  if (!options.isFull)
    printStatus('"npm run test:all" has the slow tests too. See tests/README.md.');
  const missing = options.installsAll ? missingPackages(allProgramNames) : '';
  if (missing !== '') printStatus(`Some tests need these packages, which are missing: ${missing}.`);
  console.log(`\n${formatRunSummary(results)}`);
  process.exitCode = results.some(({ failures }) => failures.length > 0) ? 1 : 0;
}

await main();
