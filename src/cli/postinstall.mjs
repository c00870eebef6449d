/** npm runs this after `npm ci` and `npm install`, so that `npm start` trusts an installation by hand. */
import { projectRoot } from './setup/files.mjs';
import { recordInstalledPackageFiles } from './setup/packages.mjs';

recordInstalledPackageFiles(projectRoot);
