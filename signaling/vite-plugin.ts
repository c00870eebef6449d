/** The signaling server inside Vite's dev server, so that `npm run dev` needs no other process. */
import { Server } from 'node:http';
import type { Plugin, ViteDevServer } from 'vite';
import { createSignalingServer } from './server.ts';
import { openLoopbackPort, type AddressesHandler } from './hosting/loopback-port.ts';
import { redirectShortAddress } from './hosting/short-address.ts';
import { serverAddressesPath } from './hosting/site.ts';

/** Attaches the signaling server to Vite. It handles only WebSockets for `/signal`, so hot reload still works. */
function mount(vite: ViteDevServer): void {
  const server = vite.httpServer;
  if (!(server instanceof Server)) return;
  const signaling = createSignalingServer({ server, otherUpgrades: 'leave' });
  server.once('close', () => void signaling.close());
  vite.middlewares.use((request, response, next) => {
    if (!redirectShortAddress(request, response)) next();
  });
  const addressesHandler = new Promise<AddressesHandler>((resolve) => {
    server.once('listening', () => resolve(openLoopbackPort(server)));
  });
  vite.middlewares.use(serverAddressesPath, (request, response) => {
    void addressesHandler.then((answer) => answer(request, response));
  });
}

export function signalingPlugin(): Plugin {
  return { name: 'synod-signaling', configureServer: mount };
}
