/** `npm run build`: builds the page for a release. It works on a fresh clone. */
import { buildPage } from './setup/build.mjs';
import { ensureNode } from './setup/node-version.mjs';
import { ensurePackages } from './setup/packages.mjs';
import { asksForHelp } from './setup/terminal.mjs';

const help = `Usage: npm run build

Writes the page into the folder "build", with the best compression. src/docs/hosting.md says how to serve it.`;

if (asksForHelp(process.argv)) {
  console.log(help);
} else {
  ensureNode();
  await ensurePackages('start');
  await buildPage('release');
}
