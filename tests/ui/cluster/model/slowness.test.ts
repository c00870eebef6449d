/** When a seat is called slow instead of dead, and when nothing is claimed. */
import { describe, expect, test } from 'vitest';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { TabLagReport } from '#runtime/reports/machine.ts';
import { slowTabLagMsMin, seatSlownessOf } from '#runtime/cluster/slowness.ts';
import { describeLagChange } from '#ui/cluster/model/slowness-text.ts';

const onTime: TabLagReport = {
  lagMs: 4,
  pageLagMs: 6,
  presence: 'visible',
  sleeps: 0,
  sleptMs: 0,
};
const link = (deviceAnswers: boolean) => ({ deviceAnswers }) as LinkStatus;
const heard = { lag: onTime, stale: false, heardAgoMs: 300, link: link(false) };

describe('a seat', () => {
  test('that is connected and on time is not slow', () => {
    expect(seatSlownessOf(heard)).toBeNull();
  });

  test('that reports late messages is slow', () => {
    const lag = { ...onTime, lagMs: slowTabLagMsMin };
    expect(seatSlownessOf({ ...heard, lag })).toEqual({ why: 'late', ms: slowTabLagMsMin });
  });

  test('is not slow if only its page is: its replica runs in a worker', () => {
    expect(seatSlownessOf({ ...heard, lag: { ...onTime, pageLagMs: 60_000 } })).toBeNull();
  });

  test('that is silent is slow only if its device answers', () => {
    const silent = { ...heard, stale: true, heardAgoMs: 5_000 };
    expect(seatSlownessOf(silent)).toBeNull();
    expect(seatSlownessOf({ ...silent, link: null })).toBeNull();
    expect(seatSlownessOf({ ...silent, link: link(true) })).toEqual({ why: 'silent', ms: 5_000 });
  });

  test('that is silent is not called late because of an old report', () => {
    const lag = { ...onTime, lagMs: 5_000 };
    expect(seatSlownessOf({ ...heard, lag, stale: true, heardAgoMs: 9_000 })).toBeNull();
  });

  test('is asleep if its browser announced that, silent or not', () => {
    const lag = { ...onTime, presence: 'frozen' } as const;
    expect(seatSlownessOf({ ...heard, lag })).toEqual({ why: 'asleep', ms: 300 });
    expect(seatSlownessOf({ ...heard, lag, stale: true, heardAgoMs: 40_000 })).toEqual({
      why: 'asleep',
      ms: 40_000,
    });
  });
});

describe('the event list', () => {
  const lineFor = (before: TabLagReport | null, after: TabLagReport | null) =>
    describeLagChange('Ben', before, after);

  test('logs once how long a tab was stopped', () => {
    const slept = { ...onTime, sleeps: 1, sleptMs: 8_260 };
    expect(lineFor(onTime, slept)).toBe(
      "Ben's tab stopped for 8.3 s and is back: it was slow, not dead",
    );
    expect(lineFor(slept, slept)).toBeNull();
  });

  test('does not log earlier sleeps, nor a reload', () => {
    const slept = { ...onTime, sleeps: 2, sleptMs: 8_260 };
    expect(lineFor(null, slept)).toBeNull();
    expect(lineFor(slept, onTime)).toBeNull();
  });

  test('logs that a browser puts a tab to sleep', () => {
    expect(lineFor(onTime, { ...onTime, presence: 'frozen' })).toContain('slow, not dead');
  });

  test('logs a lag when it begins, but not of a hidden page', () => {
    const late = { ...onTime, lagMs: 1_240 };
    expect(lineFor(onTime, late)).toBe("Ben's tab is slow: messages reach it 1.2 s late");
    expect(lineFor(late, { ...late, lagMs: 1_900 })).toBeNull();
    expect(lineFor(onTime, { ...onTime, presence: 'hidden', pageLagMs: 1_000 })).toBeNull();
  });
});
