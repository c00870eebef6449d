/** The files that releases have written keep their bytes. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const folder = 'tests/formats';
const releases = readdirSync(folder).filter((name) => /^\d+\.\d+\.\d+$/.test(name));
const fixtures = releases
  .flatMap((release) => readdirSync(`${folder}/${release}`).map((name) => `${release}/${name}`))
  .filter((path) => !path.endsWith('/expected.json'));

const digestOf = (path: string): string =>
  createHash('sha256')
    .update(readFileSync(`${folder}/${path}`))
    .digest('hex');

test('no fixture has changed, and each has a digest', () => {
  expect(Object.fromEntries(fixtures.map((path) => [path, digestOf(path)]))).toEqual(
    JSON.parse(readFileSync(`${folder}/digests.json`, 'utf8')),
  );
});
