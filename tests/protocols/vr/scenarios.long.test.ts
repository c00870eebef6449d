/** The scenarios and rules of VR's README, in the simulator. It checks the invariants after every step. */
import { describe, expect, test } from 'vitest';
import type { ScriptAction, Script } from '#protocols/shared/checking/schedule.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { putValueOf } from '#ui/cluster/model/batch-text.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { TestCluster, type TestClusterOptions } from '../fixtures/test-cluster.ts';
import { countByKind } from '../fixtures/message-counts.ts';
import { injectStep } from '../fixtures/simulation-driver.ts';
import { put, r } from '../fixtures/ids.ts';
import { lastIndexOf } from '#protocols/shared/log/log.ts';
import type { VrNote } from '#protocols/vr/events.ts';
import type { VrMessage } from '#protocols/vr/messages.ts';
import { vr } from '#protocols/vr/protocol.ts';
import type { VrState } from '#protocols/vr/state.ts';
import { vrHarness } from '#protocols/vr/faults/index.ts';
import {
  crash,
  oldIncarnation,
  inMemory,
  longestLogLoses,
  dropMessages,
  oneMissesStartView,
  restart,
  retryInLog,
  suspectPrimary,
  unwrittenPrepare,
  write,
} from '#protocols/vr/faults/schedules.ts';
import { testService } from '../fixtures/service.ts';

const { electionTicksMin, electionTicksMax } = profiles.fast;

class World extends TestCluster<VrMessage, VrState, VrNote> {
  constructor(n: number, options: TestClusterOptions<VrMessage, VrState, VrNote> = {}) {
    super(n, vrHarness, { clients: n, ...options });
  }

  /** Takes the actions, and lets ten ticks pass. */
  act(...actions: readonly ScriptAction[]): void {
    for (const action of actions) injectStep(this.simulation, action);
    this.run(10);
  }

  /** For each replica that is up: its view and label, and its values, with `!` after committed ones. */
  get logs(): string[] {
    return this.states().map((state) => {
      const { log, commitIndex } = vr.summarize(state);
      const values = log.map(
        ({ batch, index }) => putValueOf(batch) + (index <= commitIndex ? '!' : ''),
      );
      return [`${state.currentTerm}/${state.lastNormalView}`, ...values].join(' ');
    });
  }

  /** The messages since the last call. */
  counted() {
    return countByKind(this.sent.splice(0).map(({ message }) => message));
  }

  noted(name: VrNote['note']) {
    return this.notes.filter(({ note }) => note.note === name);
  }
}

function played({ world, steps, until }: Script): World {
  const cluster = new World(world.nodes, world);
  for (const step of steps) {
    cluster.run(step.at - cluster.now);
    injectStep(cluster.simulation, step);
  }
  cluster.run(until - cluster.now);
  return cluster;
}

const all = (n: number, log: string): string[] => Array<string>(n).fill(log);

describe.each([2, 3, 4, 5, 7, 16, 31])('messages of %i replicas', (n) => {
  test('[VRS1] one request: 2(n − 1) until the primary commits after two delays, 3(n − 1) in all', () => {
    const world = new World(n);
    world.write();
    world.run(2);
    expect(world.state(0).commitIndex).toBe(0);
    world.run(1);
    expect(world.state(0).commitIndex).toBe(1);
    expect(world.counted()).toEqual({ Prepare: n - 1, PrepareOk: n - 1 });
    world.run(10);
    expect(world.counted()).toEqual({ Commit: n - 1 });
    expect(world.logs).toEqual(all(n, '0/0 1!'));
  });

  test('[VR5] in a stream, the next Prepare carries the commit number', () => {
    const world = new World(n);
    for (let i = 0; i < 20; i++) {
      world.write();
      world.run(2);
    }
    expect(world.counted()).toEqual({ Prepare: 20 * (n - 1), PrepareOk: 20 * (n - 1) });
    expect(world.state(1).commitIndex).toBeGreaterThanOrEqual(18);
  });

  test('[VR7] [VR10] a view change: (n − 1)(n + 2), and an answer to each StartView', () => {
    const world = new World(n);
    world.act({ type: 'transfer', machine: 0, to: 1 });
    const each = n - 1;
    expect(world.counted()).toEqual({
      StartViewChange: n * each,
      DoViewChange: each,
      StartView: each,
      PrepareOk: each,
    });
  });
});

test.each([3, 5, 7])(
  '[VR8] the primary of %i is dead: (n − 1)² + (n − 2) + (n − 1) messages',
  (n) => {
    const world = new World(n);
    world.act(crash(0), ...suspectPrimary(...Array.from({ length: n }, (_, i) => i)));
    expect(world.counted()).toEqual({
      StartViewChange: (n - 1) ** 2,
      DoViewChange: n - 2,
      StartView: n - 1,
      PrepareOk: n - 2,
    });
  },
);

