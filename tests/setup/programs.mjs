/** Finds or installs the programs that tests need besides Node, such as browsers. */
import { spawnSync } from 'node:child_process';
import { existsSync, readSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { delimiter, isAbsolute, join } from 'node:path';
import { isatty } from 'node:tty';
import { projectRoot } from '#cli/setup/files.mjs';
import { exitWithError, runQuietly, printStatus } from '#cli/setup/terminal.mjs';

/**
 * @typedef {object} Program
 * @property {readonly string[]} names file names or usual paths, the best first
 * @property {string} debian its Debian package
 * @property {string} [elsewhere] its package on other systems
 * @property {string} [ask] an option with which it prints something and ends; default `--version`
 */

/**
 * The command-line program of an installed package.
 * @param {string} file inside node_modules
 */
export const packageProgram = (file) => join(projectRoot, 'node_modules', file);

/** @param {string} app */
const onMac = (app) =>
  ['/', homedir()].map((folder) => join(folder, `Applications/${app}.app/Contents/MacOS/${app}`));

/** @param {string} file */
const onWindows = (file) =>
  ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].map((name) =>
    join(process.env[name] ?? '/', file),
  );

const programs = {
  chromium: {
    names: [
      'chromium',
      'chromium-browser',
      'google-chrome',
      'google-chrome-stable',
      'microsoft-edge',
      'microsoft-edge-stable',
      ...['Chromium', 'Google Chrome', 'Microsoft Edge'].flatMap(onMac),
      ...onWindows('Google/Chrome/Application/chrome.exe'),
      ...onWindows('Microsoft/Edge/Application/msedge.exe'),
    ],
    debian: 'chromium',
    elsewhere: 'chromium',
  },
  // Chromium without windows and menus. Tests run without it, but take a third longer.
  headless: { names: ['chromium-headless-shell'], debian: 'chromium-headless-shell' },
  firefox: {
    names: ['firefox-esr', 'firefox', '/Applications/Firefox.app/Contents/MacOS/firefox'],
    debian: 'firefox-esr',
    elsewhere: 'firefox',
  },
  webkit: { names: ['WebKitWebDriver'], debian: 'webkit2gtk-driver', ask: '--help' },
  screen: { names: ['Xvfb'], debian: 'xvfb', ask: '-help' },
  redis: { names: ['redis-server'], debian: 'redis-server' },
  turn: { names: ['turnserver'], debian: 'coturn' },
  proxy: { names: ['nginx', '/usr/sbin/nginx'], debian: 'nginx', ask: '-v' },
  network: { names: ['ip'], debian: 'iproute2', ask: '-V' },
};

/** @typedef {keyof typeof programs} Name */
export const allProgramNames = /** @type {Name[]} */ (Object.keys(programs));

/** Shell commands for each package manager to install packages: `install` without questions, and `byHand` for a person. */
const managers = [
  {
    program: 'apt-get',
    // Debian starts a service right after its installation, unless this file forbids it.
    prepare: `policy=/usr/sbin/policy-rc.d
      if [ ! -e $policy ]; then
        trap "rm $policy" EXIT
        trap 'exit 1' INT TERM
        printf '#!/bin/sh\\nexit 101\\n' > $policy
        chmod +x $policy
      fi
      export DEBIAN_FRONTEND=noninteractive
      apt-get -qq update`,
    install: 'apt-get -qq -o DPkg::Lock::Timeout=60 install -y --no-install-recommends',
    byHand: 'apt-get install',
  },
  { program: 'dnf', prepare: '', install: 'dnf install -y', byHand: 'dnf install' },
  { program: 'apk', prepare: '', install: 'apk add', byHand: 'apk add' },
  { program: 'pacman', prepare: '', install: 'pacman -Sy --noconfirm', byHand: 'pacman -S' },
];

const downloadMs = 5 * 60_000;
const answerMs = 30_000;

/** @param {string} name */
const placesOf = (name) =>
  isAbsolute(name)
    ? [name]
    : (process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, name));

/**
 * Whether the program runs; it may be a stub, or lack a system library. Not tested on macOS and Windows, where this
 * would open a window.
 * @param {string} path
 * @param {string} [option]
 */
function answers(path, option = '--version') {
  if (!existsSync(path)) return false;
  if (process.platform !== 'linux') return true;
  return spawnSync(path, [option], { timeout: answerMs, stdio: 'ignore' }).status === 0;
}

const playwrightsChromium = () =>
  createRequire(import.meta.url)('@playwright/test').chromium.executablePath();

/** @type {Map<Name, string>} */
const found = new Map();

/**
 * The path of a program: from SYNOD_CHROMIUM, SYNOD_REDIS and so on, or the first that runs.
 * @param {Name} name
 * @returns {string | undefined}
 */
export function findProgram(name) {
  const known = process.env[`SYNOD_${name.toUpperCase()}`] || found.get(name);
  if (known) return known;
  /** @type {Program} */
  const { names, ask } = programs[name];
  const places = names.flatMap(placesOf);
  if (name === 'chromium') places.push(playwrightsChromium());
  const path = places.find((place) => answers(place, ask));
  if (path) found.set(name, path);
  return path;
}

