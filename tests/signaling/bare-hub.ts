/** The hub on a plain `ws` server, without any middleware. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { WebSocketServer } from 'ws';
import { Hub, type HubOptions } from '#signaling/hub.ts';

export async function openBareHub(options?: HubOptions, server = createServer()) {
  const hub = new Hub(options);
  new WebSocketServer({ server }).on('connection', (socket) => hub.accept(socket));
  await once(server.listen(0), 'listening');
  return {
    hub,
    port: (server.address() as AddressInfo).port,
    async close() {
      server.close();
      await hub.stop();
      server.closeAllConnections();
    },
  };
}