test('[VRS2] the primary dies before anybody hears of the commit: the retry gets its result once', () => {
  const world = new World(3);
  world.stop = (_, to, { type }) => type === 'Commit' || type === 'ForwardReplies' || to === r(1);
  world.act(write(2, 'pizza'));
  expect(world.logs).toEqual(['0/0 pizza!', '0/0', '0/0 pizza']);
  world.stop = () => false;
  world.crash(0);
  world.run(4 * electionTicksMax);
  expect(world.logs).toEqual(all(2, '1/1 pizza!'));
  expect(world.simulation.clients.history).toMatchObject([{ index: 1 }]);
});

test('[VRS3] the newest label beats a longer log', () => {
  const world = played(longestLogLoses);
  expect(world.logs).toEqual(all(4, '2/2 bread! soup! pizza! cake! tea!'));
  expect(world.noted('viewStarted').at(-1)?.note).toMatchObject({ offered: [r(2), r(4), r(0)] });
  const answered = world.simulation.clients.history.map(({ index }) => index);
  expect(answered).toEqual([1, null, null, null, 2]);
});

test('[VRS4] the next primaries are dead too: each costs one shortest timeout', () => {
  const world = new World(9);
  world.act(crash(0), crash(1), crash(2), crash(3), ...suspectPrimary(4, 5, 6, 7, 8));
  for (const view of [1, 2, 3]) {
    expect(world.logs).toEqual(all(5, `${view}/0`));
    world.run(electionTicksMin + 1);
  }
  expect(world.logs).toEqual(all(5, '4/4'));
});

test('[VR9] the new primary hears the best log, but cannot ask for it: it chooses among the others', () => {
  const world = new World(5);
  world.act(dropMessages('Prepare', 0, 1), dropMessages('GetState', 1), write(0, 'pizza'));
  world.act(
    dropMessages('Prepare', 0, 2),
    dropMessages('Prepare', 0, 3),
    dropMessages('GetState'),
    write(0, 'soup'),
  );
  world.stop = (from, to, { type }) => from === r(1) && to === r(4) && type === 'GetState';
  world.act(
    { type: 'vanish', client: 0 },
    crash(0),
    { type: 'unfilter' },
    ...suspectPrimary(4, 1, 2),
  );
  expect(world.state(1).transfer?.from).toBe(r(4));
  world.act(...suspectPrimary(3));
  world.run(electionTicksMin / 2);
  expect(world.logs).toEqual(all(4, '1/1 pizza!'));
});

test('[VR12] a backup that no longer hears its primary does not prevent a view change by its questions', () => {
  const world = new World(5);
  world.stop = (_, to, { type }) => to === r(2) && (type === 'Prepare' || type === 'NewState');
  world.act(write(0, 'pizza'));
  expect(world.state(2).transfer?.from).toBe(r(0));
  world.stop = (from, to) => from === r(0) && to !== r(1);
  world.act(crash(4));
  world.run(4 * electionTicksMax);
  expect(world.logs).toEqual(all(4, '1/1 pizza!'));
});

test('[VRS5] a replica that missed the start of a view keeps its log and its label', () => {
  expect(
    played({
      ...oneMissesStartView,
      steps: oneMissesStartView.steps.filter(({ at }) => at < 80),
      until: 79,
    }).logs,
  ).toEqual(['1/0 pizza', '1/1 pizza! cake', '1/0 pizza']);
  expect(played(oneMissesStartView).logs[2]).toBe('2/2 pizza! soup!');
});

test.each([
  [undefined, false],
  ['leaves-view-alone', true],
])(
  '[VRS6] one deaf replica asks again and again; with the bug %s, views change: %s',
  (name, changes) => {
    const bug = vrHarness.bugs.find((one) => one.name === name);
    const world = new World(3, bug && { bug });
    world.stop = (_, to) => to === r(2);
    world.run(10 * electionTicksMax);
    expect(world.counted()['StartViewChange']).toBeGreaterThan(10);
    expect(world.state(0).currentTerm > 1).toBe(changes);
    expect(world.state(0).currentTerm === 0).toBe(!changes);
  },
);

test('[VRS7] a backup misses operation 1, gets 2 and 3, asks once, and acknowledges 3', () => {
  const world = new World(3);
  world.stop = (_, to, message) => to === r(2) && message.type === 'Prepare' && message.op === 1;
  for (let i = 0; i < 3; i++) {
    world.write();
    world.run(1);
  }
  world.run(10);
  const own = world.sent.filter(({ from }) => from === r(2)).map(({ message }) => message);
  expect(own).toMatchObject([
    { type: 'GetState', wanted: { after: 0 } },
    { type: 'PrepareOk', op: 3 },
  ]);
  expect(world.counted()).toMatchObject({ GetState: 1, NewState: 1 });
});

test('[VRS8] a restarted primary does not give an operation number away again', () => {
  const world = played(unwrittenPrepare);
  expect(world.noted('recovered')[0]?.note).toMatchObject({ view: 0, op: 0 });
  world.run(4 * electionTicksMax);
  expect(world.logs).toEqual(all(3, '1/1 pizza! soup!'));
});

