/** `npm run lab -- readme-pictures`: makes the pictures of the README, and the preview of a shared link, from the real product. */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { printLine, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption } from '#cli/options.ts';
import { withBrowser } from '../browser.ts';
import { readmeScenes } from './scenes.ts';

const folder = resolve('static/pictures');

/** @param files the pictures to make; none means all */
export async function makeReadmePictures(files: readonly string[]): Promise<void> {
  for (const file of files) parseChoiceOption('readme-pictures', file, Object.keys(readmeScenes));
  const chosen = Object.entries(readmeScenes).filter(
    ([file]) => files.length === 0 || files.includes(file),
  );
  await withBrowser(undefined, async (newContext) => {
    for (const [done, [file, scene]] of chosen.entries()) {
      showProgress(`${file}: picture ${done + 1} of ${chosen.length}`);
      const context = await newContext({ viewport: { width: 1366, height: 768 } });
      const bytes = await scene(context);
      await context.close();
      writeFileSync(`${folder}/${file}`, bytes);
      printLine(`${folder}/${file}: ${Math.round(bytes.length / 1_000)} kB`);
    }
  });
}
