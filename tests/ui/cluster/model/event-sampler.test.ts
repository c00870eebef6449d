/** The event list shows what several replicas do only once, and under load only a few decisions. */
import { expect, test } from 'vitest';
import type { HotStuffNote } from '#protocols/hotstuff/events.ts';
import type { PbftNote } from '#protocols/pbft/events.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { EventLogger } from '#ui/cluster/model/events/event-logger.ts';
import { testMemberId } from './fixtures.ts';
import { traceBatchOf, singleBatchCut } from './trace-fixtures.ts';
import { putSummary } from '../../../protocols/fixtures/ids.ts';

const name = (id: string) => ['Ana', 'Ben', 'Cleo', 'Dan'][parseInt(id, 16)] ?? '?';

/** Returns the new lines of the list after a replica noted something at a time in ms. */
function listOf<N>(protocol: ProtocolName) {
  const eventLog = new EventLog();
  const eventLogger = new EventLogger(eventLog, name);
  return (from: number, note: N, at = 0): string[] => {
    const linesAfter = eventLog.lines.length;
    const cause = { type: 'timeout', timer: '', silentTicks: 2_100 } as const;
    const effects = [{ type: 'note', note }] as const;
    const events = [{ number: 1, at, lamport: 9, cause, effects, elided: 0 }];
    eventLogger.addCut(singleBatchCut(testMemberId(from), traceBatchOf({ events })), protocol);
    return eventLog.lines.slice(linesAfter).map(({ text }) => text);
  };
}

test('PBFT: the primary reports the proposal, and the first replica with a quorum reports the quorum', () => {
  const linesAfter = listOf<PbftNote>('pbft');
  const proposed = {
    note: 'proposed',
    view: 0,
    n: 5,
    content: 'commands',
    batch: putSummary('x', '1'),
  } as const;
  expect(linesAfter(0, proposed)).toEqual(['Ana proposes “put x = 1” for slot 5']);
  const prepared = { note: 'prepared', view: 0, n: 5, agreeing: 3 } as const;
  expect(linesAfter(2, prepared)).toEqual([
    '3 replicas agree on slot 5: it is prepared, and they send COMMIT',
  ]);
  expect(linesAfter(1, prepared)).toEqual([]);
  expect(linesAfter(2, { ...proposed, view: 2, content: 'none' })).toEqual([
    'In view 2, Cleo leaves slot 5 empty',
  ]);
  expect(linesAfter(3, { ...proposed, view: 3, content: 'missing' })).toEqual([
    'In view 3, Dan proposes slot 5 again, as it may be committed, but still lacks its commands',
  ]);
});

test('[C4] [C20] [C21] HotStuff: a block, its quorum, and a view that is given up', () => {
  const linesAfter = listOf<HotStuffNote>('hotstuff');
  expect(linesAfter(0, { note: 'proposed', view: 5, commands: 2 })).toEqual([
    'In view 5, Ana proposes a block with 2 commands',
  ]);
  const certified = { note: 'certified', phase: 'generic', view: 5, block: '' } as const;
  expect(linesAfter(1, certified)).toEqual([
    'Ben counts the votes: a quorum voted for the block of view 5',
  ]);
  expect(linesAfter(2, certified)).toEqual([]);
  const timedOut = { note: 'timedOut', view: 6, leader: testMemberId(2), reason: 'late' } as const;
  expect(linesAfter(1, timedOut)).toEqual([
    'Ben gives up view 6, which Cleo leads: nothing was certified for 2.1 s',
  ]);
  expect(linesAfter(0, { ...timedOut, reason: 'others' })).toEqual([]);
  const next = { note: 'viewEntered', view: 7, leader: testMemberId(3), by: 'timeouts' } as const;
  expect(linesAfter(0, next)).toEqual([
    'View 7 begins with Dan as its leader: a quorum gave up the previous view',
  ]);
  expect(linesAfter(1, next)).toEqual([]);
});

test('under load only some decisions are logged, and more once it is quiet; failures always are', () => {
  const linesAfter = listOf<HotStuffNote>('hotstuff');
  const proposals = (views: readonly number[], at: number) =>
    views.flatMap((view) => linesAfter(0, { note: 'proposed', view, commands: 1 }, at)).length;
  expect(proposals([1, 2, 3, 4, 5, 6], 0)).toBe(4);
  expect(proposals([7, 8], 1_000)).toBe(0);
  const of = (view: number) => ({ note: 'certified', phase: 'generic', view, block: '' }) as const;
  expect([...linesAfter(1, of(4), 1_050), ...linesAfter(1, of(6), 1_050)]).toHaveLength(1);
  expect(
    linesAfter(0, { note: 'timedOut', view: 8, leader: null, reason: 'late' }, 1_100),
  ).toHaveLength(1);
  expect(proposals([9], 4_000)).toBe(1);
});
