/** What a subcommand with real tabs needs on a fresh clone. */
import { ensureBuild } from '#cli/setup/build.mjs';
import { ensureChromium } from '../setup/programs.mjs';

/** Call it before loading code that imports `setup/chromium.ts`, which looks for the browser when it is loaded. */
export async function ensureBuildAndChromium(): Promise<void> {
  await ensureBuild();
  ensureChromium();
}
