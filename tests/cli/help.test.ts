/** Every command of package.json that is our own program answers `--help`. The others are Vite's, oxfmt's and so on. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { size } from '../setup/size.ts';

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  scripts: Record<string, string>;
};
const ours = Object.entries(scripts).filter(
  // Only npm runs `postinstall`.
  ([name, line]) => line.startsWith('node ') && name !== 'postinstall',
);

test('package.json has commands of our own', () => {
  expect(ours.map(([name]) => name)).toEqual(expect.arrayContaining(['start', 'test', 'simulate']));
});

/** Each starts a process that loads its program. */
const asked = size({
  quick: ours.filter(([name]) => name === 'test'),
  full: ours,
});

test.for(asked)('%s --help prints its usage', async ([name, line]) => {
  const [, ...args] = line.split(' ');
  const { stdout } = await promisify(execFile)(process.execPath, [...args, '--help']);
  expect(stdout).toMatch(new RegExp(`^(Usage:| +) npm (run )?${name}\\b`, 'm'));
});
