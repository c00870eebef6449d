import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import {
  queuedTraceBatchesMax,
  TraceQueue,
  traceWaitMsMax,
} from '#runtime/room/relays/trace-queue.ts';
import { ManualClock } from '../mesh/manual-clock.ts';

const [ana, ben, cleo] = ['a', 'b', 'c'].map((digit) => digit.repeat(32)) as [
  MemberId,
  MemberId,
  MemberId,
];
const batch = (n: number): FrameSection => ({ kind: 'trace', bytes: new Uint8Array([n]) });

describe('traces for the screens of others', () => {
  let clock: ManualClock;
  let queue: TraceQueue;
  let busy: Set<MemberId>;
  let sent: [MemberId, number[]][];

  beforeEach(() => {
    clock = new ManualClock();
    busy = new Set();
    sent = [];
    const send = (to: MemberId, sections: readonly FrameSection[]): 'queued' => {
      sent.push([to, sections.map(({ bytes }) => bytes[0] ?? -1)]);
      return 'queued';
    };
    queue = new TraceQueue({ idle: (peer) => !busy.has(peer), send }, clock);
  });

  test('leave at once over an idle link', () => {
    queue.add([ana, ben], batch(1), cleo);
    expect(sent).toEqual([
      [ana, [1]],
      [ben, [1]],
    ]);
    expect(clock.pending).toBe(0);
  });

  test('wait for a busy link and then leave in their order', () => {
    busy.add(ana);
    queue.add([ana], batch(1), cleo);
    queue.add([ana], batch(2), cleo);
    expect(sent).toEqual([]);
    busy.clear();
    clock.advance(100);
    expect(sent).toEqual([[ana, [1, 2]]]);
    expect(clock.pending).toBe(0);
  });

  test('a link that stays busy gets only the newest', () => {
    busy.add(ana);
    for (let n = 1; n <= queuedTraceBatchesMax + 1; n++) queue.add([ana], batch(n), cleo);
    busy.clear();
    clock.advance(100);
    expect(sent).toEqual([[ana, [queuedTraceBatchesMax + 1]]]);
  });

  test('an author with many traces takes no room from others', () => {
    busy.add(ana);
    queue.add([ana], batch(100), ben);
    for (let n = 1; n <= queuedTraceBatchesMax + 1; n++) queue.add([ana], batch(n), cleo);
    busy.clear();
    clock.advance(100);
    expect(sent).toEqual([[ana, [100, queuedTraceBatchesMax + 1]]]);
  });

  test('a link that is never idle still gets the newest of each, and nothing is left waiting', () => {
    busy.add(ana);
    for (const n of [1, 2]) queue.add([ana], batch(n), cleo);
    queue.add([ana], batch(100), ben);
    expect(sent).toEqual([]);
    clock.advance(traceWaitMsMax + 100);
    expect(sent).toEqual([[ana, [2, 100]]]);
    expect(clock.pending).toBe(0);
  });
});