/**
 * The Debian packages of the missing programs, as text; empty if none is missing.
 * @param {readonly Name[]} names
 */
export const missingPackages = (names) =>
  names
    .filter((name) => !findProgram(name))
    .map((name) => programs[name].debian)
    .join(', ');

const findManager = () => managers.find(({ program }) => placesOf(program).some(existsSync));

const isRoot = () => process.getuid?.() === 0;

/** @param {string} name of an environment variable */
const isEnabled = (name) => !/^(|0|false)$/i.test(process.env[name] ?? '');

/** `.ci/run` sets SYNOD_UNATTENDED. */
const installsWithoutAsking = () => isRoot() || isEnabled('CI') || isEnabled('SYNOD_UNATTENDED');

/**
 * Whether the user answers yes. Without a terminal, it does not ask, and the answer is no.
 * @param {string} question
 */
function userConfirms(question) {
  const stdin = 0;
  if (!isatty(stdin) || !process.stdout.isTTY) return false;
  process.stdout.write(`- ${question} [y/N] `);
  const line = Buffer.alloc(1_024);
  const length = readSync(stdin, line);
  return /^y(es)?$/i.test(line.toString('utf8', 0, length).trim());
}

/**
 * The prefix for a command that needs root; `null` if we may not run it.
 * @param {string} command as the user would type it
 */
function asRoot(command) {
  if (isRoot()) return [];
  if (!placesOf('sudo').some(existsSync)) return null;
  if (installsWithoutAsking()) {
    return runQuietly('sudo', ['-n', 'true'], { stdio: 'ignore' }) ? ['sudo', '-n'] : null;
  }
  return userConfirms(`Some programs are missing. Run "${command}"?`) ? ['sudo'] : null;
}

/**
 * Installs missing programs with the system's package manager, if it has them. Without permission, it prints the command.
 * @param {readonly Name[]} names
 */
function installPrograms(names) {
  const manager = findManager();
  if (!manager) return;
  const packages = names
    .filter((name) => !findProgram(name))
    .flatMap((name) => {
      /** @type {Program} */
      const { debian, elsewhere } = programs[name];
      return (manager.program === 'apt-get' ? debian : elsewhere) ?? [];
    });
  if (packages.length === 0) return;
  const byHand = `sudo ${manager.byHand} ${packages.join(' ')}`;
  const prefix = asRoot(byHand);
  if (!prefix) return printStatus(`To install the missing programs, run: ${byHand}`);
  printStatus(`Installing ${packages.join(', ')} with ${manager.program}.`);
  const script = `${manager.prepare}
    for package in ${packages.join(' ')}; do
      ${manager.install} $package > /dev/null || echo "- $package could not be installed." >&2
    done`;
  const [command = '', ...args] = [...prefix, 'sh', '-c', script];
  runQuietly(command, args);
}

/** Playwright keeps its browser in the user's cache folder, so this needs no root. */
function downloadChromiumIfMissing() {
  if (findProgram('chromium')) return;
  printStatus("No Chromium on this machine; fetching Playwright's (a few minutes at most).");
  const args = [packageProgram('@playwright/test/cli.js'), 'install', '--no-shell', 'chromium'];
  runQuietly(process.execPath, args, { stdio: 'ignore', timeout: downloadMs });
}

/**
 * Whether there is a working Chromium, Chrome or Edge, which all tests with tabs need. Tries to install one first.
 * @param {{ installsAll?: boolean }} [options] whether it also installs the programs of all other tests
 */
export function provideChromium({ installsAll = false } = {}) {
  const prefersSystemPackage = installsWithoutAsking();
  if (!prefersSystemPackage) downloadChromiumIfMissing();
  if (installsAll) installPrograms(allProgramNames);
  else if (!findProgram('chromium')) installPrograms(['chromium', 'headless']);
  if (prefersSystemPackage) downloadChromiumIfMissing();
  const path = findProgram('chromium');
  if (!path || !answers(path)) return false;
  printStatus(`Browser: ${path}`);
  return true;
}

function chromiumInstallation() {
  if (process.platform === 'darwin') return 'brew install --cask google-chrome';
  if (process.platform === 'win32') return 'winget install Google.Chrome';
  const manager = findManager();
  if (!manager) return 'npx playwright install chromium';
  return `${isRoot() ? '' : 'sudo '}${manager.byHand} chromium`;
}

/** What to tell a person after {@link provideChromium} has failed: sentences, and the command that installs a browser. */
export function missingChromiumHelp() {
  const path = findProgram('chromium');
  const reason = path
    ? `No browser runs at ${path}. Correct SYNOD_CHROMIUM, or remove it and install a browser:`
    : 'There is no Chromium, Chrome or Edge. Set SYNOD_CHROMIUM to the path of one, or install one:';
  return { reason, command: chromiumInstallation() };
}

/** For commands that can do nothing without a browser. */
export function ensureChromium() {
  if (provideChromium()) return;
  const { reason, command } = missingChromiumHelp();
  exitWithError(`${reason}\n    ${command}`);
}
