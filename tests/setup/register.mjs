/**
 * For `node --import`, before a program under `tests`. It installs the packages that `npm start` leaves out, and lets
 * Node load TypeScript.
 */
import { ensureNode } from '#cli/setup/node-version.mjs';
import { ensurePackages } from '#cli/setup/packages.mjs';
import { registerTypeScript } from '#cli/setup/typescript.mjs';

ensureNode();
await ensurePackages('test');
await registerTypeScript();
