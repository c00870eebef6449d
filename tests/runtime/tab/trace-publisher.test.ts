/** Screens get all steps of a quiet replica, and a sample of the routine steps of a busy one. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { raft } from '#protocols/raft/protocol.ts';
import type { RaftNote } from '#protocols/raft/events.ts';
import type { RaftMessage } from '#protocols/raft/messages.ts';
import { unpackMessages } from '#runtime/host/wire/packing.ts';
import { traceBatchSchema } from '#runtime/host/trace/trace-wire.ts';
import type { TracedEffect, TraceEvent } from '#runtime/host/trace/trace.ts';
import {
  busyCommands,
  busyMs,
  TracePublisher,
  routineTraceEventsMax,
} from '#runtime/tab/replica/trace-publisher.ts';

const self = 'a'.repeat(32) as ReplicaId;
const other = 'b'.repeat(32) as ReplicaId;
const core = raft.create({ self, voters: [self], timing: profiles.fast, service: new Service() });
const summary = raft.summarize(core.state);
const heard = new Map([[other, [1, 7] as const]]);
const moment = { at: 2_000, lamport: 4_096, heard };

type Effects = readonly TracedEffect<RaftMessage, RaftNote>[];
const step = (number: number, effects: Effects = []): TraceEvent<RaftMessage, RaftNote> => ({
  replica: self,
  incarnation: 1,
  number,
  at: 1_000 + number,
  lamport: number,
  clock: [number],
  cause: { type: 'timeout', timer: 'election', silentTicks: 300 },
  effects,
});
const noted = (number: number): TraceEvent<RaftMessage, RaftNote> =>
  step(number, [{ type: 'note', note: { note: 'electionStarted', term: number } }]);
const applying = (number: number, characters: number): TraceEvent<RaftMessage, RaftNote> =>
  step(number, [
    {
      type: 'apply',
      index: number,
      command: { op: 'put', key: 'x', value: 'v'.repeat(characters) },
      result: { ok: true, value: null },
    },
  ]);

function publisher(protocol: typeof raft = raft, replicas = 5) {
  const voters = Array<ReplicaId>(replicas).fill(self);
  const made = new TracePublisher(
    protocol,
    { cluster: '0'.repeat(16), voters, timing: profiles.wifi },
    1,
  );
  const numbers = (): number[] => {
    const bytes = made.nextBatch(summary, moment);
    expect(bytes.byteLength).toBeLessThan(16_384);
    const unpacked = unpackMessages(bytes, 16_384);
    const { events } = JSON.parse(unpacked.ok ? new TextDecoder().decode(unpacked.plain) : '') as {
      events: TraceEvent<never, never>[];
    };
    return events.map(({ number }) => number);
  };
  return { made, numbers };
}

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

describe('the trace of a replica', () => {
  test('holds the store back for a write that screens have not seen, but not for a heartbeat', () => {
    const { made, numbers } = publisher();
    made.add(applying(1, 1), 0);
    expect(made.isUpToDate).toBe(false);
    numbers();
    made.add(step(2), 0);
    expect(made.isUpToDate).toBe(true);
  });

  test('has every step if there are few', () => {
    const { made, numbers } = publisher();
    for (const number of range(1, routineTraceEventsMax))
      made.add(applying(number, 1), number * 100);
    expect(made.dueAfterMs(1_600)).toBe(0);
    expect(numbers()).toEqual(range(1, routineTraceEventsMax));
    expect(made.dueAfterMs(1_600)).toBe(1_000);
    made.add(applying(99, 1), 1_700);
    expect(made.dueAfterMs(1_700)).toBeLessThan(250);
  });

  test('waits for the regular report if there are only heartbeats', () => {
    const { made, numbers } = publisher();
    numbers();
    made.add(step(1), 0);
    expect(made.dueAfterMs(0)).toBe(1_000);
  });

  test('reports heartbeats less often if no screen shows all steps, until they are missing', () => {
    const { made } = publisher();
    made.isShownInFull = false;
    made.add(step(1, [{ type: 'setTimer', timer: 'election', ticks: 2_000 }]), 0);
    expect(made.dueAfterMs(profiles.wifi.heartbeatTicks)).toBe(2_800);
    expect(made.dueAfterMs(2 * profiles.wifi.heartbeatTicks)).toBe(1_000);
    made.add(step(2, [{ type: 'cancelTimer', timer: 'election' }]), 600);
    expect(made.dueAfterMs(5_000)).toBe(2_800);
  });

  test('collects the writes of a busy replica for longer, but not a new note or the last write', () => {
    const { made, numbers } = publisher();
    for (const number of range(1, busyCommands.burst)) made.add(applying(number, 1), 0);
    expect(made.dueAfterMs(0)).toBe(0);
    for (const number of range(11, 500)) made.add(applying(number, 1), 0);
    expect(made.dueAfterMs(0)).toBe(busyMs);
    expect(made.dueAfterMs(busyMs)).toBe(0);
    made.add(noted(501), 0);
    expect(made.dueAfterMs(0)).toBe(0);
    expect(numbers()).toContain(501);
    made.add(noted(502), 0);
    expect(made.dueAfterMs(0), 'a note of the same kind waits').toBe(busyMs);
    expect(numbers()).toEqual([502]);
  });

  test('has only the newest routine steps if there are many', () => {
    const { made, numbers } = publisher();
    for (const number of range(1, 500)) made.add(step(number), 0);
    expect(numbers()).toEqual(range(501 - routineTraceEventsMax, 500));
  });

  test('keeps the step that began a write, however many answers follow it', () => {
    const { made, numbers } = publisher();
    made.add(applying(1, 1), 0);
    for (const number of range(2, 40)) made.add(step(number), 0);
    expect(numbers()).toEqual([1, ...range(42 - routineTraceEventsMax, 40)]);
  });

  test('gives screens time to read a large batch, but never delays notes', () => {
    const { made, numbers } = publisher();
    for (const number of range(1, routineTraceEventsMax)) made.add(applying(number, 600), 0);
    expect(numbers()).toHaveLength(routineTraceEventsMax);
    made.add(applying(100, 1), 5_000);
    expect(made.dueAfterMs(5_000)).toBeGreaterThan(250);
    made.add(noted(101), 5_000);
    expect(made.dueAfterMs(5_000)).toBe(0);
  });

  test('comes only with the regular report in large rooms, and with a limited rate of notes', () => {
    const { made } = publisher(raft, 31);
    made.add(step(1), 0);
    expect(made.dueAfterMs(0)).toBe(2_000);
    made.add(noted(2), 0);
    expect(made.dueAfterMs(0)).toBe(31_000 / 16);
    const { made: fewer } = publisher(raft, 16);
    fewer.add(noted(1), 0);
    expect(fewer.dueAfterMs(0)).toBe(1_000);
  });

  test('omits no step with a note, and keeps the order', () => {
    const { made, numbers } = publisher();
    for (const number of range(1, 300))
      made.add(number % 100 === 0 ? noted(number) : step(number), 0);
    const shown = numbers();
    expect(shown).toEqual([...shown].sort((a, b) => a - b));
    expect(shown).toEqual(expect.arrayContaining([100, 200, 300]));
    expect(shown).toHaveLength(routineTraceEventsMax + 3);
  });

  test('shows a sample of what its protocol notes with every decision', () => {
    const isRoutine = ({ note }: RaftNote): boolean => note === 'electionStarted';
    const { made, numbers } = publisher({ ...raft, events: { ...raft.events, isRoutine } });
    for (const number of range(1, 500)) made.add(noted(number), 0);
    expect(numbers()).toEqual(range(501 - routineTraceEventsMax, 500));
  });

  test('gives its own page also the notes that the sample leaves out, once', () => {
    const { made } = publisher({ ...raft, events: { ...raft.events, isRoutine: () => true } });
    const terms = range(1, 3 * routineTraceEventsMax);
    for (const term of terms) made.add(noted(term), 0);
    expect(made.takeNotes()).toEqual(terms.map((term) => ({ note: 'electionStarted', term })));
    expect(made.takeNotes()).toEqual([]);
  });

  test('[G6] shows malformed messages, but does not count them', () => {
    const { made } = publisher();
    const all = [NaN, 2 ** 53, -1, 'x', { a: 1 }].map((bad) => {
      return { type: 'AppendEntriesResponse', term: bad, success: bad } as unknown as RaftMessage;
    });
    const broken = { type: 'NEWS', statement: NaN } as unknown as RaftMessage;
    made.add(
      step(
        1,
        [...all, broken].map((message) => ({ type: 'send', to: [other], message })),
      ),
      0,
    );
    const bytes = made.nextBatch(summary, moment);
    const unpacked = unpackMessages(bytes, 16_384);
    const text = unpacked.ok ? new TextDecoder().decode(unpacked.plain) : '';
    const schema = traceBatchSchema(raft);
    expect(v.is(schema, JSON.parse(text))).toBe(true);
    expect(text).toContain('malformed');
  });

  test('fits one frame however large its steps are, the newest first', () => {
    const { made, numbers } = publisher();
    for (const number of range(1, routineTraceEventsMax)) made.add(applying(number, 4_000), 0);
    expect(numbers()).toEqual([14, 15, 16]);
  });

  test('skips a step that is too large for a frame', () => {
    const { made, numbers } = publisher();
    const huge = Array.from({ length: 8 }, (_, i) => applying(i, 3_000).effects[0]);
    made.add(step(1, [...noted(1).effects, ...(huge as Effects)]), 0);
    made.add(noted(2), 0);
    expect(numbers()).toEqual([]);
    expect(numbers()).toEqual([2]);
  });
});
