/** Writes all students' files into a folder, for `npm run synod -- judge` or for the page. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { print } from '#cli/command.ts';
import { partialFiles, rightFiles, wrongFiles } from './index.ts';

export function writeSamples(folder: string): void {
  const kinds = { right: rightFiles, partial: partialFiles, wrong: wrongFiles };
  for (const [kind, files] of Object.entries(kinds)) {
    mkdirSync(join(folder, kind), { recursive: true });
    for (const { name, source } of files) writeFileSync(join(folder, kind, `${name}.ts`), source);
    print(`${files.length} files in ${join(folder, kind)}`);
  }
}
