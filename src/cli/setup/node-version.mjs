/** Checks Node's version against `engines` in package.json. Old versions must be able to run this file and its imports. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from './files.mjs';
import { exitWithError } from './terminal.mjs';

/** @type {string} Of the form `>=26.0.0`. */
const range = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')).engines.node;
const oldestMajor = Number.parseInt(range.slice('>='.length));

/**
 * @param {string} version such as `26.1.0`
 * @returns {string | null} an error message if Synod does not run on this version
 */
export function nodeVersionProblem(version) {
  if (Number.parseInt(version) >= oldestMajor) return null;
  return `Synod needs Node ${oldestMajor} or later. This is ${version}. Get it from https://nodejs.org, then run this again.`;
}

export function ensureNode() {
  const refusal = nodeVersionProblem(process.versions.node);
  if (refusal !== null) exitWithError(refusal);
}
