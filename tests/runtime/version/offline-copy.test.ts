import { afterEach, expect, test, vi } from 'vitest';
import { keepAliveUntilActive } from '#runtime/version/offline-copy.ts';

afterEach(() => void vi.useRealTimers());

test('a new service worker gets an event at least every 30 s while it waits, and none after that', () => {
  const worker = { postMessage: vi.fn() };
  const registration = { active: null, installing: worker, waiting: null };
  vi.useFakeTimers();
  keepAliveUntilActive(registration);

  vi.advanceTimersByTime(60_000);
  Object.assign(registration, { installing: null, waiting: worker });
  for (let period = 0; period < 10; period++) {
    vi.advanceTimersByTime(29_000);
    expect(worker.postMessage).toHaveBeenCalled();
    worker.postMessage.mockClear();
  }

  Object.assign(registration, { waiting: null, active: worker });
  vi.advanceTimersByTime(60_000);
  expect(worker.postMessage).not.toHaveBeenCalled();
  expect(vi.getTimerCount()).toBe(0);
});
