/** A freeze lapses, but not while people step by hand. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { freezeMsMax } from '#runtime/room/config/room-config.ts';
import { RoomFreeze } from '#runtime/room/epoch/freeze.ts';
import { PlainClock } from '#runtime/platform/clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([true, false])('a step prolongs a freeze only by hand (by hand: %s)', (byHand) => {
  const changes: boolean[] = [];
  const freeze = new RoomFreeze(new PlainClock(), (frozen) => changes.push(frozen));
  freeze.apply({ frozen: 1, byHand, split: null });
  vi.advanceTimersByTime(freezeMsMax - 1);
  freeze.prolong();
  vi.advanceTimersByTime(freezeMsMax - 1);
  expect(freeze.frozen).toBe(byHand);
  vi.advanceTimersByTime(1);
  // A late step does not freeze the room again.
  freeze.prolong();
  expect(changes).toEqual([true, false]);
});

test('[T1] a freeze ends while all facilitators are gone, and holds again when one is back', () => {
  const changes: boolean[] = [];
  const freeze = new RoomFreeze(new PlainClock(), (frozen) => changes.push(frozen));
  freeze.apply({ frozen: 1, byHand: true, split: null });
  freeze.suspend();
  freeze.suspend();
  expect([freeze.until, freeze.isByHand]).toEqual([null, false]);
  freeze.resume();
  expect(changes).toEqual([true, false, true]);
});
