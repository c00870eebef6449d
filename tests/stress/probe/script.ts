/** Bundles the probe into one script. */
import { fileURLToPath } from 'node:url';
import { bundlePageScript } from '../../setup/page-script.ts';

/** The script must run before the page's own scripts. */
export const probeScript = (): Promise<string> =>
  bundlePageScript(fileURLToPath(new URL('install.ts', import.meta.url)));
