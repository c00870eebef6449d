/** The hub on a plain `ws` server, without any middleware. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { WebSocketServer } from 'ws';
import { Hub, type HubOptions } from '#signaling/hub.ts';

export async function openBareHub(options?: HubOptions) {
  const hub = new Hub(options);
  const server = new WebSocketServer({ port: 0 }).on('connection', (socket) => hub.accept(socket));
  await once(server, 'listening');
  return {
    hub,
    url: `ws://localhost:${(server.address() as AddressInfo).port}`,
    async close() {
      server.close();
      await hub.stop();
    },
  };
}
