/** The picture of a view change shows what the new primary compared. */
import { expect, test } from 'vitest';
import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { logComparisonOf, operationLabelsOf } from '#ui/cluster/protocols/vr/log-comparison.ts';
import { playTimeline } from '../../screens/alone/timeline-helpers.ts';
import { longestLogLoses } from '#protocols/vr/faults/schedules.ts';

async function pictureAt(at: number, bug: string | null = null) {
  const { moments } = (await playTimeline({ ...longestLogLoses, bug })).run;
  return logComparisonOf(moments.findLast((moment) => moment.at <= at)?.picture.seats ?? []);
}

test('[VR9] the longest log loses the first question, and stays in the picture after it is removed', async () => {
  const { columns = [], text } = (await pictureAt(Infinity)) ?? {};
  const nameOf = ({ batch }: EntrySummary) =>
    operationLabelsOf(columns).get(batchText(batch))?.name;
  expect(columns.map(({ log }) => log?.tail.map(nameOf).join(' '))).toEqual([
    'bread pizza cake tea',
    undefined,
    'bread soup',
    undefined,
    'bread',
  ]);
  expect(columns.map(({ isNewest }) => isNewest)).toEqual([false, null, true, null, true]);
  expect(columns.map(({ isLongest }) => isLongest)).toEqual([null, null, true, null, false]);
  expect(columns.map(({ turn }) => turn)).toEqual([5, 6, 2, 3, 4]);
  expect(text).toMatch(/^S3 chose its own log.* S1 had more operations, but with an older label/);
});

test('a choice against the rule is called so', async () => {
  expect((await pictureAt(Infinity, 'longest-log-wins'))?.text).toBe(
    'S3 chose the log of S1, although S3 and S5 had a newer label. That breaks the rule.',
  );
});
