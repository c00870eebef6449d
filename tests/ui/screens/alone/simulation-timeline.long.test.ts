/** A person acts on a simulated cluster, goes back, and carries on differently. */
import { describe, expect, test } from 'vitest';
import { stepsAt, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { messagesInPacket, type PacketInTransit } from '#runtime/simulator/packets.ts';
import type { DeskCommand } from '#runtime/tab/desk-view.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { ringSidesOf, sideHeadingsOf } from '#ui/cluster/stage/ring/sides.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import {
  partitionActions,
  scriptActionsOf,
  unfreezeActions,
} from '#ui/screens/alone/script/script-actions.ts';
import { branchTreeOf } from '#ui/screens/alone/branches/branch-tree.ts';
import { waitingRowId } from '#ui/screens/alone/desk/desk-steps.ts';
import { simulatedDeskView } from '#ui/screens/alone/desk/desk-view.ts';
import { findDecisiveEvent } from '#ui/screens/alone/branches/decisive-event.ts';
import { timelineFrameDigest } from '#ui/screens/alone/frames/timeline-frame.ts';
import {
  subjectiveMachineViews,
  machineViewsOf,
  simulatedPartition,
} from '#ui/screens/alone/views/simulated-picture.ts';
import { clusterSetup, loadScenario } from '#ui/screens/alone/setups/scenarios.ts';
import type { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import {
  applyActions,
  runToCompletion,
  formatLogs,
  playTimeline,
  putAction,
} from './timeline-helpers.ts';
import { protocolRows } from '../../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../../setup/suite-size.ts';

const startCluster = (...given: Parameters<typeof clusterSetup>) =>
  playTimeline(clusterSetup(...given).scenario.script);
const viewContextOf = ({ genesis, observer, simulation }: SimulationTimeline, machine = 0) => ({
  genesis,
  name: observer.name,
  self: simulation.idOf(machine),
});

function deskAt(timeline: SimulationTimeline, machine: number) {
  const moment = { machine, position: timeline.now, opened: null, isStepping: true, seats: [] };
  return simulatedDeskView(timeline, moment).desk ?? { rows: [], timers: [] };
}

const pressAt = ({ last, script }: SimulationTimeline, machine: number, command: DeskCommand) =>
  scriptActionsOf({ type: 'desk', command }, machine, last, script);

/** Three frozen replicas of Raft. The first has just asked the others for their pre-votes. */
async function frozenElection(): Promise<SimulationTimeline> {
  const timeline = await startCluster('raft', { nodes: 3, entries: [] });
  applyActions(timeline, { type: 'freeze' }, { type: 'ring', machine: 0, timer: 'election' });
  return timeline;
}

test('a partition does what its headings say, and replaces the one before', async () => {
  const timeline = await startCluster('raft', { nodes: 5, entries: [] });
  const ids = timeline.last.replicas.map(({ id }) => id);
  const cutAt = (at: number): PartitionSides => [ids.slice(0, at), ids.slice(at)];
  applyActions(timeline, ...partitionActions(timeline.last, null, cutAt(3)));
  applyActions(timeline, ...partitionActions(timeline.last, cutAt(3), cutAt(2)));
  applyActions(timeline, putAction(0, 'pizza'), putAction(4, 'soup'));
  timeline.advance(bySuiteSize({ quick: 15_000, full: 60_000 }));
  expect(formatLogs(timeline.last).replace(/leads \d+: /, '')).toBe(
    '- | - | soup! | soup! | soup!',
  );
  const headings = () => {
    const seats = machineViewsOf(timeline.last, viewContextOf(timeline));
    return sideHeadingsOf(ringSidesOf(seats, null), 3).map(({ text }) => text);
  };
  expect(headings()).toEqual(['2 of 5: must wait', '3 of 5: goes on']);
  applyActions(timeline, ...scriptActionsOf({ type: 'crash' }, 4, timeline.last, timeline.script));
  expect(headings()).toEqual(['2 of 5: must wait', '2 of 5: must wait']);
});

test('a partition and its healing leave the other faults of links as they are', async () => {
  const timeline = await startCluster('raft', { nodes: 4, entries: [] });
  const ids = timeline.last.replicas.map(({ id }) => id);
  for (const fault of [
    { peer: present(ids[1]), cut: 'both' },
    { peer: present(ids[2]), delayMs: 200 },
  ] as const) {
    applyActions(
      timeline,
      ...scriptActionsOf({ type: 'setLink', fault }, 0, timeline.last, timeline.script),
    );
  }
  const faults = () => timeline.last.replicas.map((replica) => replica.faults);
  const before = faults();
  const sides: PartitionSides = [ids.slice(0, 3), ids.slice(3)];
  const other: PartitionSides = [ids.slice(0, 2), ids.slice(2)];
  const shown = () => simulatedPartition(timeline.last, viewContextOf(timeline), [other, sides]);
  applyActions(timeline, ...partitionActions(timeline.last, null, other));
  expect(shown()).toEqual(other);
  applyActions(timeline, ...partitionActions(timeline.last, other, sides));
  expect(shown()).toEqual(sides);
  applyActions(timeline, ...partitionActions(timeline.last, sides, null));
  expect(shown()).toBeNull();
  expect(faults()).toEqual(before);
});

describe('by hand', () => {
  const toSecond = { from: 0, to: 1, nth: 0 };
  const paths = ({ last }: SimulationTimeline) =>
    last.transit.map(({ from, to }) => `${from}>${to}`).join(' ');

  test('nothing happens by itself, not even the retry of a client', async () => {
    const timeline = await frozenElection();
    const frame = applyActions(timeline, putAction(1, 'pizza'));
    timeline.advance(60_000);
    expect(timeline.last).toBe(frame);
    applyActions(timeline, { type: 'unfreeze' });
    timeline.advance(70_000);
    expect(formatLogs(timeline.last)).toBe('leads 1: pizza! | pizza! | pizza!');
  });

  test.each([
    ['deliver', '0>2 1>0'],
    ['drop', '0>2'],
    ['repeat', '0>1 0>1 0>2'],
  ] as const)('%s acts on one packet, and is one event', async (type, left) => {
    const timeline = await frozenElection();
    const { length } = timeline.frames;
    applyActions(timeline, { type, ...toSecond });
    expect(paths(timeline)).toBe(left);
    expect(timeline.frames).toHaveLength(length + 1);
  });

  test('“Deliver all” is one event for each round, and a step in its middle ends it there', async () => {
    const timeline = await frozenElection();
    const { length } = timeline.frames;
    expect(formatLogs(applyActions(timeline, { type: 'deliverAll' }))).toBe('leads 1: - | - | -');
    const [answers, requests] = timeline.frames.slice(length);
    expect(answers).toMatchObject({ cause: 'Ben gets PreVote from Ana', isFlowing: true });
    expect(requests?.transit.map(({ to }) => to)).toEqual([1, 2]);
    expect(timeline.last.isFlowing).toBe(false);
    const until = (requests?.at ?? 0) + 1;
    const steps = [...timeline.script.steps, ...stepsAt(until, { type: 'drop', ...toSecond })];
    const branch = await playTimeline({ ...timeline.script, steps, until });
    expect([paths(branch), formatLogs(branch.last)]).toEqual(['0>2', '- | - | -']);
  });

  test('a packet on its way is a waiting row of the desk, and each act names its own packet', async () => {
    const timeline = await frozenElection();
    applyActions(timeline, { type: 'repeat', ...toSecond }, { type: 'hold', ...toSecond });
    const { rows } = deskAt(timeline, 1);
    expect(rows).toMatchObject([
      { kind: 'PreVote', state: 'held', acts: ['deliver', 'drop', 'repeat', 'release'] },
      { kind: 'PreVote', state: 'waiting', acts: ['deliver', 'drop', 'repeat', 'hold'] },
    ]);
    const ids = rows.map(({ id }) => id);
    expect(pressAt(timeline, 1, { type: 'drop', ids: ids.slice(1) })).toEqual([
      { type: 'drop', ...toSecond, nth: 1 },
    ]);
    timeline.act(timeline.now + 1, pressAt(timeline, 1, { type: 'deliver', ids }));
    expect(paths(timeline)).toBe('0>2 1>0 1>0');
  });

  test('each message of a packet has its own row, and can be delivered alone', async () => {
    const timeline = await startCluster('pbft', { profile: 'fast' });
    const isShared = (one: PacketInTransit) => messagesInPacket(one).length > 1;
    timeline.act(timeline.now + 1, [{ type: 'crash', machine: 1, write: 'lost' }]);
    for (const word of ['soup', 'rice', 'tea']) {
      applyActions(timeline, putAction(0, word));
      timeline.advance(timeline.now + 20);
    }
    applyActions(timeline, { type: 'restart', machine: 1 });
    timeline.advance(timeline.now + 5_000, () => timeline.last.transit.some(isShared));
    const packet = present(applyActions(timeline, { type: 'freeze' }).transit.find(isShared));
    const id = waitingRowId(packet, 1);
    expect(deskAt(timeline, packet.to).rows.map((row) => row.id)).toContain(id);
    const steps = pressAt(timeline, packet.to, { type: 'deliver', ids: [id] });
    const { transit, arrived } = applyActions(timeline, ...steps);
    const messages = messagesInPacket(packet);
    expect(arrived.flatMap(messagesInPacket)).toEqual([messages[1]]);
    const rest = present(transit.find((one) => one.id === packet.id));
    expect(messagesInPacket(rest)).toEqual(messages.toSpliced(1, 1));
  });

  test('a clock keeps its drift through steps by hand, and stands still meanwhile', async () => {
    const timeline = await frozenElection();
    const left = () => timeline.simulation.machines[0]?.timers[0]?.leftTicks ?? NaN;
    applyActions(
      timeline,
      { type: 'unfreeze' },
      { type: 'drift', machine: 0, millionths: -900_000 },
    );
    applyActions(timeline, { type: 'freeze' }, { type: 'dropAll' });
    const before = left();
    timeline.advance(timeline.now + 1_000);
    timeline.act(timeline.now + 1, unfreezeActions(timeline.last));
    expect(left()).toBe(before);
    // A step makes the simulator's clock follow the timeline.
    timeline.act(timeline.now + 100, [{ type: 'dropAll' }]);
    expect(before - left()).toBe(10);
  });

  test('a pre-vote begins no term in the diagram', async () => {
    const timeline = await frozenElection();
    const eras = () => timeline.observer.presenter.steps.chart.points.map(({ era }) => era);
    applyActions(timeline, { type: 'deliver', ...toSecond });
    expect(eras()).not.toContain(1);
    applyActions(timeline, { type: 'deliverAll' });
    expect(eras()).toContain(1);
  });

  test('a held packet waits through everything until it is released', async () => {
    const timeline = await frozenElection();
    const id = applyActions(timeline, { type: 'hold', ...toSecond }).transit[0]?.id;
    applyActions(timeline, { type: 'deliverAll' }, { type: 'dropAll' }, { type: 'unfreeze' });
    timeline.advance(5_000);
    expect(timeline.last.transit[0]).toMatchObject({ id, isHeld: true });
    expect(applyActions(timeline, { type: 'release', ...toSecond }).arrived).toMatchObject([
      { id },
    ]);
  });

  test('a follower that stands for election wins at once, although the others heard a leader just now', async () => {
    const timeline = await frozenElection();
    applyActions(timeline, { type: 'deliverAll' }, { type: 'crash', machine: 0, write: 'lost' });
    expect(deskAt(timeline, 2).timers[0]?.name).toBe('election');
    const expire = pressAt(timeline, 2, { type: 'expire', timer: 'election' });
    const frame = applyActions(timeline, ...expire, { type: 'deliverAll' });
    expect(formatLogs(frame)).toBe('down: - | - | leads 2: -');
  });
});

// Without consensus, a write needs no flight.
describe.each(protocolRows(protocolNames, ['noconsensus']))('%s alone', (protocol) => {
  const { instances, quorum } = protocolNamed(protocol);
  const paces = ['lecture', 'wifi', 'fast'] as const;
  test.each(bySuiteSize({ quick: paces.slice(-1), full: [...paces] }))(
    'commits with the timing profile %s',
    async (profile) => {
      const timeline = await startCluster(protocol, { profile });
      timeline.advance(4 * timeline.simulation.timing.electionTicksMax);
      if (instances) {
        const decided = timeline.last.replicas.map(({ summary }) => summary?.commitIndex);
        return expect(new Set(decided)).toEqual(new Set([1]));
      }
      const [command] = timeline.last.commands;
      expect(command?.state).toBe('done');
      const flights = quorum(timeline.last.replicas.length) > 1 ? 2 : 0;
      expect(command?.latencyMs).toBeGreaterThan(flights * timeline.simulation.timing.flightTicks);
    },
  );

  test('whatever a person does, the script gives the same frames again, also from the middle', async () => {
    const timeline = await startCluster(protocol, { profile: 'fast' });
    const random = new SeededRandom(1, protocol);
    const presses = bySuiteSize({ quick: 10, full: 150 });
    for (let i = 0; i < presses; i++) {
      const { last } = timeline;
      const machine = random.between(0, last.replicas.length - 1);
      const { rows, timers } = deskAt(timeline, machine);
      const choices: (readonly ScriptAction[])[] = [
        instances
          ? [{ type: 'propose', machine, value: i % 2 ? 1 : 0 }]
          : [putAction(machine, `${i}`)],
        [{ type: random.pick(['freeze', 'freeze', 'unfreeze', 'deliverAll'] as const) }],
        scriptActionsOf(
          { type: random.pick(['crash', 'restart', 'restart', 'cutAll', 'healMine'] as const) },
          machine,
          last,
          timeline.script,
        ),
        ...timers.map(({ name }) => pressAt(timeline, machine, { type: 'expire', timer: name })),
        ...rows.slice(0, 8).map(({ id, acts }) => {
          const type = random.pick(acts.filter((act) => act !== 'edit'));
          return pressAt(timeline, machine, { type, ids: [id] });
        }),
      ];
      timeline.act(timeline.now + 1, random.pick(choices));
      timeline.advance(timeline.now + random.between(0, 30));
    }
    const digests = timeline.frames.map(timelineFrameDigest);
    // A person who drops messages breaks what a synchronous protocol assumes, but never its other rules.
    const mayBreak = timeline.harness.timing === 'synchronous' ? /^(|BGI[123])$/ : /^$/;
    expect(timeline.observer.violation?.id ?? '').toMatch(mayBreak);
    expect(new Set(digests).size).toBeGreaterThan((2 * presses) / 3);
    for (const same of [undefined, { of: timeline, until: timeline.now >> 1 }]) {
      const again = await playTimeline(JSON.parse(JSON.stringify(timeline.script)), same);
      expect(again.frames.map(timelineFrameDigest)).toEqual(digests);
      expect(again.run.events).toEqual(timeline.run.events);
    }
  });
});

test('a delay on a link delays what the machine sends there', async () => {
  const timeline = await frozenElection();
  const faults = { delay: 300, jitter: 0, loss: 0, duplicate: 0, reorder: 0 };
  applyActions(
    timeline,
    { type: 'deliverAll' },
    { type: 'link', machine: 0, peers: [1], cut: null, faults },
  );
  const { transit } = applyActions(timeline, putAction(0, 'pizza'));
  expect(transit.map(({ to, ticks }) => [to, ticks > 300])).toEqual([
    [1, true],
    [2, false],
  ]);
});

test('a replica knows only what messages have brought, also through others', async () => {
  const timeline = await playTimeline((await loadScenario('raft', 'lost-write')).scenario.script);
  const termsKnownTo = (machine: number, at: number) =>
    subjectiveMachineViews(
      timeline.frames,
      timeline.indexAt(at),
      viewContextOf(timeline, machine),
    ).map(({ summary }) => summary?.term);
  expect(termsKnownTo(0, 0)).toEqual([0, undefined, undefined, undefined, undefined]);
  expect(termsKnownTo(0, 440)).toEqual([1, 1, 1, 1, 1]);
  expect(termsKnownTo(2, 440)).toEqual([1, 2, 2, 2, 1]);
});

test('branches form a tree, and are named by what differs', () => {
  const { script } = clusterSetup('raft').scenario;
  const crash = stepsAt(10, { type: 'crash', machine: 0, write: 'lost' });
  const ways = [
    [],
    [...crash, ...stepsAt(20, putAction(1, 'pizza'))],
    [...crash, ...stepsAt(30, putAction(1, 'soup'))],
  ];
  const branches = ways.map((steps, i) => ({
    number: i + 1,
    epoch: 0,
    script: { ...script, steps },
  }));
  expect(branchTreeOf(branches, '').children).toMatchObject([
    { name: 'Nobody interferes', branch: 1 },
    {
      name: 'Ana crashes',
      children: [
        { name: 'Ben’s client sends put x = pizza', branch: 2 },
        { name: 'Ben’s client sends put x = soup', branch: 3 },
      ],
    },
  ]);
});

describe('what decided it?', async () => {
  const { script, versions } = (await loadScenario('raft', 'figure-8')).scenario;
  const ruled = { ...script, bug: versions[1]?.bug ?? null };

  if (isFullSize) {
    test('Figure 8 (e): “pizza” is safe when “rice” reaches a majority, not when “pizza” does', async () => {
      const e = await playTimeline({ ...ruled, steps: [...(versions[1]?.stops[4]?.steps ?? [])] });
      const { at, text } = runToCompletion(findDecisiveEvent(e, await playTimeline(ruled)));
      expect(text).toContain('“put x = pizza” is command 2');
      expect(formatLogs(e.frameAt((at ?? 0) - 1))).toBe(
        'leads 4: tea pizza rice | tea! pizza | tea! pizza | tea! | down: tea! soup',
      );
      expect(formatLogs(e.frameAt(at ?? 0))).toBe(
        'leads 4: tea pizza rice | tea! pizza rice | tea! pizza rice | tea! | down: tea! soup',
      );
    });
  }

  test('Figure 8 (d): the violation is certain before a checker sees it', async () => {
    const d = await playTimeline(script);
    const { at, text } = runToCompletion(findDecisiveEvent(d, null));
    expect(text).toContain('S5’s timer expires: stand for election');
    expect(at).toBeLessThan(d.observer.violation?.at ?? 0);
  });

  if (isFullSize) {
    test('a run that never converges: an event before its faults end', async () => {
      const stuck = await playTimeline(
        (await loadScenario('raft', 'no-entry-of-its-own')).scenario.script,
      );
      const { at } = runToCompletion(findDecisiveEvent(stuck, null));
      expect(at).toBeGreaterThan(0);
      expect(at).toBeLessThanOrEqual(stuck.script.steps.at(-1)?.at ?? 0);
    });
  }

  test('of two equal ends, nothing', async () => {
    expect(
      runToCompletion(findDecisiveEvent(await playTimeline(ruled), await playTimeline(ruled))).at,
    ).toBeNull();
  });
});
