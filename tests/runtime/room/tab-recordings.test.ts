/** How the recordings of a tab lie on the disk. */
import 'fake-indexeddb/auto';
import { randomBytes } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readPieces } from '#runtime/tab/storage/recording-db.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { pageWithoutStorage, recordingExchangeOf } from './recording-fixtures.ts';

test('small pieces are joined, so that Chromium can free their space, and the next page reads the same text', async () => {
  const clock = new ManualClock();
  const factory = new IDBFactory();
  const page = () => ({ ...pageWithoutStorage(clock), indexedDB: () => factory });
  const platform = page();
  const { incarnations } = recordingExchangeOf({ clock, platform });
  const storedCharacters = async () =>
    (await readPieces(platform, r(0))).reduce((sum, { characters }) => sum + characters, 0);
  let text = '{"incarnation":1}\n';
  incarnations.begin({ incarnation: 1 });
  for (let i = 0; i < 10; i++) {
    const line = `"${randomBytes(21_000).toString('base64')}"\n`;
    text += line;
    incarnations.add(1, line);
    clock.advance(15_000);
    incarnations.tick();
    await expect.poll(storedCharacters, { interval: 5 }).toBe(text.length);
  }
  const pieces = await readPieces(platform, r(0));
  expect(pieces.map(({ bytes }) => bytes.length > 65_536)).toEqual([true, true, false, false]);
  const later = await recordingExchangeOf({ clock, platform: page() }).own();
  expect(gunzipSync(later).toString()).toBe(`${text}{"type":"end","why":"lost"}\n`);
});
