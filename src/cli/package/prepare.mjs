/**
 * npm runs this after `npm ci` and `npm install` in a checkout, and whenever it makes a package of the checkout: for
 * `npm pack`, and to install from a git URL or a folder. Only a package gets built.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { buildPage } from '../setup/build.mjs';
import { projectRoot } from '../setup/files.mjs';
import { hideCheckoutFields } from '../setup/manifest.mjs';
import { ensureNode } from '../setup/node-version.mjs';
import { ensurePackages, recordInstalledPackageFiles } from '../setup/packages.mjs';
import { exitWithError, runQuietly, runSetupStage } from '../setup/terminal.mjs';

/** These options of the outer npm would reach ours, and keep it from installing the tools here. */
const outerOptions = /^npm_config_(global|location|prefix|dry_run|json|package_lock)$/i;

/** npm notices a missing folder only after the build, and then leaves out `postpack`. */
function ensureDestination() {
  const { INIT_CWD: typedIn = '', npm_config_pack_destination: destination = '' } = process.env;
  const folder = resolve(typedIn, destination);
  if (!existsSync(folder)) exitWithError(`The folder ${folder} for the tarball does not exist.`);
}

/** With `--global`, npm replaces a package from git by a link to its temporary clone, and later fails. */
function refuseGlobalGitInstall() {
  const { _PACOTE_NO_PREPARE_: gitUrl, npm_config_global: isGlobal } = process.env;
  if (!gitUrl || isGlobal !== 'true') return;
  exitWithError(
    'npm cannot install a git URL with --global. Run "npm pack" with that URL, and install its tarball.',
  );
}

async function buildPackage() {
  refuseGlobalGitInstall();
  const isTarball = process.env['npm_command'] === 'pack';
  if (isTarball) ensureDestination();
  // Programs read the name of the tarball, or its JSON, from the standard output.
  process.stdout.write = process.stderr.write.bind(process.stderr);
  for (const name of Object.keys(process.env)) {
    // Our own `npm ci` runs this file too, and must not build.
    if (name === 'npm_package_resolved' || outerOptions.test(name))
      Reflect.deleteProperty(process.env, name);
  }
  ensureNode();
  await ensurePackages('start');
  await buildPage('release');
  const { bundleExecutable } = await import('./bundle.ts');
  await runSetupStage('Bundling the executable', bundleExecutable);
  if (isTarball) hideCheckoutFields();
}

function prepareCheckout() {
  recordInstalledPackageFiles(projectRoot);
  // Each installation deletes `node_modules/$app`, with the file that tsconfig.json extends.
  runQuietly(process.execPath, ['node_modules/@sveltejs/kit/svelte-kit.js', 'sync']);
}

// npm names the source of a package in this variable. It has none when it installs the checkout's own dependencies.
if (process.env['npm_package_resolved']) await buildPackage();
else prepareCheckout();
