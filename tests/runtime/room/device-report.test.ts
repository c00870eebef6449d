/** What a device reports about its links before an epoch begins. */
import { beforeEach, describe, expect, test } from 'vitest';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import {
  DeviceReporter,
  deviceReportIntervalMs,
  type DeviceReport,
} from '#runtime/room/entry/device-report.ts';
import type { DeviceCapabilities } from '#runtime/tab/member-platform.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { newTestKeys } from '../mesh/test-member.ts';

const facts: DeviceCapabilities = {
  webRtc: true,
  candidates: ['host'],
  secure: true,
  persisted: true,
};
const ben = newTestKeys().id;

let clock: ManualClock;
let sent: DeviceReport[];
let trip: number;
let over: boolean;

function createReporter(asked: () => void = () => undefined): DeviceReporter {
  const link = () => ({ peer: ben, state: 'up', path: 'direct', roundTripMs: trip }) as LinkStatus;
  const found = (): Promise<DeviceCapabilities> => {
    asked();
    return Promise.resolve(facts);
  };
  return new DeviceReporter({
    mesh: { links: () => [link()] },
    clock,
    lag: () => ({ lagMs: 7 }),
    facts: found,
    emit: (report) => sent.push(report),
    over: () => over,
  });
}

beforeEach(() => {
  clock = new ManualClock();
  sent = [];
  trip = 0.4;
  over = false;
});

describe('a device', () => {
  test('reports its last and its slowest recent round trip, and what it can do once that is known', async () => {
    createReporter().begin();
    await Promise.resolve();
    trip = 80.2;
    clock.advance(deviceReportIntervalMs(2));
    trip = 12;
    clock.advance(deviceReportIntervalMs(2));
    expect(sent.map(({ links }) => links)).toEqual([
      [{ peer: ben, path: 'direct', tripMs: 1, worstMs: 1 }],
      [{ peer: ben, path: 'direct', tripMs: 80, worstMs: 80 }],
      [{ peer: ben, path: 'direct', tripMs: 12, worstMs: 80 }],
    ]);
    expect(sent.map((report) => report.facts)).toEqual([null, facts, facts]);
    expect(sent[0]?.lagMs).toBe(7);
  });

  /** One report for each, measured in turn. */
  const measure = (...trips: readonly number[]): number | undefined => {
    for (const [i, next] of trips.entries()) {
      trip = next;
      if (i === 0) createReporter().begin();
      else clock.advance(deviceReportIntervalMs(2));
    }
    return sent.at(-1)?.links[0]?.worstMs;
  };

  test('ignores one slow round trip, and forgets old ones', () => {
    expect(measure(500, 10, 12, 11)).toBe(12);
    expect(measure(500, 10, 490, 11)).toBe(490);
    expect(measure(500, 490, 10, 11, 12, 13, 14, 15, 16, 17)).toBe(16);
  });

  test('counts a round trip once until it is measured again', () => {
    expect(measure(500, 500, 500, 10, 12, 11)).toBe(12);
  });

  test('stops reporting when an epoch runs, and tests nothing if one runs already', () => {
    let asked = 0;
    createReporter(() => asked++).begin();
    over = true;
    clock.advance(60_000);
    expect(sent).toHaveLength(1);
    createReporter(() => asked++).begin();
    expect([sent.length, asked]).toEqual([1, 1]);
  });

  test('reports less often in a large room', () => {
    expect(deviceReportIntervalMs(31)).toBeGreaterThan(deviceReportIntervalMs(8));
  });
});
