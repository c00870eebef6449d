/** A failure names a line and a variable at or about the mistake. */
import { expect, test } from 'vitest';
import { judgeFiles, traceFileRun } from '#features/own-code/judge/judge.ts';
import type { JudgedRunStep } from '#features/own-code/judge/run-schema.ts';
import { runsPerStage } from '#features/own-code/judge/runs-per-stage.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import { formatValue } from '#features/own-code/ui/code/run/format-values.ts';
import { runFramesOf } from '#features/own-code/ui/code/run/frames.ts';
import { describeOrigin } from '#features/own-code/ui/code/run/variables.ts';
import { sandbox } from '../../../../runtime/sandbox/sandbox-fixtures.ts';
import { present } from '../../../../setup/present.ts';
import { isFullSize } from '../../../../setup/suite-size.ts';
import { buggyRaftFiles } from '../files/index.ts';
import { applyReplacements } from '../files/replacements.ts';

const standsAndGetsVote = (voter: number): JudgedRunStep[] => [
  { type: 'wait', replica: 1 },
  { type: 'deliver', from: 1, to: voter, kind: 'RequestVote', sentBy: 100 },
  { type: 'deliver', from: voter, to: 1, kind: 'Vote', sentBy: 100 },
];

test('votes that were not emptied are named, with the step of an earlier term that wrote them', () => {
  const source = applyReplacements(codeSkeletonOf(3), [['new Set([me]);', 'votes.add(me);']]);
  const lineOf = (text: string) => source.split('\n').findIndex((one) => one.includes(text)) + 1;
  const steps = [...standsAndGetsVote(2), ...standsAndGetsVote(4)];
  const trace = traceFileRun(sandbox, source, { stage: 2, replicas: 4, seed: 0, steps });
  expect(trace.decision).toEqual({
    replica: 1,
    step: 5,
    line: lineOf('votes.size >= majority'),
    variables: ['votes', 'majority'],
  });
  const votes = present(runFramesOf(trace).at(-1)?.variables?.get(1)?.get('votes'));
  const earlier = present(votes.earlier);
  expect([earlier.value, votes.value].map(formatValue)).toEqual(['{1, 2}', '{1, 2, 4}']);
  expect(describeOrigin(earlier, votes, 2)).toBe(
    `old value from step 3, line ${lineOf('votes.add(from)')}, in term 1`,
  );
});

test('fixed times lead to the line that has them', () => {
  const source = applyReplacements(codeSkeletonOf(3), [
    ['timing.electionMin, timing.electionMax', '150, 300'],
  ]);
  const wait: JudgedRunStep = { type: 'wait', replica: 1 };
  const run = { stage: 1, replicas: 3, seed: 0, pace: 'lecture' } as const;
  const { decision } = traceFileRun(sandbox, source, { ...run, steps: [wait, wait] });
  expect(source.split('\n')[present(decision).line - 1]).toContain('150, 300');
});

if (isFullSize) {
  test.each([
    ['voter-counted-twice', 'this.ballots.length < this.quorum', 'server.ballots'],
    ['half-elects', 'Object.keys(yes).length >= n', 'yes'],
    ['heartbeat-clears-vote', 'state.votedFor !== null', 'state.votedFor'],
    ['vote-never-cleared', 'state.votedFor !== null', 'state.votedFor'],
    ['needs-all-votes', 'votesReceived.length > others.length', 'votesReceived'],
    ['sorts-upwards', 'this.termOf(agreed)', 'server.peers'],
    ['commits-with-half', 'copies >= half', 'stored'],
    ['waits-for-all-copies', 'ready > 0', 'ackedLength'],
    ['always-truncates', 'saved.log = [...saved.log.slice(0,', 'saved.log'],
    ['never-truncates', 'index > state.log.length', 'state.log'],
    ['never-backs-up', 'nextIndex[peer] - 1', 'nextIndex'],
    ['longer-log-wins', 'isUpToDate(m.lastLogIndex', 'state.log'],
    ['commits-own-tail', 'Math.min(d.log.length, m.leaderCommit)', 'd.log'],
    ['match-kept-from-last-term', 'isMajority(copies)', 'matchIndex'],
    ['backs-up-below-one', 'state.log[index - 1].term', 'nextIndex'],
    ['start-clears-vote', 'state.votedFor !== null', 'state.votedFor'],
  ])('%s leads to "%s" and to %s', (name, code, variable) => {
    const { source, stage } = present(buggyRaftFiles.find((file) => file.name === name));
    const runsOf = { 1: 0, 2: 0, 3: 0, 4: 0, 5: 0, [stage]: runsPerStage[stage as 1] };
    const { trace } = present(judgeFiles(sandbox, [source], { runsOf }).failure);
    const { line, variables } = present(trace.decision);
    expect(source.split('\n')[line - 1]).toContain(code);
    expect(variables[0]).toBe(variable);
  });
}
