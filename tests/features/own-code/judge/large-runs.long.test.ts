/** Runs with a slow pace, many replicas or a long log. The wrong files for them are in `files/wrong/extreme-mistakes.ts`. */
import { describe, expect, test } from 'vitest';
import { sampleCommandCost } from '#features/own-code/judge/command-cost.ts';
import { judgeFiles, traceFileRun } from '#features/own-code/judge/judge.ts';
import { playRunSteps } from '#features/own-code/judge/playing/run-player.ts';
import type { JudgedRun } from '#features/own-code/judge/run-schema.ts';
import { runsPerStage } from '#features/own-code/judge/runs-per-stage.ts';
import { compileRaft } from '#protocols/own/file.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { profiles, timingOf } from '#protocols/shared/contract/timing.ts';
import { sandbox } from '../../../runtime/sandbox/sandbox-fixtures.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import { buggyRaftFiles } from './files/index.ts';
import { applyReplacements, readSampleFile } from './files/replacements.ts';

const textbook = readSampleFile('right/textbook');
const small = { stage: 5, replicas: 3, seed: 0 } as const;
const among = [1, 2, 3];
const election = [
  { type: 'wait', replica: 1 },
  { type: 'deliver', from: 1, to: 2, kind: 'RequestVote', sentBy: 0 },
  { type: 'deliver', from: 2, to: 1, kind: 'Vote', sentBy: 1 },
] as const;

function play(source: string, run: JudgedRun) {
  const file = compileRaft(sandbox, source);
  return playRunSteps({ files: [file], neighbour: file, onCall: () => {} }, run);
}

/** Plays only the stage that finds the mistake. */
function failureOf(wanted: string) {
  const { source, stage } = present(buggyRaftFiles.find(({ name }) => name === wanted));
  const runsOf = { 1: 0, 2: 0, 3: 0, 4: 0, 5: 0, [stage]: runsPerStage[stage as 1] };
  return present(judgeFiles(sandbox, [source], { runsOf }).failure);
}

test('the fastest measured pace needs no runs of its own', () => {
  expect(timingOf({ tripMs: 1 })).toEqual(profiles.fast);
});

test('fixed times fail with the name of a pace, in the smallest cluster', () => {
  const { sentence, trace } = failureOf('times-of-the-paper');
  expect(sentence).toMatch(/In a room set to “Lecture”, .* Use timing/);
  expect(trace.run).toMatchObject({ pace: 'lecture', replicas: 3 });
});

test('a step of a trace has one message in flight for each link, however many wait', () => {
  const steps = [...election, { type: 'request', replica: 1, count: 20 } as const];
  const heal = { type: 'heal', among, keepsMessages: true } as const;
  const trace = traceFileRun(sandbox, sampleSource, { ...small, steps: [...steps, heal] });
  const { inFlight, sent } = present(trace.steps[election.length]);
  expect(inFlight.filter(({ from }) => from === 1)).toEqual(sent.slice(-2));
});

if (isFullSize) {
  test('a link cannot have a large disk read a thousand times', () => {
    const write = { type: 'request', replica: 1, count: 60, isLarge: true } as const;
    const restarts = Array.from({ length: 50 }, () => ({ type: 'restart', replica: 1 }) as const);
    const steps = [...election, write, ...restarts];
    const { run, ...outcome } = play(sampleSource, { ...small, pace: 'wifi', steps });
    expect(outcome).toMatchObject({ failure: null, isCutShort: true });
    expect(run.steps.length).toBeLessThan(25);
  });

  test('a run keeps a large cluster only if its mistake needs one', () => {
    expect(failureOf('voters-in-a-byte').trace.run).toMatchObject({ replicas: 9 });
  });

  test('a fixed, short heartbeat is no storm at any pace', () => {
    const source = applyReplacements(textbook, [['timing.heartbeat', '50']]);
    for (const pace of ['lecture', { tripMs: 5_000 }] as const) {
      const run = { ...small, pace, steps: [{ type: 'heal', among, lasts: true } as const] };
      expect(play(source, run).failure).toBeNull();
    }
  });

  test('a leader may back up by one entry in each heartbeat, however long the log is', () => {
    const source = applyReplacements(textbook, [['    sendAppend(from);\n', '']]);
    const { failure, steps } = traceFileRun(sandbox, source, {
      ...small,
      steps: [
        { type: 'heal', among: [1, 2] },
        ...[1, 2].map((replica) => ({ type: 'request', replica, count: 1_030 }) as const),
        { type: 'heal', among: [1, 2] },
        { type: 'restart', replica: 2 },
        { type: 'heal', among: [2, 3] },
      ],
    });
    expect(failure).toBeNull();
    // Each healing adds a command.
    expect(present(present(steps.at(-1)).replicas[2]).committed).toBe(1_033);
  });

  describe('the cost of a command', () => {
    const run: JudgedRun = { ...small, steps: [{ type: 'heal', among, measuresCost: true }] };

    test('of the sample is what verdicts say', () => {
      expect(play(sampleSource, run).cost).toEqual(sampleCommandCost);
    });

    test('may be high, if it does not grow', () => {
      const source = applyReplacements(readSampleFile('right/resigning'), [
        ['s.next[to] - 1;', 'Math.max(0, s.next[to] - 257);'],
      ]);
      const { failure, cost } = play(source, run);
      expect(failure).toBeNull();
      expect(present(cost).bytes).toBeGreaterThan(30 * sampleCommandCost.bytes);
    });
  });
}
