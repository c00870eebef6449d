/** For `node --import`, before a program under `tests`. It installs the packages that `npm start` leaves out. */
import { ensureNode } from '#cli/setup/node-version.mjs';
import { ensurePackages } from '#cli/setup/packages.mjs';

ensureNode();
await ensurePackages('test');
