import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { PNG } from 'pngjs';
import { expect, onTestFinished, test } from 'vitest';
import { listFolder } from '#cli/setup/files.mjs';
import { compareScreenshotFolders } from './compare.ts';

function greyPicture(grey: number): Buffer {
  const picture = new PNG({ width: 8, height: 8 });
  picture.data.fill(Uint8Array.of(grey, grey, grey, 255));
  return PNG.sync.write(picture);
}

test('a change between two near greys is drawn, and a change that nobody sees is not', () => {
  const root = mkdtempSync(`${tmpdir()}/synod-compare-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folders = { before: { seen: 230, unseen: 230 }, after: { seen: 238, unseen: 231 } };
  for (const [folder, greys] of Object.entries(folders)) {
    mkdirSync(`${root}/${folder}`);
    for (const [name, grey] of Object.entries(greys))
      writeFileSync(`${root}/${folder}/${name}.png`, greyPicture(grey));
  }
  expect(compareScreenshotFolders(`${root}/before`, `${root}/after`, `${root}/changes`)).toBe(1);
  expect(listFolder(`${root}/changes`)).toEqual(['seen.png']);
});
