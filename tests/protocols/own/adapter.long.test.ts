/** The sample behind the adapter, in the simulator with its real host, clients and checks of linearizability. */
import { expect, test } from 'vitest';
import { runSeed } from '#runtime/simulator/run.ts';
import { type AnyHarness, harnessOf } from '#protocols/shared/checking/harness.ts';
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { OwnReplica } from '#protocols/own/adapter.ts';
import type { OpenFile } from '#protocols/own/calls.ts';
import { compileRaft } from '#protocols/own/file.ts';
import type { OwnMessage } from '#protocols/own/messages.ts';
import { type OwnNote, ownOutline } from '#protocols/own/outline.ts';
import { storedLogLength } from '#protocols/own/records.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import type { OwnState } from '#protocols/own/state.ts';
import { numberedMemberId } from '../../runtime/room/guard/guard-fixture.ts';
import { sandbox } from '../../runtime/sandbox/sandbox-fixtures.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';

function run(openFile: OpenFile, seed: number) {
  const unused = () => Promise.reject(new Error('not used'));
  const protocol: Protocol<OwnMessage, OwnState, OwnNote> = {
    ...ownOutline,
    create: (context) => new OwnReplica(context, { openFile }),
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

const self = numberedMemberId(0);
const other = numberedMemberId(1);

function startedReplica(openFile: OpenFile): OwnReplica {
  const voters = [self, other, numberedMemberId(2)];
  const context = { self, voters, timing: profiles.fast, service: new Service() };
  const replica = new OwnReplica(context, { openFile });
  replica.step({ type: 'start', durable: new Map(), incarnation: 1 });
  replica.step({ type: 'answer', answer: { type: 'flipped', value: 1 } });
  return replica;
}

test('screens get the vote of a file, whatever it calls its fields', () => {
  const replica = startedReplica(
    compileRaft(sandbox, sampleSource.replaceAll('votedFor', 'choice')),
  );
  const voteAfter = (message: OwnMessage) => {
    replica.step({ type: 'receive', from: other, message });
    return ownOutline.summarize(replica.state).votedFor;
  };
  replica.step({ type: 'timeout', timer: 'election' });
  expect(voteAfter({ type: 'Vote', term: 1, granted: false })).toBe(self);
  expect(voteAfter({ type: 'Vote', term: 2, granted: false })).toBeNull();
  expect(voteAfter({ type: 'RequestVote', term: 2, lastLogIndex: 0, lastLogTerm: 0 })).toBe(other);
});

test('a repeated request becomes one entry in each term that its replica leads', () => {
  const replica = startedReplica(sample);
  const request = (seq: number) => {
    const command = { op: 'put', key: 'lunch', value: 'soup' } as const;
    const requests = [{ client: clientId(other, '0'.repeat(8)), seq, ackedBelow: 1, command }];
    replica.step({ type: 'request', requests });
    return storedLogLength(replica.state.diskRecords);
  };
  const vote = (term: number, granted: boolean) =>
    replica.step({ type: 'receive', from: other, message: { type: 'Vote', term, granted } });
  replica.step({ type: 'timeout', timer: 'election' });
  vote(1, true);
  expect([1, 1, 2, 1].map(request)).toEqual([1, 1, 2, 2]);

  // An entry of an earlier term is committed only with a new one (§5.4.2), so the copy must get through.
  vote(2, false);
  replica.step({ type: 'timeout', timer: 'election' });
  vote(3, true);
  expect([1, 1].map(request)).toEqual([3, 3]);
});

if (isFullSize) {
  test('tracing changes nothing in a run', () => {
    const traced = run((setting) => sample({ ...setting, isTraced: true }), 2);
    expect(traced.commits).toBeGreaterThan(5);
    expect(traced).toEqual(run(sample, 2));
  });
}
