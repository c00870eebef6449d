/** The options of `npm test`, and the command that repeats one test of a run. */
import { parseArgs } from 'node:util';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { defaultSeed } from '../random/default-seed.mjs';

const stages = /** @type {const} */ (['lint', 'types', 'unit', 'browser', 'e2e']);
/** @typedef {typeof stages[number]} Stage */

/** The rooms of real tabs use IndexedDB, data channels and signatures too, so `npm test` saves a start of Vite. */
const quickStages = stages.filter((stage) => stage !== 'browser');

export const helpText = `Usage: npm test -- [options] [paths]            the quick suite; needs only Chromium, Chrome or Edge
       npm run test:all -- [options] [paths]    every test at full size; installs what they need
       npm run check                            only the types

  paths               only the tests in these files and folders, such as tests/protocols/raft
  --only <stages>     only these stages, with commas between them: ${stages.join(', ')}
  --name <pattern>    of those, only the tests whose names match this regular expression
  --project <name>    only this project of playwright.config.ts
  --full              tests at their full size, and all linters; installs no further browser or server
  --seed <number>     decides what the tests draw at random; by default ${defaultSeed}
  --help              this text

No test is repeated, and a skipped test counts as failed. To use a certain browser, set SYNOD_CHROMIUM=/path.
tests/README.md says what each suite has.`;

/**
 * @typedef {object} Options
 * @property {boolean} asksForHelp
 * @property {boolean} installsAll whether it installs the browsers and servers of all tests
 * @property {boolean} isFull
 * @property {number} seed
 * @property {readonly Stage[]} stages
 * @property {readonly string[]} paths from the project's folder, with `/`
 * @property {string | undefined} name
 * @property {string | undefined} project
 */

/**
 * The stages that have a test in the file or folder `path`.
 * @param {string} path
 * @returns {Stage[]}
 */
export const testStagesIn = (path) =>
  listFilesUnder(path).flatMap((file) => {
    if (file.endsWith('.spec.ts')) return 'e2e';
    if (file.endsWith('.browser.test.ts')) return 'browser';
    return file.endsWith('.test.ts') ? 'unit' : [];
  });

/** @param {string} name */
function stageNamed(name) {
  const stage = stages.find((one) => one === name);
  if (!stage) throw new Error(`There is no stage "${name}".`);
  return stage;
}

/** @param {string} typed */
function pathFrom(typed) {
  const path = typed.replaceAll('\\', '/').replace(/^\.\//, '');
  if (testStagesIn(path).length === 0) throw new Error(`There are no tests at "${typed}".`);
  return path;
}

/** @param {string} typed */
function seedFrom(typed) {
  if (!/^\d{1,9}$/.test(typed)) throw new Error('--seed is a whole number of at most nine digits.');
  return Number(typed);
}

/**
 * @param {string[]} args
 * @returns {Options}
 * @throws {Error} with a sentence about a wrong argument
 */
export function parseOptions(args) {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      all: { type: 'boolean', default: false },
      full: { type: 'boolean', default: false },
      only: { type: 'string' },
      name: { type: 'string' },
      project: { type: 'string' },
      seed: { type: 'string' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  const isFull = values.all || values.full;
  const paths = positionals.map(pathFrom);
  if (values.name !== undefined && paths.length === 0 && values.only === undefined) {
    throw new Error('--name needs a path or --only.');
  }
  const ofSuite = isFull ? stages : quickStages;
  const ofPaths = stages.filter((stage) => paths.flatMap(testStagesIn).includes(stage));
  return {
    asksForHelp: values.help,
    installsAll: values.all,
    isFull,
    seed: values.seed === undefined ? defaultSeed : seedFrom(values.seed),
    stages: values.only?.split(',').map(stageNamed) ?? (paths.length > 0 ? ofPaths : ofSuite),
    paths,
    name: values.name,
    project: values.project,
  };
}

/**
 * An option that chooses the test `title`. Shells differ in their quoting, so a dot stands for each special character.
 * @param {string} title
 */
export function testNameOptionFor(title) {
  const [firstLine = ''] = title.split(/[\r\n\u2028\u2029]/);
  return `--name="${firstLine.replace(/[^\w ,:-]/g, '.')}"`;
}

/**
 * The command that runs `choice` with the size and the seed of this run.
 * @param {Pick<Options, 'isFull' | 'seed'>} options
 * @param {readonly string[]} choice
 */
export function rerunCommandFor({ isFull, seed }, choice) {
  const size = isFull ? ['--full'] : [];
  const seeded = seed === defaultSeed ? [] : ['--seed', seed];
  return ['npm test --', ...size, ...seeded, ...choice].join(' ');
}
