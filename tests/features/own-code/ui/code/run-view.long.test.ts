import { describe, expect, test } from 'vitest';
import { traceFileRun } from '#features/own-code/judge/judge.ts';
import type {
  JudgedRunStep,
  StageNumber,
  JudgedRunStepOf,
} from '#features/own-code/judge/run-schema.ts';
import { messageArrowsOf } from '#features/own-code/ui/code/run/message-arrows.ts';
import { runFramesOf, termSpansOf, type RunFrame } from '#features/own-code/ui/code/run/frames.ts';
import { logColumnsOf, logRowsOf } from '#features/own-code/ui/code/run/log-table.ts';
import { lineMarksOf } from '#features/own-code/ui/code/run/line-marks.ts';
import {
  formatLineRanges,
  groupSentMessages,
  describeRoles,
  describeRunStep,
} from '#features/own-code/ui/code/run/step-text.ts';
import { applyReplacements, readSampleFile } from '../../judge/files/replacements.ts';
import { buggyRaftFiles } from '../../judge/files/index.ts';
import { sandbox } from '../../../../runtime/sandbox/sandbox-fixtures.ts';
import { present } from '../../../../setup/present.ts';

const wrong = (name: string) => present(buggyRaftFiles.find((file) => file.name === name)).source;
const play = (source: string, stage: StageNumber, steps: JudgedRunStep[]) =>
  runFramesOf(traceFileRun(sandbox, source, { stage, replicas: 3, seed: 0, steps }));
const sentencesOf = (frames: readonly RunFrame[]) =>
  frames.map(describeRunStep).map(({ cause, effect }) => `${cause} ${effect}`.trim());

const wait = (replica: number): JudgedRunStep => ({ type: 'wait', replica });
/** The newest such message arrives. */
const deliver = (
  from: number,
  to: number,
  kind: JudgedRunStepOf<'deliver'>['kind'],
): JudgedRunStep => ({
  type: 'deliver',
  from,
  to,
  kind,
  sentBy: 100,
});
const election = [wait(1), deliver(1, 2, 'RequestVote'), deliver(2, 1, 'Vote')];

describe('a run in which a heartbeat clears a vote', () => {
  const source = wrong('heartbeat-clears-vote');
  const frames = play(source, 2, [
    wait(3),
    ...election,
    deliver(1, 2, 'Append'),
    deliver(3, 2, 'RequestVote'),
  ]);

  test('is described in plain sentences, and only its last step fails', () => {
    expect(sentencesOf(frames)).toEqual([
      'All replicas start.',
      'S3’s timer “election” fires. It is a candidate in term 1 and asks for votes.',
      'S1’s timer “election” fires. It is a candidate in term 1 and asks for votes.',
      'S2 gets a RequestVote from S1. It takes term 1 and votes for S1.',
      'S1 gets a vote from S2. It leads term 1 and sends heartbeats.',
      'S2 gets a heartbeat from S1. It follows S1 and answers.',
      'S2 gets a RequestVote from S3. It votes for S3.',
    ]);
    expect(frames.filter(({ failure }) => failure).map(({ number }) => number)).toEqual([6]);
  });

  test('marks the line that cleared the vote last, so that the editor scrolls to it', () => {
    const line = source.split('\n').indexOf('  leaderId = from;') + 2;
    const decision = { replica: 2, step: 5, line: 1, variables: ['state.votedFor'] };
    const marks = lineMarksOf(present(frames[5]), decision);
    expect(marks.filter(({ kind }) => kind !== 'ran')).toEqual([
      { line: line - 1, kind: 'changed', note: 'S2 · leaderId: null → 1' },
      { line, kind: 'changed', note: 'S2 · votedFor: 1 → null' },
    ]);
  });

  test('shows which messages arrive, wait and are lost', () => {
    const frame = present(frames[4]);
    expect(messageArrowsOf(frame).map(({ from, to, fate }) => `${from} ${to} ${fate}`)).toEqual([
      '3 2 waiting',
      '1 2 sent',
      '1 3 lost',
      '2 1 arrived',
    ]);
    expect(groupSentMessages(frame)).toMatchObject([
      { receivers: 'to S2 and S3; lost on the way to S3' },
    ]);
    expect(groupSentMessages(present(frames[6]))).toMatchObject([{ receivers: 'to S3' }]);
  });

  test("has each replica's terms", () => {
    expect(termSpansOf(frames, 1)).toEqual([
      { term: 0, leads: false, length: 2 },
      { term: 1, leads: false, length: 2 },
      { term: 1, leads: true, length: 3 },
    ]);
  });
});

