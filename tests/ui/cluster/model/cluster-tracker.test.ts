/** What makes a screen redraw, and the dots it draws. */
import { beforeEach, describe, expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import type { WireTraceEvent } from '#runtime/host/trace-wire.ts';
import type { SeatUpdate } from '#runtime/cluster/causal-order.ts';
import { ClusterTracker } from '#ui/cluster/model/cluster-tracker.ts';
import { LeaderRequestStatus } from '#ui/cluster/model/events/leader-request-status.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { EventLogger } from '#ui/cluster/model/events/event-logger.ts';
import { testMemberId } from './fixtures.ts';
import { traceBatchOf, singleBatchCut } from './trace-fixtures.ts';

const ana = testMemberId(0);
const ben = testMemberId(1);
const eva = testMemberId(2);
const name = (): string => '?';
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

let tracker: ClusterTracker;
beforeEach(() => {
  const requestStatus = new LeaderRequestStatus(() => false, name);
  const setting = { protocol: 'raft', timing: profiles.wifi, voters: [ana, ben, eva] } as const;
  tracker = new ClusterTracker(setting, {
    eventLogger: new EventLogger(new EventLog(), name),
    requestStatus,
  });
});

describe('updates that only confirm the picture', () => {
  test('are heartbeats and the usual reports', () => {
    tracker.addCut(singleBatchCut(ana, traceBatchOf()), 0);
    expect(tracker.isRepeated(steps(sends(false)))).toBe(true);
    expect(tracker.isRepeated(reports('running'))).toBe(true);
  });

  test('are not the first trace of a replica, entries, notes and a crash', () => {
    expect(tracker.isRepeated(steps())).toBe(false);
    tracker.addCut(singleBatchCut(ana, traceBatchOf()), 0);
    expect(tracker.isRepeated(steps(sends(false), sends(true)))).toBe(false);
    expect(tracker.isRepeated(steps(step({ type: 'note', note: {} })))).toBe(false);
    expect(tracker.isRepeated(reports('crashed'))).toBe(false);
  });
});

describe('without real flight times', () => {
  test('equal messages that start together are one dot', () => {
    tracker.addCut(singleBatchCut(ana, traceBatchOf({ events: [sends(true), sends(true)] })), 0);
    expect(tracker.flights.at(0).map(({ to }) => to)).toEqual([ben, eva]);
  });

  test('heartbeats are shown for one second in eight', () => {
    const dots = [500, 1_500, 4_500, 7_500, 8_500].map((now) => {
      tracker.addCut(singleBatchCut(ana, traceBatchOf({ events: [sends(false)] })), now);
      return tracker.flights.at(now).length;
    });
    expect(dots).toEqual([2, 0, 0, 0, 2]);
  });
});
