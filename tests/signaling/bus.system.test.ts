/** The bus over a real Redis. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ServerLog } from '#signaling/hosting/log.ts';
import { RedisBus } from '#signaling/cluster/redis-bus.ts';
import { missingRedisPackages, RedisProcess } from '../setup/redis.ts';
import { busContract, startBusProbe, pollUntil, type BusProbe } from './bus-suite.ts';

const quiet: ServerLog = { info: () => undefined, warn: () => undefined, error: () => undefined };
const beatMs = 100;

describe.skipIf(missingRedisPackages !== '')(
  `over Redis${missingRedisPackages && ` (needs ${missingRedisPackages})`}`,
  () => {
    let redis: RedisProcess;
    const open = (log = quiet): RedisBus => new RedisBus({ url: redis.url, log, beatMs });
    beforeAll(async () => {
      redis = await RedisProcess.start();
    });
    afterAll(() => redis.kill());
    busContract(open);

    test('a topic that is left while the connection opens is not subscribed to afterwards', async () => {
      const one = startBusProbe(open());
      const late = open();
      const topics = Array.from({ length: 300 }, (_, i) => `room/${i}`);
      for (const topic of topics)
        late.listen(
          topic,
          () => undefined,
          () => undefined,
        );
      startBusProbe(late);
      const isSubscribed = (topic: string): boolean => {
        one.publish(topic, 'is anybody there?');
        return (one.reached.at(-1) ?? 0) > 0;
      };
      await pollUntil(() => one.bus.status.connected);
      one.reached.length = 0;
      await pollUntil(() => isSubscribed('room/0'));
      for (const topic of topics) late.leave(topic);
      await pollUntil(() => late.status.connected);
      await pollUntil(() => !isSubscribed('room/299'));
    });

    test.each([
      ['is killed', () => redis.kill(), () => redis.restart()],
      ['hangs', async () => redis.hang(true), async () => redis.hang(false)],
    ])(
      'when Redis %s, each goes on alone, and finds the other when it is back',
      async (_what, away, back) => {
        const warnings: string[] = [];
        const probes = [
          startBusProbe(open({ ...quiet, warn: (sentence) => warnings.push(sentence) })),
          startBusProbe(open()),
        ];
        const [one, two] = probes as [BusProbe, BusProbe];
        await pollUntil(() => probes.every(({ bus: { status } }) => status.others === 1));
        for (const probe of probes) await probe.listen('room/A');
        await away();
        one.publish('room/A', 'under way');
        await pollUntil(() => !one.bus.status.connected && !two.bus.status.connected);
        one.publish('room/A', 'alone');
        // Exactly once, whether or not Redis had taken it.
        expect(one.texts('room/A')).toEqual(['room/A: under way', 'room/A: alone']);
        expect(one.received).toContain('lost all');
        expect(one.bus.status).toEqual({ kind: 'redis', connected: false, others: 0 });
        one.received.length = 0;
        await back();
        await pollUntil(() => probes.every(({ bus: { status } }) => status.others === 1));
        expect(one.received).toEqual(['found']);
        two.publish('room/A', 'together');
        await pollUntil(() => one.texts('room/A').length === 1);
        expect(warnings).toEqual([
          'The bus is connected: rooms are shared with other processes.',
          expect.stringMatching(/^The bus is down \(.+\): rooms go on in this process alone.$/),
          'The bus is connected: rooms are shared with other processes.',
        ]);
      },
    );
  },
);