test('entries, copies, commits and crashes have their sentences', () => {
  const frames = play(readSampleFile('right/textbook'), 5, [
    ...election,
    { type: 'request', replica: 1, count: 2 },
    deliver(1, 2, 'Append'),
    deliver(2, 1, 'Appended'),
    deliver(2, 1, 'Appended'),
    { type: 'restart', replica: 1 },
    wait(2),
    deliver(1, 2, 'Append'),
  ]);
  expect(sentencesOf(frames).slice(4)).toEqual([
    'S1 gets 2 commands from clients. It stores entries 1–2 and sends entries.',
    'S2 gets entries 1–2 from S1. It follows S1, stores entries 1–2 and confirms up to entry 2.',
    'S1 gets a confirmation up to entry 2 from S2. It commits entries 1–2.',
    'S1 again gets a confirmation up to entry 2 from S2.',
    'S1 crashes and starts again. It becomes a follower.',
    'S2’s timer “election” fires. It is a candidate in term 2 and asks for votes.',
    'S2 again gets entries 1–2 from S1, sent in the old term 1. It refuses.',
  ]);
});

test('a message that was overtaken is called so', () => {
  const frames = play(readSampleFile('right/textbook'), 4, [
    ...election,
    { type: 'request', replica: 1, count: 1 },
    deliver(1, 3, 'Append'),
    deliver(1, 3, 'RequestVote'),
  ]);
  expect(frames.slice(-2).map((frame) => describeRunStep(frame).cause)).toEqual([
    'S3 gets entry 1 from S1.',
    'S3 gets a RequestVote from S1, after a newer message.',
  ]);
});

test('a wrong count is not taken for Figure 8, although it also commits an older entry', () => {
  const source = applyReplacements(readSampleFile('right/textbook'), [
    ['isMajority(copies) && ', ''],
  ]);
  const frames = play(source, 4, [
    ...election,
    { type: 'request', replica: 1, count: 1 },
    deliver(1, 2, 'Append'),
    wait(2),
    deliver(2, 1, 'RequestVote'),
    deliver(1, 2, 'Vote'),
    deliver(2, 1, 'Append'),
    { type: 'request', replica: 2, count: 1 },
    deliver(1, 2, 'Appended'),
  ]);
  expect(sentencesOf(frames).at(-1)).toContain('It commits entries 1–2');
  expect(present(frames.at(-1)).failure?.rule).toBe('commit-on-majority');
});

test('an error marks its line, and the prints before it stay', () => {
  const source = `console.log('up'); setTimer('t', 300, 600);
    function status() { return { role: 'follower', term: 0, leader: null }; }
    function onMessage() {}
    function onTimer() {
      console.log('before');
      null.term;
    }`;
  const frames = play(source, 1, [wait(1)]);
  expect(frames.map(({ step }) => step.prints)).toEqual([
    ['S1: up', 'S2: up', 'S3: up'],
    ['before'],
  ]);
  expect(lineMarksOf(present(frames[1]), null).at(-1)).toMatchObject({ line: 6, kind: 'error' });
  expect(sentencesOf(frames)[1]).toBe('S1’s timer “t” fires. The file stops with an error.');
});

test('neighbouring lines are named together', () => {
  expect(formatLineRanges([3, 4, 5, 9, 11, 12])).toBe('3–5, 9, 11–12');
});

test('a file that does not compile has no steps', () => {
  expect(play('function (', 1, [wait(1)])).toEqual([]);
});

test('a large cluster with a long log has few rows, columns and names', () => {
  const voters = [2, 3, 4, 5].flatMap((id) => [
    deliver(1, id, 'RequestVote'),
    deliver(id, 1, 'Vote'),
  ]);
  const steps: JudgedRunStep[] = [wait(1), ...voters, { type: 'request', replica: 1, count: 50 }];
  const run = { stage: 5, replicas: 8, seed: 0, steps } as const;
  const frames = runFramesOf(traceFileRun(sandbox, readSampleFile('right/textbook'), run));
  const last = present(frames.at(-1));
  const rows = logRowsOf(last);
  expect(rows.map(({ replicas }) => replicas.length)).toEqual([1, 7]);
  expect(logColumnsOf(rows)).toEqual([1, 2, null, 49, 50]);
  expect(describeRoles(last)).toBe('S1 leads.');
  expect(present(groupSentMessages(last).at(-1)).receivers).toBe('to S2–S8');
});
