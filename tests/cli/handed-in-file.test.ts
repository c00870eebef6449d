import { linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { readHandedInFile } from '#cli/judging/handed-in-file.ts';

const top = mkdtempSync(join(tmpdir(), 'synod-handed-in-'));
afterAll(() => rmSync(top, { recursive: true }));
const course = join(top, 'course');

/** On Windows, only a junction needs no special rights. */
const linkFolder = (target: string, link: string): void =>
  symlinkSync(join(top, target), join(top, link), 'junction');

mkdirSync(join(course, 'handed-in/ben/src'), { recursive: true });
writeFileSync(join(course, 'handed-in/ben/src/raft.ts'), 'of Ben');
mkdirSync(join(course, 'handed-in/mallory'));
linkFolder('course/handed-in/ben', 'course/handed-in/eve');
linkFolder('course/handed-in/ben/src', 'course/handed-in/mallory/src');
linkFolder('course/handed-in/ben', 'course/handed-in/eve.ts');
linkFolder('course', 'shortcut');
writeFileSync(join(course, 'grades.txt'), 'of the teacher');
linkSync(join(course, 'grades.txt'), join(course, 'handed-in/trudy.ts'));

test.each([
  ['handed-in/eve.ts', 'The file is a symbolic link'],
  ['handed-in/eve/src/raft.ts', 'eve is a symbolic link'],
  ['handed-in/mallory/src/raft.ts', 'src is a symbolic link'],
  ['handed-in/ben/../eve/src/raft.ts', 'eve is a symbolic link'],
  ['handed-in/trudy.ts', 'a hard link'],
  ['handed-in/ben', 'no regular file'],
  ['handed-in/cleo/raft.ts', 'cannot be read'],
])('%s is refused, from any folder', async (file, sentence) => {
  await expect(readHandedInFile(file, course)).rejects.toThrow(sentence);
  await expect(readHandedInFile(join(course, file), '.')).rejects.toThrow(sentence);
});

test('the current folder and the temporary folder may be links', async () => {
  const shortcut = join(top, 'shortcut');
  const file = 'handed-in/ben/src/raft.ts';
  expect(await readHandedInFile(file, shortcut)).toBe('of Ben');
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, shortcut);
  expect(await readHandedInFile(join(shortcut, file), '.')).toBe('of Ben');
});
