/** One signaling server of several processes over a real Redis, while Redis or a process dies. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { signalPath } from '#signaling/rules/messages.ts';
import { RedisBus } from '#signaling/cluster/redis-bus.ts';
import { noRedis, RedisProcess } from '../setup/redis.ts';
import { ServerProcess } from '../setup/server-process.ts';
import { doorSuite } from './door-suite.ts';
import { hallSuite } from './hall-suite.ts';
import { orderOf } from './identity.ts';
import { codeIn, Tab } from './live.ts';
import {
  ana,
  arrived,
  ben,
  cy,
  dee,
  departed,
  error,
  connect,
  meet,
  suite,
} from './rooms-suite.ts';

const log = { info: () => undefined, warn: () => undefined, error: () => undefined };

describe.skipIf(noRedis !== '')(`over Redis${noRedis && ` (needs ${noRedis})`}`, () => {
  let redis: RedisProcess;
  const newBus = (): RedisBus => new RedisBus({ url: redis.url, log, beatMs: 100 });
  beforeAll(async () => {
    redis = await RedisProcess.start();
  });
  afterAll(() => redis.kill());
  suite(newBus);
  doorSuite(newBus);
  hallSuite(newBus);

  test('without Redis a room goes on inside each process, and is merged when Redis is back', async () => {
    const { one, two, anasTab, bensTab, code } = await meet(newBus);
    await redis.kill();
    expect(await anasTab.next()).toEqual(departed(ben));
    expect(await bensTab.next()).toEqual(departed(ana));
    for (const { signaling } of [one, two]) {
      expect(signaling.stats().bus).toEqual({ kind: 'redis', connected: false, others: 0 });
    }
    bensTab.send({ type: 'signal', to: ana.member.id, data: 'x' });
    expect(await bensTab.next()).toEqual(error('not-there', ana));
    const cysTab = await connect(one);
    const deesTab = await connect(two);
    expect(await cysTab.join(code, cy)).toMatchObject({ members: [ana.member, cy.member] });
    expect(await deesTab.join(code, dee)).toMatchObject({ members: [ben.member, dee.member] });
    expect(await anasTab.next()).toEqual(arrived(cy));
    expect(await bensTab.next()).toEqual(arrived(dee));
    const order = orderOf(code, ana, { entry: 'locked', admitted: [cy, dee], removed: [ben] });
    anasTab.carry(order);
    await anasTab.settle();
    expect(await (await connect(one)).create(dee)).toMatchObject({ type: 'joined' });

    await redis.restart();
    const news = async (tab: Tab, count: number) => {
      const heard = [];
      while (heard.length < count) heard.push(await tab.next());
      return heard;
    };
    // Ben was removed on the other side, so that side never learns of him.
    for (const tab of [anasTab, cysTab]) expect(await tab.next()).toEqual(arrived(dee));
    expect(await bensTab.next()).toEqual({ ...error('removed'), order });
    expect(await news(deesTab, 3)).toEqual([departed(ben), arrived(ana), arrived(cy)]);
    deesTab.send({ type: 'signal', to: cy.member.id, data: 'x' });
    expect(await cysTab.next()).toMatchObject({ from: dee.member.id });
  });

  test('one of two processes is killed -9: its members come back through the other', async () => {
    const settings = { SIGNALING_BUS: redis.url };
    const one = await ServerProcess.start(settings);
    const two = await ServerProcess.start(settings);
    const connectTo = (server: ServerProcess) =>
      Tab.connect(`${server.url.replace('http', 'ws')}${signalPath}`);
    try {
      const others = async (): Promise<number> => {
        const health = (await (await fetch(`${two.url}/health`)).json()) as {
          bus: { others: number };
        };
        return health.bus.others;
      };
      while ((await others()) === 0) await new Promise((resolve) => setTimeout(resolve, 50));
      const anasTab = await connectTo(two);
      const bensTab = await connectTo(one);
      const cysTab = await connectTo(one);
      const code = codeIn(await anasTab.create(ana));
      await bensTab.join(code, ben);
      await cysTab.join(code, cy);
      for (const who of [ben, cy]) expect(await anasTab.next()).toEqual(arrived(who));
      await one.kill();
      await bensTab.ended();
      const again = await connectTo(two);
      const room = { code, founder: ana.member.id };
      expect(codeIn(await again.resume(room, ben))).toBe(code);
      expect(await anasTab.next()).toEqual(arrived(ben));
      again.send({ type: 'signal', to: ana.member.id, data: 'x' });
      expect(await anasTab.next()).toMatchObject({ from: ben.member.id });
      again.send({ type: 'signal', to: cy.member.id, data: 'x' });
      expect(await again.next()).toEqual(error('not-there', cy));
      // Members that do not come back are dropped after three missing heartbeats of their process.
      while ((await others()) > 0) await new Promise((resolve) => setTimeout(resolve, 50));
      expect(await anasTab.next()).toEqual(departed(cy));
    } finally {
      await Promise.all([one.kill(), two.kill()]);
    }
  });
});
