/** Installs the packages if node_modules is incomplete, out of date, or from another platform. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from './files.mjs';
import { restoreCheckoutFields } from './manifest.mjs';
import { exitWithError, runQuietly, runSetupStage } from './terminal.mjs';

/**
 * `start` needs the `dependencies` of package.json, which build the page and serve it. `test` needs all packages.
 * @typedef {'start' | 'test'} Purpose
 */
/**
 * An entry of package-lock.json.
 * @typedef {object} Locked
 * @property {string} [version]
 * @property {boolean} [dev]
 * @property {boolean} [optional]
 * @property {string[]} [os]
 * @property {string[]} [cpu]
 * @property {string[]} [libc]
 */
/** @typedef {{ os: string, cpu: string, libc: string }} System */

/** The list of all installed files. It is written last, so an interrupted installation lacks it. */
const fileRecord = 'node_modules/.synod-files.json';

/**
 * @param {string} file
 * @returns {unknown} `null` if the file is missing or damaged
 */
function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
}

/** @returns {System} */
function thisSystem() {
  const system = { os: process.platform, cpu: process.arch, libc: '' };
  if (system.os !== 'linux') return system;
  const { header } = /** @type {{ header: object }} */ (process.report.getReport());
  return { ...system, libc: 'glibcVersionRuntime' in header ? 'glibc' : 'musl' };
}

/**
 * A native binary ships as one optional package for each platform. We require the package for this platform.
 * @param {Locked} locked
 * @param {System} system
 */
function isNeededOn({ optional, os, cpu, libc }, system) {
  if (!os) return !optional;
  /** @type {(names: string[] | undefined, name: string) => boolean} */
  const allows = (names, name) => names?.includes(name) ?? true;
  return allows(os, system.os) && allows(cpu, system.cpu) && allows(libc, system.libc);
}

/**
 * Lists the installed files, so that a later command notices if one is gone.
 * @param {string} project the project's folder
 */
export function recordInstalledPackageFiles(project) {
  /** @type {(folder: string) => string[]} */
  const filesIn = (folder) =>
    readdirSync(join(project, folder), { withFileTypes: true })
      // Skip hidden entries other than `.bin`, because tools keep their caches there. SvelteKit generates `$app`.
      .filter(({ name }) => !/^[.$]/.test(name) || name === '.bin')
      .flatMap((entry) => {
        const path = `${folder}/${entry.name}`;
        return entry.isDirectory() ? filesIn(path) : [path];
      });
  writeFileSync(join(project, fileRecord), JSON.stringify(filesIn('node_modules')));
}

/**
 * Chooses the npm command that installs the missing packages for `purpose`.
 * @param {string} project the project's folder
 * @param {Purpose} purpose
 * @param {System} system
 * @returns {{ title: string, args: string[] } | null} `null` if nothing is missing
 */
export function npmInstallPlanFor(project, purpose, system) {
  const lock = /** @type {{ packages: Record<string, Locked> } | null} */ (
    readJson(join(project, 'package-lock.json'))
  );
  if (!lock) return exitWithError('package-lock.json is missing or damaged. Restore it with Git.');
  const needed = Object.entries(lock.packages)
    .filter(([path, locked]) => path !== '' && isNeededOn(locked, system))
    .map(([path, { dev = false, version }]) => {
      const found = /** @type {Locked | null} */ (readJson(join(project, path, 'package.json')));
      return { dev, isThere: found !== null, isRight: found?.version === version };
    });
  const files = /** @type {string[] | null} */ (readJson(join(project, fileRecord)));
  const canStart =
    needed.every(({ dev, isRight }) => dev || isRight) &&
    files !== null &&
    files.every((file) => existsSync(join(project, file)));

  if (canStart) {
    if (purpose === 'start' || needed.every(({ isRight }) => isRight)) return null;
    // `npm ci` would first delete the packages that a running server uses, and Windows refuses that.
    const args = ['install', '--no-save', '--include=dev'];
    return { title: 'Installing the packages for tests', args };
  }
  const title = existsSync(join(project, 'node_modules'))
    ? 'The packages are incomplete, out of date or for another system. Installing them again'
    : 'Installing packages';
  const includesDev = purpose === 'test' || needed.some(({ dev, isThere }) => dev && isThere);
  return { title, args: ['ci', includesDev ? '--include=dev' : '--omit=dev'] };
}

/** @param {Purpose} purpose */
export async function ensurePackages(purpose) {
  // An `npm pack` that fails does not get to `postpack`.
  restoreCheckoutFields();
  const installation = npmInstallPlanFor(projectRoot, purpose, thisSystem());
  if (!installation) return;
  const command = ['npm', ...installation.args, '--include=optional'].join(' ');
  await runSetupStage(installation.title, () => {
    const record = join(projectRoot, fileRecord);
    const before = readJson(record);
    rmSync(record, { force: true });
    // On Windows, npm is a .cmd file, which only a shell can start.
    if (!runQuietly(`${command} --no-progress --loglevel=error`, [], { shell: true })) {
      // npm rolls back a failed `install`. Restore the record too, so that `npm start` still works offline.
      if (installation.args.includes('install')) writeFileSync(record, JSON.stringify(before));
      exitWithError(`"${command}" failed. See the error above.`);
    }
    // With npm's setting `ignore-scripts`, `prepare` has not recorded the files.
    recordInstalledPackageFiles(projectRoot);
    // Check the installation again, because npm reports success even if an optional package is missing.
    if (npmInstallPlanFor(projectRoot, 'start', thisSystem())) {
      exitWithError(
        `npm left out a package for this system. "${command} --loglevel=verbose" says why.`,
      );
    }
  });
}
