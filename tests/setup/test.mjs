/** `npm test` and `npm run test:all`. Both work on a fresh clone, and end with the line `N passed, N failed`. */
import { ensureNode } from '#cli/setup/node-version.mjs';
import { ensurePackages } from '#cli/setup/packages.mjs';
import { exitWithError, printStatus, secondsSince } from '#cli/setup/terminal.mjs';
import {
  allProgramNames,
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
import { formatRunSummary, formatStage, saveReport } from './runner/report.mjs';
import { asOneTest, resultsOfEmptyChoices } from './runner/results.mjs';
import { nodeStages } from './runner/stages.mjs';

/** @typedef {import('./runner/options.mjs').Options} Options */
/** @typedef {import('./runner/results.mjs').Result} Result */
/**
 * @typedef {object} Step
 * @property {import('./runner/stages.mjs').Stage} stage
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
const nodeSteps = nodeStages.map((stage) => ({
  stage,
  title: stage,
  run: (options) => runVitest(stage, options),
}));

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

/** @param {number} start from `performance.now()` */
const millisecondsSince = (start) => Math.round(performance.now() - start);

/**
 * Runs the chosen ones of `steps`, one after the other.
 * @param {readonly Step[]} steps
 * @param {Options} options
 */
async function runInTurn(steps, options) {
  const results = [];
  for (const { title, run } of chosen(steps, options)) {
    const start = performance.now();
    const result = { title, ...(await run(options)), ms: millisecondsSince(start) };
    printStatus(formatStage(result));
    results.push(result);
  }
  return results;
}

/**
 * Without a browser, its steps are one failure, with the command that installs one.
 * @param {Options} options
 * @returns {Result[]}
 */
function resultsWithoutChromium(options) {
  if (chosen(chromiumSteps, options).length === 0) return [];
  const { reason, command } = missingChromiumHelp();
  return [asOneTest(false, { name: `the tests in a browser. ${reason}`, command })];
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
  process.env['SYNOD_TEST_SIZE'] = options.size;
  process.env['SYNOD_TEST_SEED'] = String(options.seed);
  ensureNode();
  await ensurePackages('test');
  // This may ask a question, so it comes before the slow steps.
  const needsPrograms = options.installsAll || chosen(chromiumSteps, options).length > 0;
  const hasChromium = needsPrograms && provideChromium(options);

  const start = performance.now();
  printStatus(
    `Running ${options.stages.join(', ')} at the ${options.size} size, with seed ${options.seed}.`,
  );
  if (!(await syncSvelteKit())) exitWithError('"svelte-kit sync" failed.');
  const sideBySide = [runInTurn(svelteKitSteps, options), runInTurn(lintSteps, options)];
  const stages = [
    ...(await Promise.all(sideBySide)).flat(),
    ...(await runInTurn(nodeSteps, options)),
    ...(hasChromium ? await runInTurn(chromiumSteps, options) : []),
  ];
  /** @type {Result[]} */
  const results = [...stages, ...(hasChromium ? [] : resultsWithoutChromium(options))];
  results.push(...resultsOfEmptyChoices(results, options));

  const reportPath = saveReport({ options, ms: millisecondsSince(start), stages });
  printStatus(`In all: ${secondsSince(start)} s. The time of each test is in ${reportPath}.`);
  if (options.size === 'quick') printStatus('tests/README.md says which commands run more.');
  const missing = options.installsAll ? missingPackages(allProgramNames) : '';
  if (missing !== '') printStatus(`Some tests need these packages, which are missing: ${missing}.`);
  console.log(`\n${formatRunSummary(results)}`);
  process.exitCode = results.some(({ failures }) => failures.length > 0) ? 1 : 0;
}

await main();
