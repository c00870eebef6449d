/** Floods against the real sockets of one process. */
import { afterEach, describe, expect, test } from 'vitest';
import { socketQuotaLimits } from '#signaling/limits/socket-quota.ts';
import { signalingRates } from '#signaling/rules/token-bucket.ts';
import { nodePlatform } from '#signaling/platform.ts';
import { openFlooder, repeatFrame } from './flooder.ts';
import {
  ana,
  ben,
  closeServersAndTabs,
  connectTab,
  joinRoomAs,
  trackedFlooders,
  floodSuite,
  openTrackedServer,
  slowPollOptions,
  strangerAddress,
  trackedTabs,
  signalingUrlOf,
  type OpenServerPair,
} from './floods-suite.ts';
import { readMetric, behindProxy, joinedRoomCode } from './live-server.ts';
import { testIdentity } from './test-identity.ts';
import { isFullSize } from '../setup/suite-size.ts';

afterEach(closeServersAndTabs);

describe('in one process', () => {
  const openPair: OpenServerPair = async (options) => {
    const server = await openTrackedServer(options);
    return [server, server];
  };
  floodSuite(openPair);
});

describe('sockets of one address', () => {
  test('[T8] pings and pongs count against the budget too', async () => {
    const server = await openTrackedServer({
      ...behindProxy,
      platform: { ...nodePlatform, now: () => 0 },
    });
    const flooder = await openFlooder(signalingUrlOf(server), strangerAddress);
    trackedFlooders.push(flooder);
    flooder.wire.write(repeatFrame(Buffer.of(0x8a, 0x80, 0, 0, 0, 0), 30_000));
    await expect
      .poll(() => readMetric(server, 'waits_total{budget="member"}'), slowPollOptions)
      .not.toBe(0);
  });

  test('[T8] a message of endless empty fragments closes its socket', async () => {
    const tab = await connectTab(await openTrackedServer());
    for (let i = 0; i < 100; i += 1) tab.socket.send('', { fin: false });
    expect(await tab.ended()).toBe(1008);
  });

  if (isFullSize) {
    test('[T8] idle sockets of a neighbour keep nobody out, and push no member out', async () => {
      const server = await openTrackedServer({ platform: { ...nodePlatform, now: () => 0 } });
      const anas = await connectTab(server);
      const code = joinedRoomCode(await anas.create(ana));
      const flood =
        socketQuotaLimits.outsidePerAddressMax + signalingRates.evictionsPerAddress.burst;
      for (let i = 0; i < flood; i += 1) await connectTab(server);
      await trackedTabs[1]?.ended();
      // In a flood, a newcomer may have to try twice.
      expect((await connectTab(server)).welcome).toEqual({ type: 'error', error: 'too-fast' });
      await joinRoomAs(server, code, ben);
      expect(await anas.next()).toMatchObject({ type: 'arrived' });
      const connections = () => server.signaling.stats().connections;
      await expect
        .poll(connections, slowPollOptions)
        .toBe(socketQuotaLimits.outsidePerAddressMax + 1);
    });

    test('[T8] a script that has parked in rooms of its own closes no socket of a room that came later', async () => {
      const server = await openTrackedServer();
      const eve = testIdentity('Eve');
      const park = async () => joinedRoomCode(await (await connectTab(server)).create(eve));
      for (let i = 0; i < 2_000; i += 1) await park();
      const anas = await connectTab(server);
      const code = joinedRoomCode(await anas.create(ana));
      const room = [anas];
      for (let i = 0; i < 30; i += 1)
        room.push(await joinRoomAs(server, code, testIdentity(`Student ${i}`)));
      for (let i = 0; i < 200; i += 1) await connectTab(server);
      for (const tab of room) await tab.settle();
      expect(await readMetric(server, 'hang_ups_total{reason="evicted"}')).toBeGreaterThan(0);
      expect(await readMetric(server, 'members')).toBe(2_000 + room.length);
    });
  }
});
