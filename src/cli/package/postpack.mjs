/** npm runs this after it has written the tarball. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../setup/files.mjs';
import { restoreCheckoutFields } from '../setup/manifest.mjs';

restoreCheckoutFields();
// A later `npm pack` with `ignore-scripts` would pack this program, although the sources have changed.
rmSync(join(projectRoot, 'dist'), { recursive: true, force: true });
