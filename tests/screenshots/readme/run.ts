/** `npm run lab -- readme-pictures`: makes the pictures of the README, and the preview of a shared link, from the real product. */
import { writeFileSync } from 'node:fs';
import { print, showProgress } from '#cli/command.ts';
import { oneOf } from '#cli/options.ts';
import { withBrowser } from '../browser.ts';
import { scenes } from './scenes.ts';

const folder = 'static/pictures';

/** @param files the pictures to make; none means all */
export async function makePictures(files: readonly string[]): Promise<void> {
  for (const file of files) oneOf('readme-pictures', file, Object.keys(scenes));
  const chosen = Object.entries(scenes).filter(
    ([file]) => files.length === 0 || files.includes(file),
  );
  await withBrowser(undefined, async (newVisitor) => {
    for (const [done, [file, scene]] of chosen.entries()) {
      showProgress(`${file}: picture ${done + 1} of ${chosen.length}`);
      const context = await newVisitor({ viewport: { width: 1366, height: 768 } });
      const bytes = await scene(context);
      await context.close();
      writeFileSync(`${folder}/${file}`, bytes);
      print(`${folder}/${file}: ${Math.round(bytes.length / 1_000)} kB`);
    }
  });
}
