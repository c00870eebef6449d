/** One signaling server of several processes over a real Redis, while Redis or a process dies. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { signalingSocketPath } from '#signaling/rules/messages.ts';
import { RedisBus } from '#signaling/cluster/redis-bus.ts';
import { missingRedisPackages, RedisProcess } from '../setup/redis.ts';
import { freePort, ServerProcess } from '../setup/server-process.ts';
import { doorSuite } from './door-suite.ts';
import { hallSuite } from './hall-suite.ts';
import { signedPolicyOf } from './test-identity.ts';
import { joinedRoomCode, TestTab } from './live-server.ts';
import {
  ana,
  arrivedMessage,
  ben,
  cy,
  dee,
  departedMessage,
  errorMessage,
  connectTab,
  openRoomAcrossServers,
  roomsSuite,
} from './rooms-suite.ts';

const log = { info: () => undefined, warn: () => undefined, error: () => undefined };

describe.skipIf(missingRedisPackages !== '')(
  `over Redis${missingRedisPackages && ` (needs ${missingRedisPackages})`}`,
  () => {
    let redis: RedisProcess;
    const newBus = (): RedisBus => new RedisBus({ url: redis.url, log, beatMs: 100 });
    beforeAll(async () => {
      redis = await RedisProcess.start();
    });
    afterAll(() => redis.kill());
    roomsSuite(newBus);
    doorSuite(newBus);
    hallSuite(newBus);

    test('without Redis a room goes on inside each process, and is merged when Redis is back', async () => {
      const { one, two, anasTab, bensTab, code } = await openRoomAcrossServers(newBus);
      await redis.kill();
      expect(await anasTab.next()).toEqual(departedMessage(ben));
      expect(await bensTab.next()).toEqual(departedMessage(ana));
      for (const { signaling } of [one, two]) {
        expect(signaling.stats().bus).toEqual({ kind: 'redis', connected: false, others: 0 });
      }
      bensTab.send({ type: 'signal', to: ana.member.id, data: 'x' });
      expect(await bensTab.next()).toEqual(errorMessage('not-there', ana));
      const cysTab = await connectTab(one);
      const deesTab = await connectTab(two);
      expect(await cysTab.join(code, cy)).toMatchObject({ members: [ana.member, cy.member] });
      expect(await deesTab.join(code, dee)).toMatchObject({ members: [ben.member, dee.member] });
      expect(await anasTab.next()).toEqual(arrivedMessage(cy));
      expect(await bensTab.next()).toEqual(arrivedMessage(dee));
      const policy = signedPolicyOf(code, ana, {
        entry: 'locked',
        admitted: [cy, dee],
        removed: [ben],
      });
      anasTab.sendPolicy(policy);
      await anasTab.settle();
      expect(await (await connectTab(one)).create(dee)).toMatchObject({ type: 'joined' });

      await redis.restart();
      const nextMessages = async (tab: TestTab, count: number) => {
        const received = [];
        while (received.length < count) received.push(await tab.next());
        return received;
      };
      // Ben was removed on the other side, so that side never learns of him.
      for (const tab of [anasTab, cysTab]) expect(await tab.next()).toEqual(arrivedMessage(dee));
      expect(await bensTab.next()).toEqual({ ...errorMessage('removed'), policy });
      expect(await nextMessages(deesTab, 3)).toEqual([
        departedMessage(ben),
        arrivedMessage(ana),
        arrivedMessage(cy),
      ]);
      deesTab.send({ type: 'signal', to: cy.member.id, data: 'x' });
      expect(await cysTab.next()).toMatchObject({ from: dee.member.id });
    });

    test('one of two processes is killed -9: its members come back through the other', async () => {
      const settings = { SIGNALING_BUS: redis.url };
      const one = await ServerProcess.start(settings);
      const metricsPort = String(await freePort());
      const two = await ServerProcess.start({ ...settings, METRICS_PORT: metricsPort });
      const connectTo = (server: ServerProcess) =>
        TestTab.connect(`${server.url.replace('http', 'ws')}${signalingSocketPath}`);
      try {
        const others = async (): Promise<number> => {
          const health = (await (await fetch(`http://127.0.0.1:${metricsPort}/health`)).json()) as {
            bus: { others: number };
          };
          return health.bus.others;
        };
        while ((await others()) === 0) await new Promise((resolve) => setTimeout(resolve, 50));
        const anasTab = await connectTo(two);
        const bensTab = await connectTo(one);
        const cysTab = await connectTo(one);
        const code = joinedRoomCode(await anasTab.create(ana));
        await bensTab.join(code, ben);
        await cysTab.join(code, cy);
        for (const who of [ben, cy]) expect(await anasTab.next()).toEqual(arrivedMessage(who));
        await one.kill();
        await bensTab.ended();
        const again = await connectTo(two);
        const room = { code, founder: ana.member.id };
        expect(joinedRoomCode(await again.resume(room, ben))).toBe(code);
        expect(await anasTab.next()).toEqual(arrivedMessage(ben));
        again.send({ type: 'signal', to: ana.member.id, data: 'x' });
        expect(await anasTab.next()).toMatchObject({ from: ben.member.id });
        again.send({ type: 'signal', to: cy.member.id, data: 'x' });
        expect(await again.next()).toEqual(errorMessage('not-there', cy));
        // Members that do not come back are dropped after three missing heartbeats of their process.
        while ((await others()) > 0) await new Promise((resolve) => setTimeout(resolve, 50));
        expect(await anasTab.next()).toEqual(departedMessage(cy));
      } finally {
        await Promise.all([one.kill(), two.kill()]);
      }
    });
  },
);
