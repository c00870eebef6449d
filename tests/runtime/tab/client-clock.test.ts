/** The client's worker shares the clock of its device. Here no replica answers, so it asks again and again. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { faultlessDevice } from '#runtime/controls/actions.ts';
import { ClientProcess } from '#runtime/tab/client/client-process.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { r } from '../../protocols/fixtures/ids.ts';

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(Math, 'random').mockReturnValue(0);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

function waitingClient(rate: ClockRate) {
  const client = new ClientProcess(browserThreadPlatform, () => undefined);
  const setRate = (next: ClockRate) =>
    client.onMessage({
      type: 'device',
      device: { ...faultlessDevice, clock: { rate: next, offsetMs: 0 } },
    });
  const epoch = { cluster: 'c', voters: [r(1), r(2), r(3)], timing: profiles.wifi };
  client.onMessage({
    type: 'boot',
    self: clientId(r(0), '00000001'),
    secretKey: new Uint8Array(32),
    publicKey: new Uint8Array(32),
    epoch: epoch as unknown as EpochConfig,
    domain: null,
    backupsWatchRequests: false,
    repliesNeeded: 1,
    quorum: 2,
  });
  setRate(rate);
  client.onMessage({ type: 'submit', id: 1, command: { op: 'put', key: 'k', value: 'v' } });
  return { client, setRate };
}

function msUntilTimer(): number {
  const before = performance.now();
  vi.advanceTimersToNextTimer();
  return performance.now() - before;
}

test('[CK2] its timer follows the rate, also while it runs', () => {
  const { setRate } = waitingClient(1);
  const usual = msUntilTimer();
  expect(usual).toBeGreaterThan(0);
  vi.advanceTimersByTime(usual / 2);
  setRate(0.01);
  expect([msUntilTimer(), msUntilTimer()]).toEqual([50 * usual, 100 * usual]);
});

test('[CK5] a new rate does not start its timer during a freeze', () => {
  const { client, setRate } = waitingClient(0.5);
  expect(vi.getTimerCount()).toBe(1);
  client.onMessage({ type: 'freeze' });
  setRate(10);
  expect(vi.getTimerCount()).toBe(0);
});
