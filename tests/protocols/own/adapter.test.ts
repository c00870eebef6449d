/** The sample behind the adapter, in the simulator with its real host, clients and checks of linearizability. */
import { expect, test } from 'vitest';
import { runSeed } from '#runtime/simulator/run.ts';
import { type AnyHarness, harnessOf } from '#protocols/shared/checking/harness.ts';
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import { OwnReplica } from '#protocols/own/adapter.ts';
import type { OpenFile } from '#protocols/own/calls.ts';
import { compileRaft } from '#protocols/own/file.ts';
import type { OwnMessage } from '#protocols/own/messages.ts';
import { type OwnNote, ownOutline } from '#protocols/own/protocol.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import type { OwnState } from '#protocols/own/state.ts';
import { sandbox } from '../../runtime/sandbox/sandbox-fixtures.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';

function run(open: OpenFile, seed: number, isTraced = false) {
  const unused = () => Promise.reject(new Error('not used'));
  const protocol: Protocol<OwnMessage, OwnState, OwnNote> = {
    ...ownOutline,
    create: (context) => new OwnReplica(context, { open, isTraced }),
    guide: unused,
    harness: unused,
  };
  const harness = harnessOf(protocol, {}) as AnyHarness;
  const eventsMax = bySuiteSize({ quick: 1_000, full: 3_000 });
  return runSeed({ harness }, { seed, nodes: 3, mode: 'safety', eventsMax });
}

const sample = compileRaft(sandbox, sampleSource);

test('the sample serves clients under faults', () => {
  const outcomes = bySuiteSize({ quick: [2], full: [1, 2, 3, 4] }).map((seed) => run(sample, seed));
  expect(outcomes.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  expect(Math.max(...outcomes.map(({ commits }) => commits))).toBeGreaterThan(5);
});

test('a mistake of the file ends the run with its sentence', () => {
  const open = compileRaft(sandbox, sampleSource.replace('saved.term++', 'saved.terms.last++'));
  expect(run(open, 2).violation?.text).toContain(`Cannot read property 'last' of undefined.`);
});

if (isFullSize) {
  test('tracing changes nothing in a run', () => {
    const traced = run(sample, 2, true);
    expect(traced.commits).toBeGreaterThan(5);
    expect(traced).toEqual(run(sample, 2));
  });
}
