/** `npm start`: prepares a fresh clone and starts the server. Arguments go to signaling/main.ts. */
import { ensureBuild } from './setup/build.mjs';
import { ensureNode } from './setup/node-version.mjs';
import { ensurePackages } from './setup/packages.mjs';
import { asksForHelp } from './setup/terminal.mjs';
import { registerTypeScript } from './setup/typescript.mjs';

// npm passes a signal to its shell, but not every shell passes it to this process. Without this check, the server would
// keep its port after npm has ended, even if that happens during the build.
const orphanCheckMs = 500;
const parent = process.ppid;
if (process.env['npm_lifecycle_event'] === 'start') {
  setInterval(() => {
    if (process.ppid !== parent) process.kill(process.pid, 'SIGTERM');
  }, orphanCheckMs).unref();
}

ensureNode();
await ensurePackages('start');
if (!asksForHelp(process.argv)) await ensureBuild();
await registerTypeScript();
// The server runs in this process, so that it receives signals directly.
await import('#signaling/main.ts');
