/** A follower lacks entries that it has acknowledged (R42). */
import { expect, test } from 'vitest';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { raftHarness } from '#protocols/raft/faults/index.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import {
  appendAck,
  lastAppendTo,
  noteEffectsOf,
  progressOf,
  appendRefusal,
} from '../fixtures/raft-test-bench.ts';
import { injectStep, runUntil } from '../fixtures/simulation-driver.ts';
import { put, r } from '../fixtures/ids.ts';
import { leaderBench } from '../fixtures/raft-reads.ts';

const ben = r(1);

test('[R42] the refusal of a later round proves the loss: the leader begins again, and its commit index stays', () => {
  const bench = leaderBench();
  bench.timeout('heartbeat');
  const effects = bench.receive(ben, appendRefusal(1, 2, [0, 0], 1));
  expect(noteEffectsOf(effects)).toEqual([{ note: 'entriesLost', from: ben, matchIndex: 2 }]);
  expect(lastAppendTo(effects, ben)).toMatchObject({ prevLogIndex: 0, entries: { length: 2 } });
  expect(progressOf(bench, ben)).toMatchObject({ matchIndex: 0, mode: 'probe' });
  expect(bench.state.commitIndex).toBe(2);
});

test.each([
  ['of the round in which it acknowledged', appendRefusal(1, 3, [0, 0], 1)],
  ['of a round that has not begun', appendRefusal(1, 3, [0, 0], 3)],
  ['of an entry that it never acknowledged', appendRefusal(1, 4, [3, 1], 2)],
  ['of the empty log', appendRefusal(1, 0, [0, 0], 2)],
  ['of an older term', appendRefusal(0, 3, [0, 0], 2)],
])('[R42] a refusal %s proves no loss', (_what, refusal) => {
  const bench = leaderBench();
  bench.request(2);
  bench.timeout('heartbeat');
  bench.receive(ben, appendAck(1, 3));
  bench.timeout('heartbeat');
  expect(noteEffectsOf(bench.receive(ben, refusal))).toEqual([]);
  expect(progressOf(bench, ben).matchIndex).toBe(3);
});

test('[R42] an acknowledgement that is repeated late does not hide the loss', () => {
  const bench = leaderBench();
  bench.timeout('heartbeat');
  bench.receive(ben, appendAck(1, 2));
  expect(noteEffectsOf(bench.receive(ben, appendRefusal(1, 2, [1, 1], 1)))).toHaveLength(1);
  expect(progressOf(bench, ben).nextIndex).toBe(2);
});

test.each([
  ['entries', { every: 0, kept: 0 }],
  ['a snapshot', { every: 2, kept: 0 }],
])('[R42, RB3] after a crash the liar gets %s, and the room survives one more', (_, snapshots) => {
  const world = { ...quietWorld, clients: 3, snapshots };
  const simulation = new Simulation({ harness: raftHarness, world, checkers: 'off' });
  const { clients, queue } = simulation;
  simulation.start();
  runUntil(simulation, 1_000);
  const leader = simulation.leader();
  const liar = (leader + 1) % 3;
  const other = (leader + 2) % 3;
  const write = (): void => {
    clients.ask(leader, put('x', '1'), put('x', '2'), put('x', '3'));
    runUntil(simulation, queue.now + 200);
  };
  const behaviour = { what: 'RB3', to: null, with: [], when: null };
  injectStep(simulation, { type: 'turn', machine: liar, behaviour });
  write();
  injectStep(simulation, { type: 'crash', machine: liar, write: 'kept' });
  injectStep(simulation, { type: 'restart', machine: liar });
  injectStep(simulation, { type: 'crash', machine: other, write: 'kept' });
  write();
  expect(clients.unanswered()).toBe(0);
  expect(simulation.summary(liar)).toMatchObject({ term: 1, commitIndex: 7 });
});
