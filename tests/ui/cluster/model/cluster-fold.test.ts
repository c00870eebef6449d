/** What makes a screen redraw, and the dots it draws. */
import { beforeEach, describe, expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { MessageSummary } from '#protocols/shared/contract/summary.ts';
import { noSettings } from '#runtime/controls/actions.ts';
import type { ShownEvent } from '#runtime/host/trace-wire.ts';
import type { SeatNews } from '#ui/cluster/model/story/causal-order.ts';
import { ClusterFold } from '#ui/cluster/model/cluster-fold.ts';
import { RequestLines } from '#ui/cluster/model/story/asked.ts';
import { EventBook } from '#ui/cluster/model/story/event-book.ts';
import { EventWriter } from '#ui/cluster/model/story/event-writer.ts';
import { idOf } from './fixtures.ts';
import { batchOf, cutOf } from './cuts.ts';

const ana = idOf(0);
const ben = idOf(1);
const eva = idOf(2);
const name = (): string => '?';
const appendEntries = (heavy: boolean): MessageSummary => {
  return { name: 'AppendEntries', term: 1, shape: 'request', heavy };
};

const step = (...effects: ShownEvent<unknown>['effects']): ShownEvent<unknown> => ({
  number: 1,
  at: 0,
  lamport: 1,
  clock: [],
  elided: 0,
  effects,
  cause: { type: 'timeout', timer: 'heartbeat', silentTicks: 0 },
});
const sends = (heavy: boolean) => {
  return step({ type: 'send', to: [ben, eva], message: appendEntries(heavy) });
};
const steps = (...events: readonly ShownEvent<unknown>[]): SeatNews => {
  return { type: 'steps', from: ana, batch: batchOf({ events }) };
};
const reports = (condition: 'running' | 'crashed'): SeatNews => {
  const report = { type: 'machine', cluster: '', condition, incarnation: 1 } as const;
  return { type: 'machine', from: ana, report: { ...report, ...noSettings, pace: null } };
};

let fold: ClusterFold;
beforeEach(() => {
  const asked = new RequestLines(() => false, name);
  const setting = { protocol: 'raft', timing: profiles.wifi, voters: [ana, ben, eva] } as const;
  fold = new ClusterFold(setting, { eventWriter: new EventWriter(new EventBook(), name), asked });
});

describe('updates that only confirm the picture', () => {
  test('are heartbeats and the usual reports', () => {
    fold.addCut(cutOf(ana, batchOf()), 0);
    expect(fold.isRepeated(steps(sends(false)))).toBe(true);
    expect(fold.isRepeated(reports('running'))).toBe(true);
  });

  test('are not the first trace of a replica, entries, notes and a crash', () => {
    expect(fold.isRepeated(steps())).toBe(false);
    fold.addCut(cutOf(ana, batchOf()), 0);
    expect(fold.isRepeated(steps(sends(false), sends(true)))).toBe(false);
    expect(fold.isRepeated(steps(step({ type: 'note', note: {} })))).toBe(false);
    expect(fold.isRepeated(reports('crashed'))).toBe(false);
  });
});

describe('without real flight times', () => {
  test('equal messages that start together are one dot', () => {
    fold.addCut(cutOf(ana, batchOf({ events: [sends(true), sends(true)] })), 0);
    expect(fold.flights.at(0).map(({ to }) => to)).toEqual([ben, eva]);
  });

  test('heartbeats are shown for one second in eight', () => {
    const dots = [500, 1_500, 4_500, 7_500, 8_500].map((now) => {
      fold.addCut(cutOf(ana, batchOf({ events: [sends(false)] })), now);
      return fold.flights.at(now).length;
    });
    expect(dots).toEqual([2, 0, 0, 0, 2]);
  });
});
