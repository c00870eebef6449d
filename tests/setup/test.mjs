/** `npm test` and `npm run test:all`. Both work on a fresh clone, and end with the line `N passed, N failed`. */
import { join } from 'node:path';
import { projectRoot } from '#cli/setup/files.mjs';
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
/** @typedef {import('./runner/report.mjs').StageResult} StageResult */
/**
 * @typedef {object} Step
 * @property {import('./runner/stages.mjs').Stage} stage
 * @property {string} title
 * @property {(options: Options) => Promise<Result>} run
 */

/**
 * @param {import('./runner/stages.mjs').Stage} stage
 * @returns {Step}
 */
const vitestStep = (stage) => ({
  stage,
  title: stage,
  run: (options) => runVitest(stage, options),
});

/**
 * These lists run side by side, and the steps of each take turns. Build and types both write to .svelte-kit.
 * @type {readonly (readonly Step[])[]}
 */
const stepsSideBySide = [
  [
    { stage: 'e2e', title: 'build', run: buildPage },
    { stage: 'types', title: 'types', run: checkTypes },
  ],
  [{ stage: 'lint', title: 'lint', run: runLint }],
  [vitestStep('unit'), vitestStep('tools')],
];

/**
 * The other stages in Node. Some of their tests wait for real timeouts, so nothing runs beside them, or beside
 * {@link chromiumSteps}. A low priority for other work would not be enough, since many containers ignore it.
 * @type {readonly Step[]}
 */
const stepsAlone = nodeStages
  .filter((stage) => !stepsSideBySide.flat().some((step) => step.stage === stage))
  .map(vitestStep);

/** @type {readonly Step[]} */
const chromiumSteps = [vitestStep('browser'), { stage: 'e2e', title: 'e2e', run: runPlaywright }];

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
 * @param {(result: StageResult) => void} [onResult]
 */
async function runInTurn(steps, options, onResult) {
  const results = [];
  for (const { title, run } of chosen(steps, options)) {
    const start = performance.now();
    const result = { title, ...(await run(options)), ms: millisecondsSince(start) };
    onResult?.(result);
    results.push(result);
  }
  return results;
}

/** @param {StageResult} result */
const printStage = (result) => printStatus(formatStage(result));

/**
 * Prints the results only at the end. Earlier, they would land among the dots of another step.
 * @param {Options} options
 */
async function runSideBySide(options) {
  const lists = await Promise.all(stepsSideBySide.map((steps) => runInTurn(steps, options)));
  const results = lists.flat();
  results.forEach(printStage);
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
  // Tests start many processes. With this cache, Node strips the types of a module only once.
  process.env['NODE_COMPILE_CACHE'] ??= join(projectRoot, 'node_modules/.cache/node');
  // This may ask a question, so it comes before the slow steps.
  const needsPrograms = options.installsAll || chosen(chromiumSteps, options).length > 0;
  const hasChromium = needsPrograms && provideChromium(options);

  const start = performance.now();
  printStatus(
    `Running ${options.stages.join(', ')} at the ${options.size} size, with seed ${options.seed}.`,
  );
  if (!(await syncSvelteKit(options))) exitWithError('"svelte-kit sync" failed.');
  const stages = [
    ...(await runSideBySide(options)),
    ...(await runInTurn(stepsAlone, options, printStage)),
    ...(hasChromium ? await runInTurn(chromiumSteps, options, printStage) : []),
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
