/** `npm run lab -- readme-pictures`: makes the pictures of the documents, and the preview of a shared link, from the real product. */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { printLine, showProgress } from '#cli/command-support.ts';
import { parseChoiceOption } from '#cli/options.ts';
import { withBrowser } from '../browser.ts';
import { readmeScenes } from './scenes.ts';

const folder = resolve('static/pictures');

/** @param names the scenes to play; none means all */
export async function makeReadmePictures(names: readonly string[]): Promise<void> {
  for (const name of names) parseChoiceOption('readme-pictures', name, Object.keys(readmeScenes));
  const chosen = Object.entries(readmeScenes).filter(
    ([name]) => names.length === 0 || names.includes(name),
  );
  await withBrowser(undefined, async (newContext) => {
    for (const [done, [name, scene]] of chosen.entries()) {
      showProgress(`${name}: scene ${done + 1} of ${chosen.length}`);
      const context = await newContext({ viewport: { width: 1366, height: 768 } });
      const pictures = await scene(context);
      await context.close();
      for (const [file, bytes] of Object.entries(pictures)) {
        writeFileSync(`${folder}/${file}`, bytes);
        printLine(`${folder}/${file}: ${Math.round(bytes.length / 1_000)} kB`);
      }
    }
  });
}
