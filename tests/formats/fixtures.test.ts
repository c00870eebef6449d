/** The files that releases have written keep their bytes, and each format has one. */
import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { storedFormats } from '#runtime/version/formats.ts';
import { fixturePaths, readFixture, readJsonFixture } from './releases.ts';
import type { StoredBrowser } from './seat-disk.ts';

test('no fixture has changed, and each has a digest', () => {
  const digestOf = (path: string) => createHash('sha256').update(readFixture(path)).digest('hex');
  expect(Object.fromEntries(fixturePaths.map((path) => [path, digestOf(path)]))).toEqual(
    readJsonFixture('digests.json'),
  );
});

function versionInFirstLine(file: Buffer): number {
  const [first = ''] = file.toString().split('\n', 1);
  return (JSON.parse(first) as { version: number }).version;
}

const versionsIn = (ending: string, read: (path: string) => number | number[]): number[] =>
  fixturePaths.filter((path) => path.endsWith(ending)).flatMap(read);

/** The versions that the fixtures of each format name. */
const pinnedVersions: Record<keyof typeof storedFormats, () => number[]> = {
  seatDisk: () =>
    versionsIn('-seats.json', (path) =>
      readJsonFixture<StoredBrowser[]>(path).flatMap(({ disks }) =>
        Object.values(disks).map(({ version }) => version),
      ),
    ),
  savedRun: () =>
    versionsIn('.run.gz', (path) => versionInFirstLine(gunzipSync(readFixture(path)))),
  transcript: () => versionsIn('.ndjson', (path) => versionInFirstLine(readFixture(path))),
  scriptLink: () =>
    versionsIn('.link', (path) => Number(/^#\/run\/(\d+)/.exec(readFixture(path).toString())?.[1])),
};

test.each(Object.keys(storedFormats) as (keyof typeof storedFormats)[])(
  'the present version of %s has a fixture',
  (format) => {
    expect(pinnedVersions[format]()).toContain(storedFormats[format].version);
  },
);
