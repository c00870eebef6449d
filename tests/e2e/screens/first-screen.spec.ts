/**
 * How many bytes are loaded before the first screen, and how many after it. The first screen's budget is a promise. Each
 * other one leaves about a fifth to spare, to notice an accident: raise it if a feature needs the room.
 */
import { readFileSync } from 'node:fs';
import { brotliOf } from '#cli/setup/compress.mjs';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import type { MemberFiles } from '#runtime/version/member-files.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { measurePageLoad } from '../helpers/first-screen.ts';
import { expect, test } from '../helpers/fixtures.ts';
import { listWorkerFiles, startFilesOf, staticImportsOf } from '../helpers/worker-files.ts';

const firstScreenBytesMax = 100_000;
const workersBytesMax = 94_000;
const sodiumBytesMax = 149_000;
const inCi = { tag: '@ci' };

/** The size of these files in a release, however this build was compressed. */
async function releaseBytesOf(files: readonly string[]): Promise<number> {
  const compressed = nonEmpty(files).map((file) => brotliOf(readFileSync(file), 'release'));
  return (await Promise.all(compressed)).reduce((sum, { length }) => sum + length, 0);
}

for (const [screen, url, allBytesMax] of [
  ['the home page', '/', 1_220_000],
  ['a scanned link', '/#/r/K7PQ2X', 753_000],
] as const) {
  test(
    `${screen} takes less than 100 kB until its text and its form show, and loads the rest then`,
    inCi,
    async ({ page }) => {
      const { firstBytes, paths } = await measurePageLoad(page, url);
      const loaded = listFilesUnder('build').filter((file) =>
        paths.includes(file.slice('build'.length)),
      );
      const allBytes = await releaseBytesOf(loaded);
      console.log(
        `${screen}: ${firstBytes} bytes as served; all its files: ${allBytes} in a release`,
      );
      expect(firstBytes).toBeLessThan(firstScreenBytesMax);
      expect(allBytes).toBeLessThan(allBytesMax);
      // Something must be left to load later.
      expect(firstBytes).toBeLessThan(allBytes / 2);
    },
  );
}

test(
  'the workers of replica and client stay within their budget, because they start without protocols',
  inCi,
  async () => {
    const bytes = await releaseBytesOf([...startFilesOf('replica'), ...startFilesOf('client')]);
    console.log(`the two workers: ${bytes} bytes in a release`);
    expect(bytes).toBeLessThan(workersBytesMax);
  },
);

test(
  'the workers share one file of libsodium, which the copy in the browser leaves out',
  inCi,
  async () => {
    const files = listWorkerFiles().filter((file) => file.includes('/libsodium-'));
    expect(files).toHaveLength(1);
    const bytes = await releaseBytesOf(files);
    console.log(`libsodium: ${bytes} bytes in a release`);
    expect(bytes).toBeLessThan(sodiumBytesMax);
    expect(readFileSync('build/_app/files.json', 'utf8')).not.toContain('libsodium');
  },
);

test(
  'no file imports the entry of a worker, because WebKit would run that entry twice',
  inCi,
  () => {
    const imported = new Set(listWorkerFiles().flatMap(staticImportsOf));
    expect(nonEmpty([...imported]).filter((file) => file.includes('.worker'))).toEqual([]);
  },
);

test(
  'the texts and the runner of lessons are only in the part that loads for a lesson',
  inCi,
  () => {
    const built = listFilesUnder('build/_app/immutable');
    const list = present(built.find((file) => file.includes('/member-files.')));
    const { lessons } = JSON.parse(readFileSync(list, 'utf8')) as MemberFiles;
    // That part leaves out every file that a guest of the hall or a member has loaded already.
    const code = lessons.map((path) => readFileSync(`build/${path}`, 'utf8')).join('');
    for (const text of [twoAreLeftLesson.goal, 'The step has waited too long for'])
      expect(code.includes(text), text).toBe(true);
  },
);
