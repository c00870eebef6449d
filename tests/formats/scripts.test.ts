/** Links and files of scripts from earlier releases open, and their steps and automatic writes keep their meaning. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { readScriptFile } from '#cli/simulation/script-file.ts';
import { withEndDigest } from '#runtime/simulator/scripts/end-digest.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { parseScriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { protocolOfScript } from '#ui/screens/alone/script-text.ts';
import { nonEmpty } from '../setup/present.ts';
import { pictureAt } from './script-picture.ts';

async function open(file: string) {
  if (file.endsWith('.script')) return readScriptFile(file);
  const [, , version = '', code = ''] = readFileSync(file, 'utf8').trim().split('/');
  return parseScriptLink(version, code);
}

const folder = 'tests/formats/0.6.0-scripts';
const expected = JSON.parse(readFileSync(`${folder}/expected.json`, 'utf8')) as Record<
  string,
  { readonly shows: Record<number, object> }
>;
const files = listFilesUnder(folder).filter((file) => /\.(link|script)$/.test(file));

test.each(files)('%s opens, and shows what it showed', async (file) => {
  const { script, endDigest } = await open(file);
  expect(endDigest).toBeUndefined();
  const harness = await protocolOfScript(script).harness();
  const playback = playbackOf(script, harness, { hasForensics: true });
  playback.simulation.start();
  const shows = Object.entries(expected[basename(file)]?.shows ?? {});
  expect(shows.at(-1)?.[0]).toBe(`${script.until}`);
  for (const [tick, picture] of nonEmpty(shows)) {
    expect(pictureAt(playback, Number(tick)), `at tick ${tick}`).toMatchObject(picture);
  }
});

// Time stands still in these, so only a change of the digest itself or of a core's rules can fail them.
test.each(listFilesUnder('tests/formats/script-digests'))(
  '%s still has its digest',
  async (file) => {
    const { script, endDigest } = await open(file);
    const today = await withEndDigest(script, await protocolOfScript(script).harness());
    expect(today.endDigest).toBe(endDigest);
  },
);
