/** What the last slide says about the experiments. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { shortWorkshop } from '#features/workshop/lessons/content/index.ts';
import { lessonRecordSchema } from '#features/workshop/lessons/messages.ts';
import { hallViewSchema } from '#features/workshop/lessons/public-view.ts';
import {
  describeFinding,
  summaryForHall,
  withGroupRecord,
  workshopSummaryOf,
} from '#features/workshop/lessons/summary.ts';
import {
  experimentNames,
  type ExperimentName,
  type ExperimentResult,
} from '#runtime/hall/experiment-messages.ts';

const resultOf = (
  experiment: ExperimentName,
  withEffect: number,
  clusters: number,
  apart = { clusters: 0, broken: 0 },
): ExperimentResult => ({ count: { experiment, withEffect, clusters, apart }, example: null });

const planned = { agenda: shortWorkshop, run: null };
const sentencesOf = (past: ReturnType<typeof withGroupRecord>) =>
  workshopSummaryOf(past, null).findings.map(describeFinding);

test('three sentences to take home come first, each with its newest count', () => {
  const first = withGroupRecord([], [resultOf('raft-liar', 1, 2)], planned);
  const results = [
    resultOf('leader-crash', 19, 20),
    resultOf('lost-quorum', 1, 1),
    resultOf('pbft-conspiracy', 20, 20),
    resultOf('pbft-liar', 0, 18, { clusters: 2, broken: 1 }),
    resultOf('raft-liar', 17, 18),
  ];
  expect(sentencesOf(withGroupRecord(first, results, planned))).toEqual([
    'One liar breaks Raft. 17 of 18 Raft clusters broke when a replica lied.',
    'One liar does not break PBFT. 0 of 18 PBFT clusters broke when a replica lied. Not counted: 2 clusters had further liars, and 1 broke.',
    'Too many liars break PBFT too. 20 of 20 PBFT clusters broke when too many lied.',
    '19 of 20 Raft clusters replaced a crashed leader.',
    '1 of 1 Raft cluster stopped without a quorum.',
  ]);
});

test('an experiment without a result says so, also if it was skipped', () => {
  const results = [resultOf('pbft-liar', 0, 0, { clusters: 1, broken: 1 })];
  const sentences = sentencesOf(withGroupRecord([], results, planned));
  expect(sentences).toHaveLength(experimentNames.length);
  expect(sentences.slice(0, 2)).toEqual([
    'One liar breaks Raft. No group has a result for “Raft, one liar”.',
    'One liar does not break PBFT. No group has a result for “PBFT, one liar”. Not counted: 1 cluster had further liars, and broke.',
  ]);
});

test('only experiments that were planned or begun are named, and none before the first', () => {
  expect(
    sentencesOf(withGroupRecord([], [resultOf('lost-quorum', 2, 2)], { agenda: null, run: null })),
  ).toHaveLength(1);
  expect(withGroupRecord([], [], planned)).toEqual([]);
});

test('the longest record of the groups fits its schema', () => {
  const results = experimentNames.map((name) =>
    resultOf(name, 32, 32, { clusters: 32, broken: 32 }),
  );
  const [record] = withGroupRecord([], results, planned);
  expect(v.safeParse(lessonRecordSchema, record).issues).toBeUndefined();
});

test('the hall gets the last verdicts of a long workshop, and the number of the others', () => {
  const record = { lesson: 'x', verdict: '', results: [], polls: [] };
  const past = Array.from({ length: 45 }, (_, i) => ({ ...record, title: `Item ${i + 1}` }));
  const view = { lesson: null, summary: summaryForHall(workshopSummaryOf(past, null)) };
  const { summary } = v.parse(hallViewSchema, view);
  expect([summary.verdictsOmitted, summary.verdicts[0].title]).toEqual([5, 'Item 6']);
});
