/** A run becomes a trace, also with another file than the one that it was found for. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { traceFileRun } from '#features/own-code/judge/judge.ts';
import {
  judgedRunSchema,
  type JudgedRun,
  type JudgedRunStep,
} from '#features/own-code/judge/run-schema.ts';
import { sandbox } from '../../../runtime/sandbox/sandbox-fixtures.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import { applyReplacements, readSampleFile } from './files/replacements.ts';

const right = readSampleFile('right/textbook');
const lineOf = (text: string): number =>
  right.split('\n').findIndex((line) => line.includes(text)) + 1;
const runOf = (...steps: JudgedRunStep[]): JudgedRun =>
  v.parse(judgedRunSchema, { stage: 5, replicas: 3, seed: 0, steps });

const election: JudgedRunStep[] = [
  { type: 'wait', replica: 1 },
  { type: 'deliver', from: 1, to: 2, kind: 'RequestVote', sentBy: 0 },
  { type: 'deliver', from: 2, to: 1, kind: 'Vote', sentBy: 1 },
];

test('a step has its lines, its changes of variables, its prints and its messages', () => {
  const source = applyReplacements(right, [
    ['state.votedFor = from;', "state.votedFor = from; console.log('for', from);"],
  ]);
  const { start, steps, failure } = traceFileRun(sandbox, source, runOf(...election));
  const vote = present(steps[1]);
  expect(failure).toBeNull();
  expect(start.map(({ replica }) => replica)).toEqual([1, 2, 3]);
  expect(vote.cause).toMatchObject({
    type: 'message',
    isRepeat: false,
    arrived: { from: 1, sentIn: 0 },
  });
  expect(vote.lines).toContain(lineOf('state.votedFor = from'));
  expect(vote.lines).not.toContain(lineOf('state.currentTerm += 1'));
  expect(vote.variableChanges).toContainEqual({
    replica: 2,
    name: 'state.votedFor',
    value: { open: '', items: ['1'], close: '' },
    isDurable: true,
    line: lineOf('state.votedFor = from'),
  });
  expect(vote.prints).toEqual(['for 1']);
  expect(vote.inFlight.map(({ message }) => message)).toEqual([
    { type: 'Vote', term: 1, granted: true },
  ]);
  expect(present(steps[0]).sent.map(({ isLost }) => isLost)).toEqual([false, true]);
  expect(present(steps[2]).replicas.map(({ role }) => role)).toEqual([
    'leader',
    'follower',
    'follower',
  ]);
});

test('after an edit the same run plays, without the steps that no longer apply', () => {
  const run = runOf(
    { type: 'wait', replica: 3 },
    { type: 'deliver', from: 3, to: 2, kind: 'RequestVote', sentBy: 0 },
    { type: 'wait', replica: 1 },
    { type: 'restart', replica: 2 },
    { type: 'deliver', from: 1, to: 2, kind: 'RequestVote', sentBy: 2 },
    { type: 'request', replica: 1, count: 1 },
  );
  const wrong = applyReplacements(right, [
    ['let lastApplied = 0;', 'let lastApplied = 0; state.votedFor = null;'],
  ]);
  expect(traceFileRun(sandbox, wrong, run).failure).toMatchObject({
    rule: 'durable-vote',
    replica: 2,
  });
  expect(traceFileRun(sandbox, right, run)).toMatchObject({ failure: null, skipped: 1 });
});

test('an Append that the judge has shortened says so', () => {
  const { steps } = traceFileRun(
    sandbox,
    right,
    runOf(
      ...election,
      { type: 'request', replica: 1, count: 3 },
      { type: 'deliver', from: 1, to: 3, kind: 'Append', sentBy: 3, entriesMax: 1 },
    ),
  );
  const { cause, replicas } = present(steps.at(-1));
  expect(cause).toMatchObject({ type: 'message', entriesLeftOff: 2 });
  expect(replicas.map(({ log }) => log.length)).toEqual([3, 0, 1]);
});

test('a healing folds its calls into a few steps, and loses none', () => {
  const { steps, failure } = traceFileRun(
    sandbox,
    right,
    runOf({ type: 'heal', among: [1, 2], lasts: true }),
  );
  const folded = steps.flatMap(({ cause }) => (cause.type === 'stretch' ? cause.calls : []));
  const last = present(steps.at(-1));
  expect(failure).toBeNull();
  expect(steps.length).toBeLessThan(25);
  expect(Math.max(...folded)).toBeGreaterThan(50);
  expect(last.cutOff).toEqual([3]);
  expect(last.replicas.map(({ committed }) => committed)).toEqual([3, 3, 0]);
});

test('a link cannot blame a right file with steps that make no sense', () => {
  const run = runOf(
    { type: 'heal', among: [1, 1, 5] },
    { type: 'wait', replica: 5 },
    { type: 'deliver', from: 1, to: 1, kind: 'Vote', sentBy: 900 },
  );
  expect(traceFileRun(sandbox, right, run)).toMatchObject({ failure: null, skipped: 3, steps: [] });
});

test('an error ends the trace with its line, after the prints before it', () => {
  const source = applyReplacements(right, [
    ['state.currentTerm += 1;', "console.log('here'); null.x;"],
  ]);
  const { failure, steps } = traceFileRun(sandbox, source, runOf(...election));
  expect(failure).toMatchObject({
    rule: 'error',
    replica: 1,
    line: lineOf('state.currentTerm += 1'),
  });
  expect(steps.map(({ prints }) => prints)).toEqual([['here']]);
});

if (isFullSize) {
  test('a file that writes without end cannot fill the memory', () => {
    const source = `const saved = disk({ count: 0, text: '' });
    const status = () => ({ role: 'follower', term: 0, leader: null });
    const onTimer = () => { saved.text = saved.count++ + 'a'.repeat(60000); setTimer('tick', 1); };
    onTimer();`;
    expect(
      traceFileRun(sandbox, source, runOf({ type: 'wait', replica: 1 })).failure,
    ).toMatchObject({
      rule: 'storm',
    });
  });
}
