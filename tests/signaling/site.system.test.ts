/** The page's server, asked at this machine's address in its network. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test } from 'vitest';
import { findAddresses } from '#signaling/hosting/lan-addresses.ts';
import { createSiteHandler } from '#signaling/hosting/site.ts';

const [own] = await findAddresses();

test.skipIf(!own)(
  '/addresses is empty for requests through a mapped port, as into a container',
  async () => {
    const site = createSiteHandler({
      folder: 'static',
      stats: () => ({ rooms: 0, connections: 0 }),
      registry: new Registry(),
      lanAddresses: (port) => [{ url: `http://192.0.2.1:${port}/`, name: 'wlan0', kind: 'wifi' }],
    });
    const server = createServer(site).listen(0);
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const url = new URL(`http://${own?.address}/addresses`);
    url.port = String((server.address() as AddressInfo).port);
    const answer = await fetch(url);
    expect(await answer.json()).toEqual([]);
  },
);
