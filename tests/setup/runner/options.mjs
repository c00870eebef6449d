/** The options of `npm test`, and the command that repeats one test of a run. */
import { relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { projectRoot } from '#cli/setup/files.mjs';
import { defaultSeed } from '../random/default-seed.mjs';
import { stages, testFilesOf } from './stages.mjs';

/** @typedef {import('./stages.mjs').Stage} Stage */

/** @type {readonly Stage[]} */
const quickStages = ['unit', 'e2e'];

export const helpText = `Usage: npm test -- [options] [paths]            the quick tests of the product; needs only Chromium, Chrome or Edge
       npm run test:all -- [options] [paths]    every stage at full size; installs what they need
       npm run check                            only the types

  paths               only the tests in these files and folders, such as tests/protocols/raft
  --only <stages>     only these stages, with commas between them: ${stages.join(', ')}
  --name <pattern>    of those, only the tests whose names match this regular expression
  --project <name>    only this project of playwright.config.ts
  --full              every stage at full size; installs no further browser or server
  --release           the same, with every row of every table, and with the load scenarios
  --seed <number>     decides what the tests draw at random; by default ${defaultSeed}
  --help              this text

No test is repeated, and a skipped test counts as failed. To use a certain browser, set SYNOD_CHROMIUM=/path.
tests/README.md says what each suite has.`;

/**
 * @typedef {object} Options
 * @property {boolean} asksForHelp
 * @property {boolean} installsAll whether it installs the browsers and servers of all tests
 * @property {'quick' | 'full' | 'release'} size
 * @property {number} seed
 * @property {readonly Stage[]} stages
 * @property {readonly string[]} paths from the project's folder, with `/`
 * @property {string | undefined} name
 * @property {string | undefined} project
 */

/**
 * The stages that have a test in the file or folder `path`.
 * @param {string} path
 */
export const testStagesIn = (path) => stages.filter((stage) => testFilesOf(stage, path).length > 0);

/** @param {string} name */
function stageNamed(name) {
  const stage = stages.find((one) => one === name);
  if (!stage) throw new Error(`There is no stage "${name}".`);
  return stage;
}

/** @param {string} typed */
function pathFrom(typed) {
  const absolute = resolve(projectRoot, typed.replaceAll('\\', '/'));
  const path = relative(projectRoot, absolute).replaceAll('\\', '/') || 'tests';
  if (testStagesIn(path).length === 0) throw new Error(`There are no tests at "${typed}".`);
  return path;
}

/** @param {string} typed */
function seedFrom(typed) {
  if (!/^\d{1,9}$/.test(typed)) throw new Error('--seed is a whole number of at most nine digits.');
  return Number(typed);
}

/**
 * @param {{ all: boolean, full: boolean, release: boolean }} flags
 * @returns {Options['size']}
 */
function sizeFrom({ all, full, release }) {
  if (release) return 'release';
  return all || full ? 'full' : 'quick';
}

/**
 * @param {Options['size']} size
 * @param {readonly string[]} paths
 * @returns {readonly Stage[]}
 */
function defaultStagesFor(size, paths) {
  if (paths.length === 0) return size === 'quick' ? quickStages : stages;
  const ofPaths = paths.flatMap(testStagesIn);
  // The quick size needs no program but a browser.
  return stages.filter(
    (stage) => ofPaths.includes(stage) && (size !== 'quick' || stage !== 'system'),
  );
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
      release: { type: 'boolean', default: false },
      only: { type: 'string' },
      name: { type: 'string' },
      project: { type: 'string' },
      seed: { type: 'string' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  const size = sizeFrom(values);
  const paths = positionals.map(pathFrom);
  if (values.name !== undefined && paths.length === 0 && values.only === undefined) {
    throw new Error('--name needs a path or --only.');
  }
  return {
    asksForHelp: values.help,
    installsAll: values.all,
    size,
    seed: values.seed === undefined ? defaultSeed : seedFrom(values.seed),
    stages: values.only?.split(/[\s,]+/).map(stageNamed) ?? defaultStagesFor(size, paths),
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
 * @param {Pick<Options, 'size' | 'seed'>} options
 * @param {readonly string[]} choice
 */
export function rerunCommandFor({ size, seed }, choice) {
  const sized = size === 'quick' ? [] : [`--${size}`];
  const seeded = seed === defaultSeed ? [] : ['--seed', seed];
  return ['npm test --', ...sized, ...seeded, ...choice].join(' ');
}
