/** *Try alone* opens with a client that keeps writing. It is part of the run. */
import { describe, expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { scriptIn, scriptLink } from '#runtime/simulator/scripts/script-link.ts';
import { writerAction } from '#ui/screens/alone/actions.ts';
import { frameDigest } from '#ui/screens/alone/frame.ts';
import { machinesOf } from '#ui/screens/alone/picture.ts';
import { atWork } from '#ui/screens/alone/scenarios.ts';
import { simulatedTime } from '#ui/screens/alone/simulated-time.ts';
import type { Timeline } from '#ui/screens/alone/timeline.ts';
import { twiceIn } from '#ui/cluster/stage/log/logs.ts';
import { act, played, put } from './played.ts';
import { sampled } from '../../../protocols/fixtures/harnesses.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/size.ts';

const crashes = [0, 1, 2, 3, 4].map(
  (machine) => ({ type: 'crash', machine, write: 'lost' }) as const,
);
const opened = () => played(atWork('raft').scenario.script);
const decided = ({ last, simulation }: Timeline): number =>
  Math.max(
    simulation.watch.taken,
    ...last.replicas.map(({ summary }) => summary?.commitIndex ?? 0),
  );
const writes = ({ simulation }: Timeline): number => simulation.clients.history.length;

describe.each(sampled(protocolNames))('%s', (protocol) => {
  test('opens with a decision, and makes more without a person, a few seconds apart', async () => {
    const timeline = await played(atWork(protocol).scenario.script);
    const atFirst = decided(timeline);
    expect(atFirst).toBeGreaterThan(0);
    timeline.advance(timeline.now + 10_000);
    expect(decided(timeline)).toBeGreaterThan(atFirst);
    // The client pauses for 2.5 s after each answer, which takes a round trip if it needs a quorum.
    const apartTicks = protocolNamed(protocol).isUnordered ? 2_000 : 3_000;
    expect(writes(timeline)).toBeLessThan(timeline.now / apartTicks);
    expect(timeline.story.violation).toBeNull();
  });
});

test('the client stops and starts, and a link with these three steps gives the same run', async () => {
  const timeline = await opened();
  const { client } = present(timeline.last.writer);
  expect(act(timeline, writerAction(client, 'off')).writer).toMatchObject({ isOn: false });
  const before = writes(timeline);
  timeline.advance(timeline.now + 8_000);
  expect(writes(timeline)).toBe(before);
  act(timeline, writerAction(client, 'on'));
  timeline.advance(timeline.now + 300);
  expect(timeline.last.writer).toMatchObject({ isOn: true, last: { state: 'waiting' } });

  const [, , version = '', code = ''] = present(scriptLink(timeline.script)).split('/');
  const { script } = scriptIn(version, code);
  expect(script.steps).toHaveLength(3);
  expect((await played(script)).frames.map(frameDigest)).toEqual(timeline.frames.map(frameDigest));
});

test('it writes nothing while time stands still, and waits for the answer of a cluster that is down', async () => {
  const timeline = await opened();
  const before = writes(timeline);
  act(timeline, { type: 'freeze' }, { type: 'deliverAll' });
  timeline.advance(timeline.now + 20_000);
  expect(writes(timeline)).toBe(before);
  act(timeline, ...crashes, { type: 'unfreeze' });
  timeline.advance(timeline.now + 60_000);
  expect(writes(timeline)).toBe(before + 1);
});

test('the list of commands has only those of the person', async () => {
  const timeline = await opened();
  expect(act(timeline, put(0, 'mine')).commands).toMatchObject([{ text: 'put x = mine' }]);
});

test('a page that is left open stops after ten minutes, until somebody presses play', async () => {
  const timeline = await opened();
  // A cluster that is down makes few frames.
  act(timeline, ...crashes);
  const time = simulatedTime({ timeline, stops: [], progress: 0 }, () => undefined);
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
    const timeline = await opened();
    const cast = { genesis: timeline.genesis, name: timeline.story.name, self: null };
    timeline.advance(Infinity, () => decided(timeline) > 40);
    expect(twiceIn(machinesOf(timeline.last, cast))).toBeNull();
  });
}
