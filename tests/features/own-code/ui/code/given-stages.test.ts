import { expect, onTestFinished, test } from 'vitest';
import { judgeStageSchema } from '#features/own-code/judge/run-schema.ts';
import { givenStagesOf, stagePassId } from '#features/own-code/ui/code/course/given-stages.ts';
import { insertStepComments } from '#features/own-code/ui/code/course/skeleton-steps.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import {
  draftStorageKey,
  sourceDigest,
  draftWork,
} from '#features/own-code/ui/editor/draft-storage.ts';
import { describeClaimedStages, hasPassedAll } from '#features/own-code/ui/own-file/file-text.ts';
import { raftDraftName, studentDraft } from '#features/own-code/ui/own-file/student-draft.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { browserStorage, tabStorage } from '#runtime/platform/site-data.ts';
import { nonEmpty } from '../../../../setup/present.ts';
import { correctRaftFiles, partialRaftFiles } from '../../judge/files/index.ts';
import { applyReplacements, type TextReplacement } from '../../judge/files/replacements.ts';

const withoutComments = (source: string): string => source.replaceAll(/^ *\/\/.*\n/gm, '');

test.each(judgeStageSchema.options)('the skeleton of stage %i gives the earlier ones', (stage) => {
  const skeleton = codeSkeletonOf(stage);
  const renamed = skeleton.replaceAll('saved', 'state').replaceAll('role', 'job');
  const reformatted = withoutComments(skeleton).replaceAll("'", '"').replaceAll(';\n', '\r\n');
  const texts = [skeleton, renamed, insertStepComments(renamed, 5), reformatted];
  expect(texts.map(givenStagesOf)).toEqual(texts.map(() => stage - 1));
});

test('the last skeleton, solved and without its comments, gives four stages', () => {
  const solved = applyReplacements(withoutComments(codeSkeletonOf(5)), [
    ['let votedFor: Id | null = null;', ''],
    ['disk({ term: 0,', 'disk({ term: 0, votedFor: null as Id | null,'],
  ]).replaceAll(/votedFor(?= =)/g, 'saved.votedFor');
  expect(givenStagesOf(solved)).toBe(4);
});

test('the sample gives all stages, also after a small change', () => {
  const changed = withoutComments(sampleSource).replaceAll('isFree', 'mayVote');
  expect([sampleSource, changed].map(givenStagesOf)).toEqual([5, 5]);
});

test('an own file has no given stage, also with a solution in a comment', () => {
  for (const { name, source } of nonEmpty([...correctRaftFiles, ...partialRaftFiles]))
    expect(givenStagesOf(`${source}/*\n${sampleSource.replaceAll('*/', '')}*/`), name).toBe(0);
});

test('a stage is not given if it differs from the skeleton only where its hints do', () => {
  const asInHints: [stage: 3 | 4 | 5, TextReplacement[]][] = [
    [
      3,
      [
        ['  const isFree = votedFor === null || votedFor === from;\n', ''],
        ['&& isFree', '&& (votedFor === null || votedFor === from)'],
      ],
    ],
    [
      4,
      [
        ['let index = m.prevLogIndex;', ''],
        ['for (const entry of m.entries) {', 'for (let k = 0; k < m.entries.length; k++) {'],
        ['    index += 1;', '    const index = m.prevLogIndex + 1 + k;'],
        ['push(entry)', 'push(m.entries[k])'],
      ],
    ],
    [
      5,
      [
        [
          'm.lastLogTerm === lastTerm ? m.lastLogIndex >= saved.log.length : m.lastLogTerm > lastTerm',
          'm.lastLogTerm > myLastTerm || (m.lastLogTerm === myLastTerm && m.lastLogIndex >= saved.log.length)',
        ],
        ['const lastTerm', 'const myLastTerm'],
      ],
    ],
  ];
  for (const [stage, replacements] of nonEmpty(asInHints)) {
    const source = applyReplacements(withoutComments(codeSkeletonOf(stage)), replacements);
    expect(givenStagesOf(source), `stage ${stage - 1}`).toBeLessThan(stage - 1);
  }
});

test('a room reads which stages of the draft are given, and which were checked', () => {
  onTestFinished(() => {
    for (const storage of [browserStorage, tabStorage])
      storage.drop(draftStorageKey(raftDraftName));
  });
  const source = codeSkeletonOf(3);
  const passed = Object.fromEntries(
    [1, 2, 3].map((n) => [stagePassId(n, 2), sourceDigest(source)]),
  );
  draftWork(raftDraftName).replace({ source, isForeign: false, earlier: [], passed });
  expect(studentDraft()).toMatchObject({ passed: [1, 2, 3], given: 2 });
});

test.each([
  [[1, 2, 3, 4, 5], 0, 'all 5', true],
  [[1, 2], 0, 'up to 2', false],
  [[5], 4, '5 (1 to 4 given)', false],
  [[], 1, 'none (1 given)', false],
  [[1, 2, 3, 4, 5], 16, 'none (1 to 5 given)', false],
])('a facilitator reads the stages %j, with %i given, as "%s"', (passed, given, text, isDone) => {
  const claim = { type: 'fileClaim', runs: 'draft', passed, given } as const;
  expect([describeClaimedStages(claim), hasPassedAll(claim)]).toEqual([text, isDone]);
});
