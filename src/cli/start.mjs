/** `npm start`: prepares a fresh clone and starts the server. Arguments go to signaling/main.ts. */
import { ensureBuild } from './setup/build.mjs';
import { ensureNode } from './setup/node-version.mjs';
import { ensurePackages } from './setup/packages.mjs';
import { asksForHelp } from './setup/terminal.mjs';
import { registerTypeScript } from './setup/typescript.mjs';

// How often the server checks whether its parent process has exited. Not every shell forwards npm's signals, so the
// server would otherwise outlive npm and keep its port, even if npm exits during the build.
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
