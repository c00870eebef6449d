/** `npm run synod`. It is JavaScript, so that a Node that cannot read TypeScript still says which version Synod needs. */
import { ensureNode } from './setup/node-version.mjs';

ensureNode();
await import('./synod.ts');
