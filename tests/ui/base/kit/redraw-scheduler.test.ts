/** A screen on which nothing happens is seldom drawn, and misses nothing. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RedrawScheduler } from '#ui/base/kit/redraw-scheduler.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';

let redraw: RedrawScheduler;
let drawings = 0;
let changesWithTime = false;

/** The drawings of the next 16 seconds. */
function drawn(): number {
  drawings = 0;
  vi.advanceTimersByTime(16_000);
  return drawings;
}

beforeEach(() => {
  vi.useFakeTimers();
  changesWithTime = false;
  redraw = new RedrawScheduler(
    {
      clock: browserThreadPlatform.clock,
      isHidden: () => false,
      onTabEvent: () => () => undefined,
    },
    () => drawings++,
    () => changesWithTime,
    2_000,
  );
  vi.advanceTimersByTime(41_000);
});

afterEach(() => {
  redraw.close();
  vi.useRealTimers();
});

test('without changes it is idle, until the next change', () => {
  expect(drawn()).toBe(2);
  redraw.soon();
  expect(drawn()).toBe(7);
});

test('a screen that changes often enough is not drawn periodically as well', () => {
  drawings = 0;
  for (let change = 0; change < 10; change++) {
    redraw.soon();
    vi.advanceTimersByTime(2_500);
  }
  expect(drawings).toBe(10);
});

test('a drawing after the end starts no timer', () => {
  redraw.close();
  redraw.now();
  expect(vi.getTimerCount()).toBe(0);
});

test('it is not idle while the picture changes with time, as when a seat falls silent', () => {
  changesWithTime = true;
  expect(drawn()).toBe(8);
});
