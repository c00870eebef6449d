/** The signaling server inside Vite's dev server, so that `npm run dev` needs no other process. */
import { Server } from 'node:http';
import type { Plugin, ViteDevServer } from 'vite';
import { createSignalingServer } from './server/server.ts';
import { serverAddressesPath, respondWithJson } from './network/site.ts';

/** Only upgrades for `/signal` are taken: Vite's hot reload keeps its own. */
function mount(vite: ViteDevServer): void {
  const server = vite.httpServer;
  if (!(server instanceof Server)) return;
  const signaling = createSignalingServer({ server, otherUpgrades: 'leave' });
  server.once('close', () => void signaling.close());
  vite.middlewares.use(serverAddressesPath, (_request, response) =>
    respondWithJson(response, vite.resolvedUrls?.network ?? []),
  );
}

export function signalingPlugin(): Plugin {
  return { name: 'synod-signaling', configureServer: mount };
}
