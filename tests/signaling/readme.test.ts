import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listFilesUnder } from '#cli/setup/files.mjs';
import { nonEmpty } from '../setup/present.ts';

const lineCount = (file: string): number => readFileSync(file, 'utf8').split('\n').length - 1;

test('the README gives the size of each part of the server, and leaves no file out', () => {
  const sources = listFilesUnder('signaling').filter((file) => file.endsWith('.ts'));
  const rows = readFileSync('signaling/README.md', 'utf8').matchAll(/^\| (\[.+?) \| ([\d,]+) \|/gm);
  const counted: string[] = [];
  for (const [, part = '', stated = ''] of nonEmpty([...rows])) {
    const files = sources.filter((file) => part.includes(`(${file.split('/')[1]})`));
    const lines = files.reduce((sum, file) => sum + lineCount(file), 0);
    const error = Math.abs(Number(stated.replace(',', '')) / lines - 1);
    expect(error, `${part} has ${lines} lines`).toBeLessThanOrEqual(0.03);
    counted.push(...files);
  }
  expect(counted.sort()).toEqual(sources.sort());
});
