/** Records the installed files after `npm ci` and `npm install`, so that `npm start` does not install them again. */
import { projectRoot } from './setup/files.mjs';
import { recordInstalledPackageFiles } from './setup/packages.mjs';

recordInstalledPackageFiles(projectRoot);
