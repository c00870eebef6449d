/** Floods against the real sockets of one process. */
import { afterEach, describe, expect, test } from 'vitest';
import { placeLimits } from '#signaling/network/places.ts';
import { rates } from '#signaling/rules/rate.ts';
import { nodePlatform } from '#signaling/server/platform.ts';
import { openFlooder, repeated } from './flood.ts';
import {
  ana,
  ben,
  closeAll,
  connect,
  enter,
  flooders,
  floodSuite,
  metric,
  open,
  patiently,
  stranger,
  tabs,
  urlOf,
  type OpenPair,
} from './floods-suite.ts';
import { behindProxy, codeIn } from './live.ts';
import { isFullSize } from '../setup/size.ts';

afterEach(closeAll);

describe('in one process', () => {
  const openPair: OpenPair = async (options) => {
    const server = await open(options);
    return [server, server];
  };
  floodSuite(openPair);
});

describe('sockets of one address', () => {
  test('[T8] pings and pongs count against the budget too', async () => {
    const server = await open({ ...behindProxy, platform: { ...nodePlatform, now: () => 0 } });
    const flooder = await openFlooder(urlOf(server), stranger);
    flooders.push(flooder);
    flooder.wire.write(repeated(Buffer.of(0x8a, 0x80, 0, 0, 0, 0), 30_000));
    await expect.poll(() => metric(server, 'waits_total{budget="member"}'), patiently).not.toBe(0);
  });

  test('[T8] a message of endless empty fragments closes its socket', async () => {
    const tab = await connect(await open());
    for (let i = 0; i < 100; i += 1) tab.socket.send('', { fin: false });
    expect(await tab.ended()).toBe(1008);
  });

  if (isFullSize) {
    test('[T8] idle sockets of a neighbour keep nobody out, and push no member out', async () => {
      const server = await open({ platform: { ...nodePlatform, now: () => 0 } });
      const anas = await connect(server);
      const code = codeIn(await anas.create(ana));
      const flood = placeLimits.outsidePerAddressMax + rates.evictionsPerAddress.burst;
      for (let i = 0; i < flood; i += 1) await connect(server);
      await tabs[1]?.ended();
      // In a flood, a newcomer may have to try twice.
      expect((await connect(server)).welcome).toEqual({ type: 'error', error: 'too-fast' });
      await enter(server, code, ben);
      expect(await anas.next()).toMatchObject({ type: 'arrived' });
      const connections = () => server.signaling.stats().connections;
      await expect.poll(connections, patiently).toBe(placeLimits.outsidePerAddressMax + 1);
    });
  }
});
