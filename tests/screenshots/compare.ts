/** Compares two folders of screenshots pixel by pixel. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { diff } from '@blazediff/core';
import { PNG } from 'pngjs';
import { BadArgumentsError, printLine, showProgress } from '#cli/command-support.ts';
import { listFolder } from '#cli/setup/files.mjs';

/** From 0 to 1. The library's default would overlook a change between two of our greys. */
const colourThreshold = 0.02;

function picturesIn(folder: string): string[] {
  if (!existsSync(folder)) throw new BadArgumentsError(`There is no folder ${folder}.`);
  return listFolder(resolve(folder)).filter((name) => name.endsWith('.png'));
}

/** `pictures` from left to right, each at the top left of a cell of this size. */
function sideBySide(pictures: readonly PNG[], width: number, height: number): PNG {
  const all = new PNG({ width: width * pictures.length, height });
  for (const [index, picture] of pictures.entries()) {
    PNG.bitblt(picture, all, 0, 0, picture.width, picture.height, index * width, 0);
  }
  return all;
}

/** Returns how many pixels differ. If any do, it draws before, after and the difference into `file`. */
function comparePictures(beforeBytes: Buffer, afterBytes: Buffer, file: string): number {
  if (beforeBytes.equals(afterBytes)) return 0;
  const pictures = [PNG.sync.read(beforeBytes), PNG.sync.read(afterBytes)] as const;
  const width = Math.max(pictures[0].width, pictures[1].width);
  const height = Math.max(pictures[0].height, pictures[1].height);
  const before = sideBySide([pictures[0]], width, height);
  const after = sideBySide([pictures[1]], width, height);
  const changes = new PNG({ width, height });
  const result = diff(before, after, { threshold: colourThreshold, output: changes });
  // Both have the same size, so they are always compared.
  const pixels = result.kind === 'compared' ? result.count : width * height;
  if (pixels === 0) return 0;
  const all = sideBySide([before, after, changes], width, height);
  // Trying every filter on every line would take most of the time.
  writeFileSync(file, PNG.sync.write(all, { filterType: 0, deflateLevel: 3, deflateStrategy: 0 }));
  return pixels;
}

/** Prints a line for each picture that differs or is in only one folder, and returns their number. */
export function compareScreenshotFolders(
  before: string,
  after: string,
  differences: string,
): number {
  const names = [...new Set([...picturesIn(before), ...picturesIn(after)])].sort();
  mkdirSync(differences, { recursive: true });
  const differenceOf = (name: string): string | null => {
    const missing = [before, after].find((folder) => !existsSync(`${folder}/${name}`));
    if (missing) return `missing in ${missing}`;
    const read = (folder: string) => readFileSync(`${folder}/${name}`);
    const pixels = comparePictures(read(before), read(after), `${differences}/${name}`);
    return pixels > 0 ? `${pixels} pixels` : null;
  };
  let differing = 0;
  for (const [done, name] of names.entries()) {
    showProgress(`${done} of ${names.length} pictures`);
    const difference = differenceOf(name);
    if (difference === null) continue;
    differing++;
    printLine(`${name}: ${difference}`);
  }
  printLine(
    `${differing} of ${names.length} pictures differ. The differences are in ${differences}.`,
  );
  return differing;
}
