/** The signaling server inside Vite's dev server, so that `npm run dev` needs no other process. */
import { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Plugin, ViteDevServer } from 'vite';
import { createSignalingServer } from './server.ts';
import { isLocalRequest } from './hosting/client-address.ts';
import { findAddresses, lanAddressesOf } from './hosting/lan-addresses.ts';
import { redirectShortAddress } from './hosting/short-address.ts';
import { serverAddressesPath, respondWithJson } from './hosting/site.ts';

/** Attaches the signaling server to Vite. It handles only WebSockets for `/signal`, so hot reload still works. */
function mount(vite: ViteDevServer): void {
  const server = vite.httpServer;
  if (!(server instanceof Server)) return;
  const signaling = createSignalingServer({ server, otherUpgrades: 'leave' });
  server.once('close', () => void signaling.close());
  vite.middlewares.use((request, response, next) => {
    if (!redirectShortAddress(request, response)) next();
  });
  vite.middlewares.use(serverAddressesPath, (request, response) => {
    if (!isLocalRequest(request)) return respondWithJson(response, []);
    const { address, port } = server.address() as AddressInfo;
    void findAddresses(address).then((found) =>
      respondWithJson(response, lanAddressesOf(found, 'http', port)),
    );
  });
}

export function signalingPlugin(): Plugin {
  return { name: 'synod-signaling', configureServer: mount };
}
