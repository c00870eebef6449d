/** Messages per decision, measured from what replicas send, beside theory. */
import { describe, expect, test } from 'vitest';
import { sumMessageTotals, MessageTally } from '#runtime/host/trace/message-tally.ts';
import { crashTerms } from '#protocols/shared/contract/display/terms.ts';
import {
  measuredDecisionsMin,
  MessageMeter,
  describeTheoryComparison,
  describeMeasuredCounts,
} from '#ui/cluster/measure/message-meter.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { counts, expectedMessageCounts } from '#protocols/raft/summary.ts';
import type { RaftMessage } from '#protocols/raft/messages.ts';
import { r, request } from '../../../protocols/fixtures/ids.ts';
import { RaftTestCluster } from '../../../protocols/fixtures/raft-test-cluster.ts';
import { isFullSize } from '../../../setup/suite-size.ts';

const leader = r(0);
/** The run is long enough for heartbeats, but not for elections. */
const timing = { ...profiles.fast, electionTicksMin: 2e9, electionTicksMax: 4e9 };

/** A room of `n` whose replicas count what they send, and a screen that measures. */
class Room {
  readonly meter = new MessageMeter(counts as never, 0);
  readonly world: RaftTestCluster;
  readonly #tallies = new Map<string, MessageTally<RaftMessage>>();
  readonly #n: number;
  #seq = 0;

  constructor(n: number) {
    this.#n = n;
    this.world = new RaftTestCluster({
      nodes: n,
      seed: n,
      timing,
      trace: (event) => this.#tallyOf(event.replica).add(event),
    });
    this.world.run(1);
    this.world.endTimer(leader, 'election');
    this.world.run(100);
  }

  /** `count` commands, with `pause` ticks after each. */
  send(count: number, pause: number, batch = 1): void {
    for (let i = 0; i < count; i++) {
      const requests = Array.from({ length: batch }, () => request(++this.#seq));
      this.world.deliver(leader, requests);
      this.world.run(pause);
    }
    this.world.run(200);
  }

  measure() {
    const decided = Math.max(...this.world.states().map(({ commitIndex }) => commitIndex));
    const totals = sumMessageTotals([...this.#tallies.values()].map((tally) => tally.totals));
    this.meter.addSample(this.world.now, decided, totals);
    return this.meter.view(this.#n);
  }

  #tallyOf(replica: string): MessageTally<RaftMessage> {
    const tally = this.#tallies.get(replica) ?? new MessageTally(counts);
    this.#tallies.set(replica, tally);
    return tally;
  }
}

const kindsOf = ({ kinds }: ReturnType<Room['measure']>) => kinds.map(({ count }) => count);
const apartOf = ({ apart }: ReturnType<Room['measure']>, title: string) =>
  apart.find((kind) => kind.title.startsWith(title))?.count;

describe('theory', () => {
  test.each([1, 3, 4, 5, 7, 16, 31])('n = %i: the formulas are those of messagesPer', (n) => {
    const sums = counts.formulas.map(({ perDecision }) =>
      Object.values(perDecision(n)).reduce((sum, count) => sum + count, 0),
    );
    const total = (occasion: 'lone command' | 'streamed command') =>
      Object.values(expectedMessageCounts(occasion, n)).reduce((sum, count) => sum + count, 0);
    expect(sums).toEqual([total('lone command'), total('streamed command')]);
    expect(sums).toEqual([4 * (n - 1), 2 * (n - 1)]);
  });
});

test('no measurement begins while decisions are known but not their messages', () => {
  const meter = new MessageMeter(counts as never, 0);
  const [first] = counts.kinds;
  const totals = (decided: number) => ({ [first?.id ?? '']: 2 * decided });
  meter.addSample(60_000, 5, {});
  meter.addSample(61_900, 5, {});
  meter.addSample(62_000, 5, totals(5));
  meter.addSample(73_000, 120, totals(120));
  expect(meter.view(3)).toMatchObject({ decisions: 120, all: 240 });
});

describe.each([3, 4, 5, 7])('%i replicas', (n) => {
  test('[R20] single commands: the measurement equals theory for each kind, despite heartbeats', () => {
    const room = new Room(n);
    room.send(40, 70);
    const view = room.measure();
    // The leader's no-op counts as an entry.
    expect(view.decisions).toBe(41);
    expect(kindsOf(view)).toEqual(Array(4).fill(41 * (n - 1)));
    expect(view.all).toBe(41 * 4 * (n - 1));
    expect(apartOf(view, 'heartbeats')).toBeGreaterThan(40 * (n - 1));
    expect(apartOf(view, 'sent again')).toBe(0);
    expect(apartOf(view, 'elections')).toBe(4 * (n - 1));
    expect(describeMeasuredCounts(view, crashTerms)).toContain(`${4 * (n - 1)}.0 messages`);
    expect(describeTheoryComparison(view, crashTerms)).toContain(
      `As theory predicts for an entry by itself: 4(n\u00a0−\u00a01)\u00a0=\u00a0${4 * (n - 1)}.`,
    );
  });

  test('a new measurement begins when the room was quiet, and spans at least a hundred entries', () => {
    const room = new Room(n);
    room.send(20, 30);
    room.measure();
    room.world.run(11_000);
    room.measure();
    room.send(measuredDecisionsMin, 2);
    room.world.run(11_000);
    const view = room.measure();
    expect(view.decisions).toBe(measuredDecisionsMin);
    // No later message announces the commit of the stream's last entry.
    expect(view.all).toBe(measuredDecisionsMin * 2 * (n - 1) + 2 * (n - 1));
  });

  test('entries that share a round share its cost', () => {
    const room = new Room(n);
    room.measure();
    room.send(10, 50, 64);
    const view = room.measure();
    expect(view.decisions).toBe(641);
    expect(view.all).toBe(11 * 4 * (n - 1));
    expect(describeTheoryComparison(view, crashTerms)).toContain(
      '58.3 entries on average shared a round',
    );
  });

  test('if a follower is down, exactly its answers are missing', () => {
    const room = new Room(n);
    room.world.crash(r(n - 1));
    const before = room.measure().all;
    room.send(8, 60);
    const view = room.measure();
    expect(view.all - before).toBe(8 * 2 * (n - 1 + n - 2));
    expect(describeTheoryComparison(view, crashTerms)).toContain(
      'down, cut off, or behind the others.',
    );
  });
});

// It must send more than a measurement spans, which takes seconds.
if (isFullSize) {
  test('in a room that is never quiet, a measurement spans the last seconds, with a small error', () => {
    const room = new Room(3);
    room.measure();
    for (let i = 0; i < 80; i++) {
      room.send(100, 5);
      room.measure();
    }
    const view = room.measure();
    expect(view.decisions).toBeLessThan(4_000);
    expect(view.decisions).toBeGreaterThan(1_000);
    // Each hundred is a stream, and no later message announces the commit of its last entry.
    expect(Math.abs(view.all / view.decisions - 4.04)).toBeLessThan(0.04);
  });
}

test('[R21] repeated messages and their answers are counted separately', () => {
  const room = new Room(3);
  room.send(5, 50);
  room.world.cut([leader], [r(1)]);
  room.send(5, 50);
  room.world.mend();
  room.world.run(500);
  const view = room.measure();
  expect(apartOf(view, 'sent again')).toBeGreaterThan(0);
  const [appends] = kindsOf(view);
  expect(appends).toBe(11 * 2);
});
