import { expect, test, vi } from 'vitest';
import { Watchdog } from '#runtime/budget/watchdog.ts';

test('a worker that reports or is not watched is left alone, and a silent one is reported once', ({
  onTestFinished,
}) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let ends = 0;
  const watchdog = new Watchdog(2_000, () => ends++, Date.now);
  for (let i = 0; i < 5; i++) {
    watchdog.arm();
    vi.advanceTimersByTime(1_500);
  }
  watchdog.disarm();
  vi.advanceTimersByTime(60_000);
  expect(ends).toBe(0);
  watchdog.arm();
  vi.advanceTimersByTime(60_000);
  expect(ends).toBe(1);
});

test('a device that slept does not blame its worker', ({ onTestFinished }) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let ends = 0;
  new Watchdog(2_000, () => ends++, Date.now).arm();
  vi.setSystemTime(Date.now() + 60_000);
  vi.advanceTimersByTime(1_000);
  expect(ends).toBe(0);
});
