/** A saved run as a stage shows it: all incarnations together, causes before effects. */
import { beforeAll, describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { faultlessDevice } from '#runtime/controls/actions.ts';
import { ReplicaRecorder } from '#runtime/tab/replica/recorder.ts';
import { inCausalOrder, type StepPosition } from '#runtime/replay/causal-order.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import { replaySavedRun, type ReplayedRun } from '#runtime/replay/replay.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import type { RecordedIncarnation } from '../../protocols/fixtures/recordings.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { savedRunFileOf, recordLikeTabs } from './saved-run-fixtures.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

async function shown(
  ...given: Parameters<typeof savedRunFileOf>
): Promise<{ readonly replayed: ReplayedRun; readonly run: StageHistory }> {
  const file = await savedRunFileOf(...given);
  const replayed = await replaySavedRun(file, () => undefined);
  if (!replayed.ok) throw new Error(replayed.error);
  return { replayed, run: await playSavedRun(file, replayed, () => undefined) };
}

const receiptsMin = bySuiteSize({ quick: 100, full: 500 });

describe.each(
  bySuiteSize<readonly ProtocolName[]>({ quick: ['raft'], full: protocolRows(protocolNames) }),
)('a saved run of %s', (name) => {
  let saved: Awaited<ReturnType<typeof shown>>;
  beforeAll(async () => {
    const receiptsIn = (incarnations: readonly RecordedIncarnation[]) =>
      incarnations.reduce((sum, { text }) => sum + text.split('"type":"receive"').length, 0);
    let incarnations = recordLikeTabs(name);
    // In some runs, most events are requests of clients.
    if (receiptsIn(incarnations) < 1.4 * receiptsMin)
      incarnations = recordLikeTabs(name, { eventsMax: 5_000 });
    saved = await shown(name, incarnations);
  });

  test('ends with the state that each replica had, and has a picture for each event', () => {
    const { replayed, run } = saved;
    const last = run.moments.at(-1)?.picture;
    for (const { id, summary } of nonEmpty(last?.seats)) {
      const incarnation = replayed.incarnations.findLast(({ head }) => head.member === id);
      expect(summary).toEqual(incarnation?.summary);
    }
    expect(last?.seats.length).toBeGreaterThanOrEqual(3);
    const times = run.moments.map(({ at }) => at);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(run.events.length).toBeGreaterThan(10);
    for (const { moment } of nonEmpty(run.events)) expect(times).toContain(moment);
    expect(run.moments.at(-1).picture.steps.chart.points.length).toBeGreaterThan(receiptsMin / 5);
  });

  test('has no message that arrives before it left', () => {
    const { replayed } = saved;
    const { incarnations } = replayed;
    const taken = incarnations.map(() => 0);
    let receipts = 0;
    for (const { incarnation } of nonEmpty(inCausalOrder(incarnations))) {
      const received = incarnations[incarnation]?.marks[taken[incarnation] ?? 0]?.received;
      expect(received).toBeDefined();
      taken[incarnation] = (taken[incarnation] ?? 0) + 1;
      if (!received) continue;
      const steps = incarnations.map(({ member }, i) =>
        member === received.from ? (taken[i] ?? 0) : 0,
      );
      expect(Math.max(...steps)).toBeGreaterThanOrEqual(received.steps);
      receipts++;
    }
    expect(receipts).toBeGreaterThan(receiptsMin);
  });
});

test('[CK3] a saved run replays under a slow clock, and shows it on the seat and in the events', async () => {
  const clock = { rate: 0.01, offsetMs: 0 } as const;
  const recorder = new ReplicaRecorder(browserThreadPlatform.clock);
  for (const device of [faultlessDevice, { ...faultlessDevice, clock }]) recorder.device(device);
  const line = recorder.flushLine();
  const all = recordLikeTabs('raft', { eventsMax: 200 });
  const slow = present(all[0]).createArgs[0].self;
  const incarnations = all.map((incarnation) =>
    incarnation.createArgs[0].self === slow
      ? { ...incarnation, text: line + incarnation.text }
      : incarnation,
  );
  const { replayed, run } = await shown('raft', incarnations);
  expect(replayed.incarnations.map(({ problem, difference }) => problem ?? difference)).toEqual(
    all.map(() => null),
  );
  const { seats } = present(run.moments.at(-1)).picture;
  expect(seats.filter((seat) => seat.clock.rate === clock.rate).map(({ id }) => id)).toEqual([
    slow,
  ]);
  expect(run.events.filter(({ text }) => text.endsWith('clock runs at 1/100× speed'))).toHaveLength(
    1,
  );
});

describe('the order of steps', () => {
  const [ana, ben, cleo] = ['a', 'b', 'c'] as ReplicaId[] as [ReplicaId, ReplicaId, ReplicaId];
  const hour = 3_600_000;

  test('does not depend on how wrong the clocks are', () => {
    // Each answers the other after 10 ms; Ben's clock is an hour ahead.
    const marks = (own: number): StepPosition[] =>
      Array.from({ length: 50 }, (_, i) => ({
        at: 20 * i + 10 * own + own * hour,
        received: i + own === 0 ? null : { from: own ? ana : ben, steps: own ? i + 1 : i },
      }));
    const turns = [
      ...inCausalOrder([
        { member: ana, epoch: 1, isLater: false, marks: marks(0) },
        { member: ben, epoch: 1, isLater: false, marks: marks(1) },
      ]),
    ];
    expect(turns.map(({ incarnation }) => incarnation)).toEqual(
      Array.from({ length: 100 }, (_, i) => i % 2),
    );
    expect(turns.at(-1)?.at).toBeCloseTo(990);
  });

  test('does not take a lost step for one after the restart', () => {
    const half = (from: ReplicaId, steps: number, at: number): StepPosition => ({
      at,
      received: { from, steps },
    });
    // Ana's last steps before her crash are lost. Ben got their messages at once; she came back half a minute later.
    const before = Array.from({ length: 10 }, (_, i) => half(ben, i + 1, 10 * i + 5));
    const after = Array.from({ length: 60 }, (_, i) => half(ben, 50 + i, 30_000 + 10 * i));
    const bens = Array.from({ length: 50 }, (_, i) => half(ana, i + 1, 10 * i + 6));
    const incarnations = [
      { member: ana, epoch: 1, isLater: false, marks: before },
      { member: ben, epoch: 1, isLater: false, marks: bens },
      { member: ana, epoch: 1, isLater: true, marks: after },
    ];
    const last = [...inCausalOrder(incarnations)].findLast(({ incarnation }) => incarnation === 1);
    expect(Math.abs((last?.at ?? 0) - 496)).toBeLessThan(20);
  });

  test('hardly waits for steps that were not recorded', () => {
    const turns = [
      ...inCausalOrder([
        { member: ana, epoch: 1, isLater: false, marks: [{ at: 0, received: null }] },
        {
          member: ben,
          epoch: 1,
          isLater: false,
          marks: [
            { at: 1, received: { from: ana, steps: 7 } },
            { at: 2, received: null },
          ],
        },
        { member: cleo, epoch: 1, isLater: false, marks: [{ at: 500, received: null }] },
      ]),
    ];
    expect(turns.map(({ incarnation }) => incarnation)).toEqual([0, 1, 1, 2]);
  });
});
