/** Time limits on a page that runs late: no peer times out only because this tab is slow. */
import { beforeEach, expect, test } from 'vitest';
import { LagMeter } from '#runtime/tab/lag-meter.ts';
import { UptimeClock } from '#runtime/tab/uptime-clock.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

let clock: ManualClock;
let patience: UptimeClock;
let over: boolean;

beforeEach(() => {
  clock = new ManualClock();
  const meter = new LagMeter({ worker: clock, page: new ManualClock() }, () => undefined);
  patience = new UptimeClock(clock, () => meter.uptimeMs);
  over = false;
});

/** Lets `ms` pass, with every timer `late` ms late. */
function pass(ms: number, late: number): void {
  for (let passed = 0; passed < ms; passed += 250 + late) clock.oversleep(250 + late);
}

test('a time limit is exact on a page that runs on time', () => {
  patience.setTimeout(() => (over = true), 5_000);
  clock.advance(4_990);
  expect(over).toBe(false);
  clock.advance(20);
  expect(over).toBe(true);
});

test('a page that runs at half speed gives others twice the time', () => {
  patience.setTimeout(() => (over = true), 5_000);
  pass(7_000, 350);
  expect(over).toBe(false);
  pass(5_000, 350);
  expect(over).toBe(true);
});

test('sleep does not count towards a time limit', () => {
  const before = patience.now();
  patience.setTimeout(() => (over = true), 5_000);
  clock.oversleep(3_600_000);
  expect(patience.now() - before).toBeLessThanOrEqual(300);
  expect(over).toBe(false);
  clock.advance(5_000);
  expect(over).toBe(true);
});

test('a cancelled limit never fires, however often it was postponed', () => {
  const limit = patience.setTimeout(() => (over = true), 1_000);
  pass(1_200, 350);
  patience.clear(limit);
  clock.advance(10_000);
  expect(over).toBe(false);
});
