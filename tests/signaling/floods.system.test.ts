/** Floods against two processes that share their rooms over a real Redis. */
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest';
import { RedisBus } from '#signaling/cluster/redis-bus.ts';
import { createServerLog } from '#signaling/hosting/log.ts';
import { missingRedisPackages, RedisProcess } from '../setup/redis.ts';
import {
  closeServersAndTabs,
  floodSuite,
  openTrackedServer,
  slowPollOptions,
  type OpenServerPair,
} from './floods-suite.ts';

afterEach(closeServersAndTabs);

describe.skipIf(missingRedisPackages !== '')(
  `over Redis${missingRedisPackages && ` (needs ${missingRedisPackages})`}`,
  () => {
    let redis: RedisProcess;
    beforeAll(async () => {
      redis = await RedisProcess.start();
    });
    afterAll(() => redis.kill());
    const log = createServerLog(() => undefined);
    const openPair: OpenServerPair = async (options) => {
      const openOne = () =>
        openTrackedServer({ ...options, bus: new RedisBus({ url: redis.url, log }) });
      const pair = [await openOne(), await openOne()] as const;
      const isUp = () => pair.every(({ signaling }) => signaling.stats().bus?.connected);
      await expect.poll(isUp, slowPollOptions).toBe(true);
      return pair;
    };
    floodSuite(openPair);
  },
);
