/** `npm start`: prepares a fresh clone and starts the server. Arguments go to signaling/main.ts. */
import { ensureBuild } from './setup/build.mjs';
import { ensureNode } from './setup/node-version.mjs';
import { stopWithParent } from './setup/orphan.mjs';
import { ensurePackages } from './setup/packages.mjs';
import { asksForHelp } from './setup/terminal.mjs';

if (process.env['npm_lifecycle_event'] === 'start') stopWithParent();
ensureNode();
await ensurePackages('start');
if (!asksForHelp(process.argv)) await ensureBuild();
// The server runs in this process, so that it receives signals directly.
await import('#signaling/main.ts');
