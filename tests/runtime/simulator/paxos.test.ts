/** A single liar breaks Paxos. */
import { describe, expect, test } from 'vitest';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import {
  manualSteps,
  chosenButNotLearned,
  deliverFrom,
  deliverAll,
  deliverTo,
  scriptOf,
  clientWrite,
} from '#protocols/paxos/faults/schedules.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { runScriptExpectingLies, startLieStep } from './checked-runs.ts';

describe('one liar is enough', () => {
  const harness = harnessOf('paxos');
  const run = (what: string, liar: number, steps: readonly ScriptStep[], nodes = 3) =>
    runScriptExpectingLies(
      { harness },
      scriptOf(['paxos', nodes, what], [startLieStep(liar, what), ...steps]),
    );

  test('[SB1] a broken promise lets two proposers decide', () => {
    const steps = manualSteps(
      clientWrite(1, 'x'),
      deliverFrom(1, 0),
      deliverTo(1, 0),
      clientWrite(2, 'y'),
      deliverFrom(2, 0),
      deliverTo(2, 0),
      deliverFrom(2, 0),
      deliverTo(2, 0),
      deliverFrom(1, 0),
      deliverTo(1, 0),
    );
    expect(run('SB1', 0, steps).violation?.id).toBe('MPI1');
  });

  test('[SB2] a hidden vote lets the next proposer overwrite a decision', () => {
    const steps = manualSteps(
      clientWrite(1, 'x'),
      deliverFrom(1, 0),
      deliverTo(1, 0),
      deliverFrom(1, 0),
      deliverTo(1, 0),
      clientWrite(2, 'y'),
      deliverFrom(2, 0),
      deliverTo(2, 0),
      deliverFrom(2, 0),
      deliverTo(2, 0),
    );
    expect(run('SB2', 0, steps).violation?.id).toBe('MPI1');
  });

  test('[SB3] a command that nobody sent gets a slot', () => {
    const steps = manualSteps(
      clientWrite(1, 'x'),
      deliverFrom(1, 0),
      deliverTo(1, 0),
      deliverFrom(1, 0),
      deliverTo(1, 0),
    );
    expect(run('SB3', 0, steps)).toMatchObject({ commits: 1, lies: { SB3: expect.any(Number) } });
  });

  test.each(['SB4', 'SB5', 'SB6'])('[%s] changes what is sent', (what) => {
    const { lies } = run(
      what,
      2,
      chosenButNotLearned.steps.concat({ ...deliverAll, at: 1_000 }),
      5,
    );
    expect(lies[what]).toBeGreaterThan(0);
  });
});
