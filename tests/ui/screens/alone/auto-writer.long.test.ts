/** *Try alone* opens with a client that keeps writing. It is part of the run. */
import { describe, expect, test } from 'vitest';
import { raftLie } from '#protocols/raft/faults/lie-ids.ts';
import { defaultLieWords } from '#protocols/shared/checking/behaviour.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { parseScriptLink, scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
import { autoWriterAction } from '#ui/screens/alone/script/script-actions.ts';
import { timelineFrameDigest } from '#ui/screens/alone/frames/timeline-frame.ts';
import { machineViewsOf } from '#ui/screens/alone/views/simulated-picture.ts';
import { runningClusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import { createSimulatedTimeControl } from '#ui/screens/alone/views/simulated-time.ts';
import type { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import { findDuplicateCommand } from '#ui/cluster/stage/log/log-rows.ts';
import { applyActions, playTimeline, putAction } from './timeline-helpers.ts';
import { sampleProtocols } from '../../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';

const crashes = [0, 1, 2, 3, 4].map(
  (machine) => ({ type: 'crash', machine, write: 'lost' }) as const,
);
const startCluster = () => playTimeline(runningClusterSetup('raft').scenario.script);
const decided = ({ last, simulation }: SimulationTimeline): number =>
  Math.max(
    simulation.monitor.taken,
    ...last.replicas.map(({ summary }) => summary?.commitIndex ?? 0),
  );
const writes = ({ simulation }: SimulationTimeline): number => simulation.clients.history.length;

describe.each(sampleProtocols(protocolNames))('%s', (protocol) => {
  test('opens with a decision, and makes more without a person, a few seconds apart', async () => {
    const timeline = await playTimeline(runningClusterSetup(protocol).scenario.script);
    const atFirst = decided(timeline);
    expect(atFirst).toBeGreaterThan(0);
    timeline.advance(timeline.now + 10_000);
    expect(decided(timeline)).toBeGreaterThan(atFirst);
    // The client pauses for 2.5 s after each answer, which takes a round trip if it needs a quorum.
    const apartTicks = protocolNamed(protocol).isUnordered ? 2_000 : 3_000;
    expect(writes(timeline)).toBeLessThan(timeline.now / apartTicks);
    expect(timeline.observer.violation).toBeNull();
  });
});

test('the client stops and starts, and a link with these three steps gives the same run', async () => {
  const timeline = await startCluster();
  const { client } = present(timeline.last.writer);
  expect(applyActions(timeline, autoWriterAction(client, 'off')).writer).toMatchObject({
    isOn: false,
  });
  const before = writes(timeline);
  timeline.advance(timeline.now + 8_000);
  expect(writes(timeline)).toBe(before);
  applyActions(timeline, autoWriterAction(client, 'on'));
  timeline.advance(timeline.now + 300);
  expect(timeline.last.writer).toMatchObject({ isOn: true, last: { state: 'waiting' } });

  const [, , version = '', code = ''] = present(scriptLinkOf(timeline.script)).split('/');
  const { script } = parseScriptLink(version, code);
  expect(script.steps).toHaveLength(3);
  expect((await playTimeline(script)).frames.map(timelineFrameDigest)).toEqual(
    timeline.frames.map(timelineFrameDigest),
  );
});

test('it writes nothing while time stands still, and waits for the answer of a cluster that is down', async () => {
  const timeline = await startCluster();
  const before = writes(timeline);
  applyActions(timeline, { type: 'freeze' }, { type: 'deliverAll' });
  timeline.advance(timeline.now + 20_000);
  expect(writes(timeline)).toBe(before);
  applyActions(timeline, ...crashes, { type: 'unfreeze' });
  timeline.advance(timeline.now + 60_000);
  expect(writes(timeline)).toBe(before + 1);
});

test('it rests after a person’s write and after a lie with two words, until a fault', async () => {
  const timeline = await startCluster();
  const writesWithin = (ticks: number): number => {
    const before = writes(timeline);
    timeline.advance(timeline.now + ticks);
    return writes(timeline) - before;
  };
  applyActions(timeline, putAction(0, 'mine'));
  expect([writesWithin(13_000), writesWithin(1_000)]).toEqual([0, 1]);
  timeline.advance(timeline.now + 2_000);
  applyActions(timeline, putAction(0, 'mine'));
  expect(writesWithin(8_000)).toBe(0);
  applyActions(timeline, { type: 'crash', machine: 4, write: 'lost' });
  expect(writesWithin(500)).toBe(1);

  const behaviour = { what: raftLie.equivocate, to: [1], with: [], when: null };
  applyActions(timeline, {
    type: 'turn',
    machine: 0,
    behaviour: { ...behaviour, words: defaultLieWords },
  });
  const lastWord = () => timeline.last.writer?.last?.text;
  const before = lastWord();
  timeline.advance(timeline.now + 23_000);
  expect(lastWord()).toBe(before);
  timeline.advance(timeline.now + 1_000);
  expect(lastWord()).not.toBe(before);
});

test('a person’s write at any replica comes after the automatic write that is in flight', async () => {
  const timeline = await startCluster();
  const { history } = timeline.simulation.clients;
  for (const client of [0, 1, 2, 3, 4]) {
    const before = writes(timeline);
    timeline.advance(Infinity, () => writes(timeline) > before);
    applyActions(timeline, putAction(client, 'mine'));
    timeline.advance(timeline.now + 8_000);
    const [automatic, own] = history.slice(before).map(({ index }) => present(index));
    expect(own).toBeGreaterThan(present(automatic));
  }
});

test('the list of commands has only those of the person', async () => {
  const timeline = await startCluster();
  expect(applyActions(timeline, putAction(0, 'mine')).commands).toMatchObject([
    { text: 'put x = mine' },
  ]);
});

test('a page that is left open stops after ten minutes, until somebody presses play', async () => {
  const timeline = await startCluster();
  // A cluster that is down makes few frames.
  applyActions(timeline, ...crashes);
  const deskPlayback = { restsAt: Infinity, reset: () => undefined };
  const cluster = { timeline, stops: [], progress: 0, deskPlayback };
  const time = createSimulatedTimeControl(cluster, () => undefined);
  const goesOnAfter = (ticks: number): boolean => {
    timeline.advance(timeline.now + ticks);
    return time.goOn(timeline.now);
  };
  expect([goesOnAfter(599_000), goesOnAfter(1_000)]).toEqual([true, false]);
  time.resume();
  expect(goesOnAfter(1_000)).toBe(true);
});

if (isFullSize) {
  test('no command stands twice in the logs on the screen: that would look like a retry', async () => {
    const timeline = await startCluster();
    const viewContext = { genesis: timeline.genesis, name: timeline.observer.name, self: null };
    timeline.advance(Infinity, () => decided(timeline) > 40);
    expect(findDuplicateCommand(machineViewsOf(timeline.last, viewContext))).toBeNull();
  });
}
