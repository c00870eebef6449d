/** Writes all students' files into a folder, for `npm run synod -- judge` or for the page. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { printLine } from '#cli/command-support.ts';
import { partialRaftFiles, correctRaftFiles, buggyRaftFiles } from './index.ts';

export function writeSampleFiles(folder: string): void {
  const kinds = { right: correctRaftFiles, partial: partialRaftFiles, wrong: buggyRaftFiles };
  for (const [kind, files] of Object.entries(kinds)) {
    mkdirSync(join(folder, kind), { recursive: true });
    for (const { name, source } of files) writeFileSync(join(folder, kind, `${name}.ts`), source);
    printLine(`${files.length} files in ${join(folder, kind)}`);
  }
}
