/** Builds the page into the folder `build`. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compressFolder } from './compress.mjs';
import { listFilesUnder, projectRoot } from './files.mjs';
import { exitWithError, runQuietly, runSetupStage } from './terminal.mjs';

export const buildFolder = join(projectRoot, 'build');
/** Node's arguments for a build. */
export const viteBuildArguments = [
  // The compilers make many short-lived objects. With more room for those, Node collects garbage less often.
  '--max-semi-space-size=64',
  join(projectRoot, 'node_modules/vite/bin/vite.js'),
  'build',
  '--logLevel=warn',
];

const sources = [
  'src',
  'static',
  'protocols',
  'signaling/rules',
  'CHANGELOG.md',
  'LICENSE',
  'README.md',
  'SECURITY.md',
  'package.json',
  'package-lock.json',
  'svelte.config.mjs',
  'vite.config.ts',
];

/** @param {string} file relative to the project's folder */
const versionIn = (file) => JSON.parse(readFileSync(join(projectRoot, file), 'utf8')).version;

/**
 * The version of a build, such as `0.4.0+5f0c2a91d7e4`: the release, and a digest of the sources. It has no date, so
 * two machines that build the same sources serve the same version.
 */
export function computeBuildVersion() {
  const hash = createHash('sha256');
  for (const file of sources.flatMap(listFilesUnder)) {
    hash.update(`${file}\n`).update(readFileSync(join(projectRoot, file)));
  }
  return `${versionIn('package.json')}+${hash.digest('hex').slice(0, 12)}`;
}

/** Whether a complete build of the current sources exists. It compares contents, not modification times. */
export function isBuildCurrent() {
  const versionFile = 'build/_app/version.json';
  const results = ['build/index.html.br', versionFile];
  const isComplete = results.every((file) => existsSync(join(projectRoot, file)));
  return isComplete && versionIn(versionFile) === computeBuildVersion();
}

/** @param {import('./compress.mjs').Compression} compression */
export async function buildPage(compression) {
  await runSetupStage('Building the page', () => {
    if (runQuietly(process.execPath, viteBuildArguments)) return;
    exitWithError('The page could not be built. See the error above.');
  });
  await runSetupStage('Compressing its files', () => compressFolder(buildFolder, compression));
}

export async function ensureBuild() {
  if (!isBuildCurrent()) await buildPage('quick');
}
