/** What screens make of the clock that a tab reports. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import { noReplicaSettings, faultlessDevice } from '#runtime/controls/actions.ts';
import { machineReportSchema, type MachineReport } from '#runtime/reports/machine.ts';
import { SeatTracker } from '#runtime/cluster/seat-tracker.ts';
import { describeClockChange, deviceFaultTexts } from '#ui/cluster/model/seat-text.ts';
import { traceBatchOf } from './trace-fixtures.ts';

const reportOf = (rate: ClockRate): MachineReport => ({
  type: 'machine',
  cluster: '0123456789abcdef',
  condition: 'running',
  incarnation: traceBatchOf().incarnation,
  ...noReplicaSettings,
  clock: { rate, offsetMs: 0 },
  lag: null,
});

function setTimer(tracker: SeatTracker, at: number): void {
  const effects = [{ type: 'setTimer', timer: 'election', ticks: 2_000 }] as const;
  const cause = { type: 'timeout', timer: 'election', silentTicks: 0 } as const;
  const events = [{ number: 1, at, lamport: 1, cause, effects, elided: 0 }];
  tracker.applySteps(traceBatchOf({ events }), ['election'], at);
}

test('[CK3] an arc takes as long as its timer really does', () => {
  const tracker = new SeatTracker();
  tracker.applyReport(reportOf(10), 0);
  setTimer(tracker, 1_000);
  expect(tracker.state.timer).toEqual({ setAt: 1_000, ticks: 200 });
});

test.each(['before', 'after'])(
  '[CK2] a new rate keeps the length of an arc whose trace comes %s the report',
  (when) => {
    const tracker = new SeatTracker();
    if (when === 'before') setTimer(tracker, 1_000);
    tracker.applyReport(reportOf(0.5), 1_500);
    if (when === 'after') setTimer(tracker, 1_000);
    // A quarter has passed at 1,500.
    expect(tracker.state.timer).toEqual({ setAt: 500, ticks: 4_000 });
  },
);

test.each([
  [{ rate: 1, offsetMs: 0 }, [], 'clock is correct again'],
  [{ rate: 0.01, offsetMs: 0 }, ['slow clock 1/100×'], 'clock runs at 1/100× speed'],
  [
    { rate: 10, offsetMs: -10_000 },
    ['fast clock 10×', 'clock behind 10 s'],
    'clock runs at 10× speed, and is set 10 s behind',
  ],
] as const)('[CK3] %j has words in the ring and in the events', (clock, words, line) => {
  expect(deviceFaultTexts({ ...faultlessDevice, clock, hasLostWrites: false })).toEqual(words);
  expect(describeClockChange(clock)).toBe(line);
});

test.each([{ rate: 0 }, { rate: -1 }, { rate: 1e300 }, { rate: '10' }, { offsetMs: 9e15 }])(
  'a report with %j does not reach a screen',
  (wild) => {
    const report = reportOf(10);
    expect(v.is(machineReportSchema, report)).toBe(true);
    expect(v.is(machineReportSchema, { ...report, clock: { ...report.clock, ...wild } })).toBe(
      false,
    );
  },
);
