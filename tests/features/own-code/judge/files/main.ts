/** Writes all students' files into a folder, for `npm run judge` or for the page. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { partialFiles, rightFiles, wrongFiles } from './index.ts';

const [folder] = process.argv.slice(2);
if (folder === undefined || folder.startsWith('-')) {
  console.log(
    'Usage: node --import @oxc-node/core/register tests/features/own-code/judge/files/main.ts FOLDER',
  );
} else {
  const kinds = { right: rightFiles, partial: partialFiles, wrong: wrongFiles };
  for (const [kind, files] of Object.entries(kinds)) {
    mkdirSync(join(folder, kind), { recursive: true });
    for (const { name, source } of files) writeFileSync(join(folder, kind, `${name}.ts`), source);
    console.log(`${files.length} files in ${join(folder, kind)}`);
  }
}
