/** An idle tab sends few reports about its machine, and holds no change back. */
import { expect, test } from 'vitest';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import type { MachineReport, TabLagReport } from '#runtime/reports/machine.ts';
import { RedundantReportFilter } from '#runtime/room/status-reports.ts';
import { reportIntervalMs } from '#runtime/reports/machine.ts';

const calm: TabLagReport = { presence: 'visible', lagMs: 2, pageLagMs: 3, sleeps: 0, sleptMs: 0 };
const reportOf = (over: Partial<MachineReport>): MachineReport => ({
  type: 'machine',
  cluster: '',
  condition: 'running',
  incarnation: 1,
  ...noReplicaSettings,
  lag: calm,
  ...over,
});

/** The seconds in which a report is sent, if it changes in second 1. */
function sent(change: Partial<MachineReport>, trace: 'traced' | 'silent' = 'traced'): number[] {
  const filter = new RedundantReportFilter();
  return [0, 1, 2, 3, 4].filter((second) => {
    if (trace === 'traced') filter.traced(second * reportIntervalMs - 500);
    return filter.passes(reportOf(second < 1 ? {} : change), second * reportIntervalMs);
  });
}

test('an unchanged report is repeated every three seconds, and every second if no trace shows that the replica lives', () => {
  expect(sent({ lag: { ...calm, lagMs: 9 } })).toEqual([0, 3]);
  expect(sent({}, 'silent')).toEqual([0, 1, 2, 3, 4]);
});

test.each<Partial<MachineReport>>([
  { condition: 'paused' },
  { lag: { ...calm, lagMs: 1_200 } },
  { lag: { ...calm, presence: 'hidden' } },
])('the change %j is sent at once', (change) => {
  expect(sent(change)).toEqual([0, 1, 4]);
});
