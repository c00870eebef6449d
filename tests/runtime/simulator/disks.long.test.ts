/** Disks that people set (DK1 to DK6) in whole clusters, and what the forecasts of the choice *Disk* say about them. */
import { describe, expect, test } from 'vitest';
import { quietWorld, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import { lyingDisk, slowDisk, type DiskFault } from '#protocols/shared/contract/disk-fault.ts';
import {
  defaultComparison,
  protocolNamed,
  protocolNames,
  seatsForOneFault,
  type ProtocolName,
} from '#protocols/registry.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { parseScriptLink, scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { faultBudgetUsageOf } from '#ui/cluster/lies/fault-budget.ts';
import { healAllActions } from '#ui/screens/alone/script/script-actions.ts';
import { simulatedControlsView } from '#ui/screens/alone/views/controls-view.ts';
import { timelineFrameDigest } from '#ui/screens/alone/frames/timeline-frame.ts';
import type { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import { diskForecast } from '#ui/panels/controls/device/disk-forecast.ts';
import { notStoredReasonAt } from '#ui/cluster/stage/log/log-rows.ts';
import { harnessOf, logProtocols } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { ProgressCluster } from '../../protocols/progress/cluster.ts';
import { present } from '../../setup/present.ts';
import { applyActions, playTimeline, putAction } from '../../ui/screens/alone/timeline-helpers.ts';

const disk = (machine: number, fault: DiskFault): ScriptAction => ({
  type: 'disk',
  machine,
  disk: fault,
});
const crash = (machine: number): ScriptAction => ({ type: 'crash', machine, write: 'lost' });
const restart = (machine: number): ScriptAction => ({ type: 'restart', machine });

describe('slow disks under Raft', () => {
  /** The seats that lie these places after the leader's have slow disks. */
  function slowed(writeMs: number, ...places: number[]): ProgressCluster {
    const room = new ProgressCluster('raft', { nodes: 3 });
    room.write(room.leader);
    for (const place of places) room.act(disk(room.afterLeader(place), slowDisk(writeMs)));
    return room;
  }

  test.each([
    ['[DKS1] one follower', [1], 0],
    ['[DKS2] the leader', [0], 1],
    ['[DKS2] both followers', [1, 2], 1],
    // The leader sends an entry before its own write, so all disks work at the same time.
    ['[DKS2] all three', [0, 1, 2], 1],
  ])('%s at 1 s', (_, places, seconds) => {
    const room = slowed(1_000, ...places);
    const waits = [1, 2, 3].map(() => room.write(room.leader));
    expect(waits.map((ms) => Math.round(ms / 1_000))).toEqual([seconds, seconds, seconds]);
  });

  test('[DKS3] the heartbeats of a leader wait behind its disk of 5 s, and another is elected', () => {
    const room = slowed(5_000, 0);
    const old = room.leader;
    room.ask(old);
    room.run(5_000);
    expect(room.leader).not.toBe(old);
  });

  test('[DKS4] with all disks at 2 s, answers come later than clients retry, and the leader appends no repeat', () => {
    const room = slowed(2_000, 0, 1, 2);
    const before = room.commitIndex(room.leader);
    const calls = Array.from({ length: 60 }, (_, i) => (room.run(500), room.ask(i % 3)));
    const waits = calls.map((call) => room.waitFor(call)).sort((a, b) => a - b);
    expect(waits[30]).toBeGreaterThan(2 * room.simulation.timing.clientRetryTicks);
    expect(waits.at(-1)).toBeLessThan(Infinity);
    expect(room.commitIndex(room.leader) - before).toBe(60);
  });

  test('[DKS4] an application that retries with new requests multiplies the entries, but only on slow disks', () => {
    /** Six writes. After each second without an answer, a write gets a new request, up to four in all. */
    function entriesFor(room: ProgressCluster): number {
      const before = room.commitIndex(room.leader);
      let newest = [0, 1, 2, 0, 1, 2].map((seat) => ({ seat, call: room.ask(seat) }));
      for (let retry = 0; retry < 3; retry++) {
        room.run(1_000);
        newest = newest
          .filter(({ call }) => call.answeredAt === null)
          .map(({ seat }) => ({ seat, call: room.ask(seat) }));
      }
      room.run(20_000);
      return room.commitIndex(room.leader) - before;
    }
    expect(entriesFor(slowed(2_000))).toBe(6);
    expect(entriesFor(slowed(2_000, 0, 1, 2))).toBe(24);
  });

  test('[DKS4] with all disks at 1 s, the client at the leader repeats its write, which gets one entry', () => {
    const room = slowed(1_000, 0, 1, 2);
    const before = room.commitIndex(room.leader);
    const arrived: unknown[] = [];
    room.onEnvelope = (_, messages) => arrived.push(...messages);
    room.write(room.leader);
    room.run(5_000);
    expect(arrived).toContainEqual(expect.objectContaining({ type: 'ForwardRequests' }));
    expect(room.commitIndex(room.leader) - before).toBe(1);
  });

  test.each([2_000, 5_000])(
    'with all disks at %i ms, no election ends in time, until the disks are repaired',
    (writeMs) => {
      const room = slowed(writeMs, 0, 1, 2);
      room.act({ type: 'pause', machine: room.leader });
      const call = room.ask(room.afterLeader(1));
      expect(room.waitFor(call)).toBe(Infinity);
      for (const machine of room.seats) room.act(disk(machine, null));
      expect(room.waitFor(call)).toBeLessThan(Infinity);
    },
  );
});

function pass(timeline: SimulationTimeline, ticks = 1_500): void {
  timeline.advance(timeline.now + ticks);
}

/** A cluster that has decided x = tea, or one value; and its machines, beginning with the leader. */
async function atWork(protocol: ProtocolName, switches: string[] = []) {
  const nodes = seatsForOneFault(protocol, switches);
  const world = { ...quietWorld, nodes, clients: nodes, switches };
  const timeline = await playTimeline({
    title: '',
    protocol,
    bug: null,
    world,
    steps: [],
    until: 0,
  });
  decide(timeline, 0, 'tea');
  const leader = Math.max(0, timeline.simulation.leader());
  const [L, A, B] = [0, 1, 2].map((place) => (leader + place) % nodes) as [number, number, number];
  return { timeline, L, A, B };
}

function decide(timeline: SimulationTimeline, client: number, value: string): void {
  const { instances } = timeline.harness.protocol;
  const machines = instances?.inputs === 'first' ? [0] : [...timeline.last.replicas.keys()];
  const inputs = machines.map((machine): ScriptAction => ({ type: 'propose', machine, value: 1 }));
  applyActions(timeline, ...(instances ? inputs : [putAction(client, value)]));
  pass(timeline);
}

/** The controls of `machine`, and its seat. */
function screenOf({ last, genesis, observer }: SimulationTimeline, machine: number) {
  const view = simulatedControlsView(last, {
    genesis,
    name: observer.name,
    self: present(last.replicas[machine]).id,
  });
  return { view, seat: present(view.seats[machine]) };
}

function forecastOf(timeline: SimulationTimeline, machine: number, fault: NonNullable<DiskFault>) {
  const { view, seat } = screenOf(timeline, machine);
  return diskForecast(fault, view, seat);
}

const valuesOf = ({ last }: SimulationTimeline) =>
  last.replicas.map(({ store }) => store.entries[0]?.value);
const waitOf = ({ simulation }: SimulationTimeline): number => {
  const { calledAt, answeredAt } = present(simulation.clients.history.at(-1));
  return (answeredAt ?? Infinity) - calledAt;
};

describe.each(defaultComparison)('[DKS5] %s', (name) => {
  /** B is down. L commits pizza with A. L and A crash, A and B go on, and L returns. */
  async function afterCrashes(...beforeCrash: DiskFault[]) {
    const { timeline, L, A, B } = await atWork(name);
    expect(forecastOf(timeline, A, lyingDisk).isSafe).toBe(false);
    applyActions(timeline, crash(B), disk(A, lyingDisk));
    decide(timeline, L, 'pizza');
    expect(waitOf(timeline)).toBeLessThan(100);
    applyActions(timeline, ...beforeCrash.map((fault) => disk(A, fault)));
    pass(timeline, 10);
    applyActions(timeline, crash(L), crash(A), restart(A), restart(B));
    applyActions(timeline, { type: 'request', client: B, command: { op: 'get', key: 'x' } });
    pass(timeline);
    applyActions(timeline, restart(L));
    pass(timeline);
    return {
      timeline,
      read: present(timeline.simulation.clients.history.at(-1)).result?.value,
      A,
      B,
    };
  }

  test('one lying disk loses a committed write, and screens show a fork', async () => {
    const { timeline, read, A, B } = await afterCrashes();
    expect([read, valuesOf(timeline)[A], valuesOf(timeline)[B]]).toEqual(['tea', 'tea', 'tea']);
    expect(timeline.observer.violation).not.toBeNull();
    const { view, seat } = screenOf(timeline, B);
    expect(present(seat.fork).sides).toHaveLength(2);
    const { text } = faultBudgetUsageOf(present(view.forensics).budget, view.seats, 'Raft');
    expect(text).toContain('errors are now possible');
  });

  test('nothing is lost if the disk is repaired before the crash', async () => {
    const { timeline, read, A } = await afterCrashes(null);
    expect([read, ...valuesOf(timeline)]).toEqual(['pizza', 'pizza', 'pizza', 'pizza']);
    expect(timeline.observer.violation).toBeNull();
    expect(screenOf(timeline, A).seat).toMatchObject({ fork: null, hasLostWrites: false });
  });
});

test.each(sampleProtocols(protocolNames))(
  '[DK3] under %s, a lying disk is a fault only after a crash, and the others stay checked',
  async (name) => {
    const { timeline, L, A } = await atWork(name);
    const faults = () => present(screenOf(timeline, L).view.forensics).budget.declared;
    applyActions(timeline, disk(A, lyingDisk));
    decide(timeline, L, 'pizza');
    expect(faults()).toEqual([]);
    const { writes } = present(screenOf(timeline, A).seat.unstored);
    applyActions(timeline, crash(A), restart(A));
    pass(timeline);
    expect(faults()).toMatchObject([{ what: 'lost writes to a lying disk' }]);
    expect(screenOf(timeline, A).seat.disk).toEqual(lyingDisk);
    const outcome = runScript({ harness: harnessOf(name) }, timeline.script);
    expect(outcome).toMatchObject({ violation: null, liars: 1, faults: { lies: writes } });
  },
);

test.each(sampleProtocols(logProtocols))(
  '[DK6] under %s, the log shows which entries are really stored',
  async (name) => {
    const { timeline, L, A } = await atWork(name);
    const ends = () => {
      const { seat } = screenOf(timeline, A);
      const last = present(seat.summary).log.findLast(({ kind }) => kind === 'command');
      return [notStoredReasonAt(seat, 1), notStoredReasonAt(seat, present(last).index)];
    };
    applyActions(timeline, disk(A, lyingDisk));
    decide(timeline, L, 'pizza');
    expect(ends()).toEqual([null, 'only in memory']);
    applyActions(timeline, ...healAllActions(timeline.last, timeline.script));
    pass(timeline, 10);
    expect(ends()).toEqual([null, null]);
    applyActions(timeline, disk(A, lyingDisk));
    decide(timeline, L, 'soup');
    applyActions(timeline, crash(A));
    expect(ends()).toEqual([null, 'lost in the crash']);
  },
);

test('[DK3] under PBFT, a primary that forgot its proposal is convicted, and the others stay safe', async () => {
  const { timeline, L } = await atWork('pbft');
  expect(forecastOf(timeline, L, lyingDisk).outcome).toContain(
    'the cluster tolerates 1. The others stay safe',
  );
  // Nobody can remind it of its proposal.
  const peers = [0, 1, 2, 3].filter((machine) => machine !== L);
  applyActions(timeline, { type: 'link', machine: L, peers, cut: 'in', faults: null });
  applyActions(timeline, disk(L, lyingDisk), putAction(L, 'pizza'));
  pass(timeline, 20);
  applyActions(timeline, crash(L), { type: 'vanish', client: L });
  pass(timeline, 20);
  applyActions(timeline, restart(L), putAction(L, 'soup'));
  pass(timeline);
  expect(timeline.last.cluster.convictions.map(({ accused }) => accused)).toEqual([
    screenOf(timeline, L).seat.id,
  ]);
  expect(runScript({ harness: harnessOf('pbft') }, timeline.script).violation).toBeNull();
});

test.each(sampleProtocols(logProtocols))(
  'under %s, a write waits for slow disks as the forecast says',
  async (name) => {
    const { timeline, L } = await atWork(name);
    const slow = slowDisk(50);
    const nodes = timeline.last.replicas.length;
    const outcomes: string[] = [];
    for (const place of [nodes - 1, nodes - 2]) {
      outcomes.push(forecastOf(timeline, (L + place) % nodes, slow).outcome);
      applyActions(timeline, disk((L + place) % nodes, slow));
    }
    decide(timeline, L, 'pizza');
    expect(outcomes[0]).toContain('the others can decide without you');
    expect(outcomes[1]).toContain('decisions wait for a slow disk');
    expect(waitOf(timeline)).toBeGreaterThanOrEqual(slow.writeMs);
    expect(waitOf(timeline)).toBeLessThan(Infinity);
    expect(timeline.observer.violation).toBeNull();
  },
);

test('the forecast warns of a disk that is slow for the timing profile', async () => {
  const { timeline, L, A } = await atWork('raft');
  const outcomes = () => [50, 1_000].map((ms) => forecastOf(timeline, L, slowDisk(ms)).outcome);
  expect(outcomes().map((text) => text.includes('may replace you'))).toEqual([false, true]);
  applyActions(timeline, crash(A));
  expect(outcomes().map((text) => text.includes('the room may stop'))).toEqual([false, true]);
});

const diskless = protocolNames.flatMap((name) =>
  protocolNamed(name).switches.flatMap((one) =>
    harnessOf(name).crashLosesState([one.name]) ? [[name, one.name] as const] : [],
  ),
);

test.each(diskless)(
  '%s with the switch %s needs no disk, and the forecast says so',
  async (name, on) => {
    const { timeline, L } = await atWork(name, [on]);
    expect(forecastOf(timeline, L, lyingDisk).effect).toContain('in memory only');
    applyActions(timeline, disk(L, slowDisk(5_000)));
    decide(timeline, L, 'pizza');
    expect(waitOf(timeline)).toBeLessThan(100);
  },
);

test('a link carries the faults of disks, and plays the same run', async () => {
  const { timeline, L, A, B } = await atWork('raft');
  applyActions(timeline, disk(A, lyingDisk), disk(B, slowDisk(200)));
  decide(timeline, L, 'pizza');
  applyActions(timeline, crash(A));
  const [version, code] = present(scriptLinkOf(timeline.script)).split('/').slice(2) as [
    string,
    string,
  ];
  const again = await playTimeline(parseScriptLink(version, code).script);
  expect(timelineFrameDigest(again.last)).toBe(timelineFrameDigest(timeline.last));
  expect(again.last.replicas[A]?.hasLostWrites).toBe(true);
});