test('[VRS9] without disks, a replica recovers only when it hears the primary', () => {
  const world = new World(3, inMemory);
  world.act(write(0, 'pizza'));
  world.cutOff(0);
  world.act(crash(2), restart(2));
  world.run(electionTicksMax - 30);
  expect(world.states().map(({ role }) => role.name)).toEqual(['leader', 'backup', 'recovering']);
  world.run(10 * electionTicksMax);
  expect(world.logs).toEqual(['1/0 pizza!', '0/0 pizza!', '0/0']);
  world.mend();
  world.run(2 * electionTicksMax);
  expect(world.logs).toEqual(all(3, '1/1 pizza!'));
});

test('[VRS10] a retry of a request in the log is not ordered again, and is answered', () => {
  const world = played(retryInLog);
  expect(world.logs).toEqual(all(3, '1/1 pizza!'));
  expect(world.simulation.clients.unanswered()).toBe(0);
});

test('[VR14] a lost StartView is fetched after the next heartbeat', () => {
  const world = new World(3);
  world.act(write(0, 'pizza'), dropMessages('StartView', 1, 2));
  world.act({ type: 'transfer', machine: 0, to: 1 });
  expect(world.logs[2]).toBe('1/0 pizza!');
  world.run(profiles.fast.heartbeatTicks);
  expect(world.logs).toEqual(all(3, '1/1 pizza!'));
});

test('[VR9] a new primary fetches a snapshot and a log of many messages before it starts', () => {
  const world = new World(3, { snapshots: { every: 20, kept: 0 } });
  world.cutOff(1);
  const long = 'x'.repeat(limits.valueCharactersMax);
  world.simulation.clients.ask(0, ...Array.from({ length: 24 }, (_, i) => put(`k${i}`, long)));
  world.run(10);
  world.stop = (_, __, { type }) => type === 'PrepareOk';
  for (const client of [0, 2]) {
    const commands = Array.from({ length: 600 }, () => ({ op: 'delete', key: 'x' }) as const);
    world.simulation.clients.ask(client, ...commands);
  }
  world.run(10);
  const last = lastIndexOf(world.state(2).log);
  expect(last - world.state(2).commitIndex).toBeGreaterThan(limits.entriesPerAppendMax);
  world.stop = () => false;
  world.mend();
  world.act(crash(0), ...suspectPrimary(1, 2));
  world.run(20);
  expect(world.noted('viewStarted')).toMatchObject([
    { self: r(1), note: { winner: r(2), op: last } },
  ]);
  const pieces = world.sent.filter(
    ({ message }) => message.type === 'NewState' && message.log.piece,
  );
  expect(pieces.length).toBeGreaterThan(1);
  expect(world.state(1).commitIndex).toBe(last);
  expect(new Set(world.digests()).size).toBe(1);
});

test('[VR12] a primary that hears nobody leaves its view, and the others follow', () => {
  const world = new World(3);
  world.stop = (_, to) => to === r(0);
  world.run(2 * electionTicksMax);
  expect(world.logs).toEqual(['1/0', '1/1', '1/1']);
});

test('[VR16] [VR17] [VR18] recovery takes 2(n − 1) messages', () => {
  const world = new World(5, inMemory);
  world.act(write(0, 'pizza'));
  world.counted();
  world.act(crash(2), restart(2));
  expect(world.counted()).toEqual({ Recovery: 4, RecoveryResponse: 4, PrepareOk: 1 });
  expect(world.logs).toEqual(all(5, '0/0 pizza!'));
});

test('[VR16] the first start in an epoch is no recovery, whatever the count of incarnations', () => {
  const context = { self: r(1), voters: [r(0), r(1), r(2)], timing: profiles.fast, ...inMemory };
  const replica = vr.create({ ...context, service: testService() });
  const effects = replica.step({ type: 'start', durable: new Map(), incarnation: 7 });
  expect(replica.state.role.name).toBe('backup');
  expect(effects.filter(({ type }) => type === 'persist')).toHaveLength(1);
  const entries = [{ kind: 'noop', term: 0 }] as const;
  const message = { type: 'Prepare', view: 0, op: 1, entries, commit: 0 } as const;
  expect(replica.step({ type: 'receive', from: r(0), message }).map(({ type }) => type)).toEqual([
    'setTimer',
    'send',
  ]);
});

test('[VR19] the offer of a former incarnation does not count', () => {
  const world = played(oldIncarnation);
  expect(world.noted('formerLifeIgnored')).toMatchObject([{ self: r(1), note: { of: r(2) } }]);
  expect(world.noted('viewStarted')).toEqual([]);
});

test('[VR20] [VR21] after a restart, a backup goes on in its view, and a view change goes on too', () => {
  const world = new World(3);
  world.act(write(0, 'pizza'));
  world.act(crash(2), restart(2));
  expect(world.state(2).role.name).toBe('backup');
  world.act(dropMessages('DoViewChange'), { type: 'transfer', machine: 0, to: 1 });
  world.act(crash(0), crash(2), { type: 'unfilter' }, restart(2));
  expect(world.logs.map((log) => log.replace('!', ''))).toEqual(all(2, '1/1 pizza'));
});
