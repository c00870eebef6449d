/** npm runs this after `npm ci` and `npm install`, so that `npm start` trusts an installation by hand. */
import { root } from './setup/files.mjs';
import { recordFiles } from './setup/packages.mjs';

recordFiles(root);
