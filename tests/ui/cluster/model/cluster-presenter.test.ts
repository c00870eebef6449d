/** What makes a screen redraw, and the dots it draws. */
import { beforeEach, describe, expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import type { WireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import { testMemberId } from './fixtures.ts';
import { traceBatchOf } from './trace-fixtures.ts';
import type { SeatUpdate } from '#runtime/cluster/cluster-events.ts';
import { presenterFixture } from './presenter-fixture.ts';

const ana = testMemberId(0);
const ben = testMemberId(1);
const eva = testMemberId(2);
const appendEntries = (heavy: boolean): MessageSummary => {
  return { name: 'AppendEntries', term: 1, shape: 'request', heavy };
};

const step = (...effects: WireTraceEvent<unknown>['effects']): WireTraceEvent<unknown> => ({
  number: 1,
  at: 0,
  lamport: 1,
  elided: 0,
  effects,
  cause: { type: 'timeout', timer: 'heartbeat', silentTicks: 0 },
});
const sends = (heavy: boolean) => {
  return step({ type: 'send', to: [ben, eva], message: appendEntries(heavy) });
};
const steps = (...events: readonly WireTraceEvent<unknown>[]): SeatUpdate => {
  return { type: 'steps', from: ana, batch: traceBatchOf({ events }) };
};
const reports = (condition: 'running' | 'crashed'): SeatUpdate => {
  const report = { type: 'machine', cluster: '', condition, incarnation: 1 } as const;
  return { type: 'machine', from: ana, report: { ...report, ...noReplicaSettings, lag: null } };
};

let now = 0;
let presenter;
beforeEach(() => {
  const setting = { protocol: 'raft', timing: profiles.wifi, voters: [ana, ben, eva] } as const;
  now = 0;
  ({ presenter } = presenterFixture(setting, null, () => now));
});

/** Shows `update`, and returns whether it needed a redraw. */
function show(update: SeatUpdate): boolean {
  const isNews = presenter.add(update);
  presenter.advance();
  return isNews;
}
const flights = () => presenter.picture(null, []).flights;

describe('updates that only confirm the picture', () => {
  test('are heartbeats and the usual reports', () => {
    show(steps());
    expect([steps(sends(false)), reports('running')].map(show)).toEqual([false, false]);
  });

  test('are not the first trace of a replica, entries, notes and a crash', () => {
    const note = step({ type: 'note', note: { note: 'electionStarted', term: 1 } });
    const updates = [steps(), steps(sends(false), sends(true)), steps(note), reports('crashed')];
    expect(updates.map(show)).toEqual([true, true, true, true]);
  });
});

describe('without real flight times', () => {
  test('equal messages that start together are one dot', () => {
    show(steps(sends(true), sends(true)));
    expect(flights().map(({ to }) => to)).toEqual([ben, eva]);
  });

  test('heartbeats are shown for one second in eight', () => {
    const dots = [500, 1_500, 4_500, 7_500, 8_500].map((at) => {
      now = at;
      show(steps(sends(false)));
      return flights().length;
    });
    expect(dots).toEqual([2, 0, 0, 0, 2]);
  });
});
