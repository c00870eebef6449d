/** Timing from profiles and from measured round trips. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  profiles,
  clusterTiming,
  timingOf,
  timingProblem,
  roundTripMsMax,
} from '#protocols/shared/contract/timing.ts';

describe('a measured pace', () => {
  test('[Raft §5.6] leaves time for ten broadcasts with disk writes before anybody stands for election', () => {
    for (const tripMs of [40, 130, 777]) {
      expect(timingOf({ tripMs }).electionTicksMin).toBeGreaterThanOrEqual(10 * (tripMs + 20));
    }
    expect(timingOf({ tripMs: 130 }).electionTicksMin).toBe(profiles.wifi.electionTicksMin);
  });

  test('is never faster than the fast profile', () => {
    expect(timingOf({ tripMs: 1 })).toEqual(profiles.fast);
  });

  test('always works, [R7] has a maximum of twice the minimum, and grows with the round trip', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: roundTripMsMax }), (tripMs) => {
        const timing = timingOf({ tripMs });
        expect(timingProblem(timing)).toBeNull();
        expect(timing.electionTicksMax).toBe(2 * timing.electionTicksMin);
        const slower = timingOf({ tripMs: tripMs + 1 });
        expect(slower.electionTicksMin).toBeGreaterThanOrEqual(timing.electionTicksMin);
      }),
    );
  });

  test('has an upper limit', () => {
    expect(timingOf({ tripMs: 2 * roundTripMsMax })).toEqual(timingOf({ tripMs: roundTripMsMax }));
  });
});

test('a profile gives its own timing', () => {
  for (const name of ['lecture', 'wifi', 'fast'] as const) {
    expect(timingOf(name)).toBe(profiles[name]);
  }
});

test.each([
  ['wifi', true, 7, 1_500],
  ['wifi', true, 25, 3_750],
  ['wifi', false, 25, 1_500],
  ['fast', true, 25, 300],
] as const)(
  'at %s, with signatures: %s, %i seats wait at least %i ms',
  (pace, signed, seats, least) => {
    expect(clusterTiming(pace, { signed }, seats)).toEqual({
      ...timingOf(pace),
      electionTicksMin: least,
      electionTicksMax: 2 * least,
      clientRetryTicks: 2 * least,
    });
  },
);

test.each([
  [7, 1_500, 3_000],
  [13, 2_250, 3_250],
  [25, 3_750, 3_750],
  [31, 4_500, 4_500],
])('where backups watch requests, %i seats wait from %i to %i ms', (seats, least, most) => {
  expect(clusterTiming('wifi', { signed: true, backupsWatchRequests: true }, seats)).toMatchObject({
    electionTicksMin: least,
    electionTicksMax: most,
    clientRetryTicks: most,
  });
});
