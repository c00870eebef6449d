/** Checks Node's version against `engines` in package.json, the only list of supported versions. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from './files.mjs';
import { exitWithError } from './terminal.mjs';

/** @type {string} Alternatives of the forms `^20.19.0` and `>=24.0.0`, with `||` between them. */
const range = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')).engines.node;

const promised = [...range.matchAll(/(\^|>=)(\d+)\.(\d+)/g)].map(([, operator, major, minor]) => ({
  major: Number(major),
  minor: Number(minor),
  includesLaterMajors: operator === '>=',
}));

/**
 * @param {string} version such as `22.12.0`
 * @returns {string | null} an error message if Synod does not run on this version
 */
export function nodeVersionProblem(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const isPromised = promised.some((first) =>
    major === first.major ? minor >= first.minor : major > first.major && first.includesLaterMajors,
  );
  if (isPromised) return null;
  const names = promised.map((first) =>
    first.includesLaterMajors
      ? `${first.major} or later`
      : `${first.major} (from ${first.major}.${first.minor})`,
  );
  return (
    `Synod needs one of these versions of Node: ${names.join(', ')}. This is ${version}. ` +
    'Get one from https://nodejs.org, then run this again.'
  );
}

export function ensureNode() {
  const refusal = nodeVersionProblem(process.versions.node);
  if (refusal !== null) exitWithError(refusal);
}
