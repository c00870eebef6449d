import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { noLinkFault, type LinkFault } from '#runtime/controls/link-fault.ts';
import { FaultyMesh } from '#runtime/mesh/faults.ts';
import type { FrameSection, FrameSectionKind } from '#runtime/mesh/transport.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { FakeMeshTransport, upLinkStatus } from './fake-mesh-transport.ts';
import { ManualClock } from './manual-clock.ts';
import { newTestKeys, sectionOfKind } from './test-member.ts';
import { nonEmpty } from '../../setup/present.ts';

const self = newTestKeys().id;
const ana = newTestKeys().id;
const ben = newTestKeys().id;

interface Setting {
  readonly clock: ManualClock;
  readonly wire: FakeMeshTransport;
  readonly mesh: FaultyMesh;
}

function newSetting(seed = 1): Setting {
  const clock = new ManualClock();
  const wire = new FakeMeshTransport(clock, self, [ana, ben]);
  const drawn = new SeededRandom(seed, 'mesh');
  const random = (): number => drawn.next() / 2 ** 32;
  return { clock, wire, mesh: new FaultyMesh(wire, { clock, random }) };
}

let clock: ManualClock;
let wire: FakeMeshTransport;
let mesh: FaultyMesh;
beforeEach(() => {
  ({ clock, wire, mesh } = newSetting());
});

const one = (number: number, kind: FrameSectionKind = 'consensus'): FrameSection =>
  sectionOfKind(kind, new Uint8Array([number]));
const all = ['room', 'consensus', 'request', 'reply', 'trace'] as const;
const numbers = (): number[] => wire.sent.map(({ number }) => number);

/** Changes some faults of the link to Ana. */
function changeFault(changes: Partial<LinkFault>): void {
  const before = mesh.ownFaults.find(({ peer }) => peer === ana) ?? noLinkFault(ana);
  mesh.setFault({ ...before, ...changes });
}

function sendMany(count: number, everyMs: number): void {
  for (let i = 0; i < count; i++) {
    mesh.send(ana, [one(i)]);
    clock.advance(everyMs);
  }
  clock.advance(200_000);
}

test('a partition and this tab’s faults do not end each other', () => {
  mesh.setOtherSide([ana], []);
  expect(mesh.ownFaults).toEqual([]);
  mesh.heal();
  changeFault({ cut: null, delayMs: 5 });
  sendMany(1, 0);
  expect(numbers()).toEqual([]);
  mesh.setOtherSide([ben], []);
  expect(mesh.faultOf(ana)).toMatchObject({ cut: null, delayMs: 5 });
  expect(mesh.faultOf(ben)).toMatchObject({ cut: 'both' });
});

test('a partition lets only traces pass, and only to an observer whose link no person has cut', () => {
  const received: FrameSectionKind[][] = [];
  mesh.onSections((_from, sections) => received.push(sections.map(({ kind }) => kind)));
  const exchange = (): void => {
    const sections = all.map((kind, i) => one(i, kind));
    mesh.send(ana, sections);
    wire.emitSections(ana, sections);
  };
  mesh.setOtherSide([ana], [ana]);
  exchange();
  expect(mesh.idle(ana)).toBe(true);
  mesh.setOtherSide([ana], [self]);
  exchange();
  mesh.setOtherSide([ana], [self, ana]);
  changeFault({ cut: 'both' });
  exchange();
  expect(numbers().map((i) => all[i])).toEqual(['room', 'trace', 'room', 'room']);
  expect(received).toEqual([['room'], ['room', 'trace'], ['room']]);
});

describe('without faults', () => {
  test('a send reaches the link before the call returns, as one call', () => {
    expect(
      mesh.send(
        ana,
        all.map((kind, i) => one(i, kind)),
      ),
    ).toBe('queued');
    expect(wire.calls).toBe(1);
    expect(clock.pending).toBe(0);
  });

  test('healing releases what a delay holds, in order, and the same holds again', () => {
    changeFault({ delayMs: 10_000 });
    mesh.send(ana, [one(1)]);
    mesh.heal();
    mesh.send(ana, [one(2)]);
    expect(numbers()).toEqual([]);
    clock.advance(1);
    expect(numbers()).toEqual([1, 2]);
    mesh.send(ana, [one(3)]);
    expect(numbers()).toEqual([1, 2, 3]);
  });

  test('a shorter delay also holds for sections in flight, and the base delay stays', () => {
    mesh.setBaseDelay(600);
    changeFault({ delayMs: 10_000 });
    mesh.send(ana, [one(1)]);
    clock.advance(100);
    changeFault({ delayMs: 200 });
    mesh.send(ana, [one(2)]);
    clock.advance(699);
    expect(numbers()).toEqual([]);
    clock.advance(1);
    expect(numbers()).toEqual([1]);
    clock.advance(100);
    expect(numbers()).toEqual([1, 2]);
  });
});

describe('cuts', () => {
  test('an outgoing cut stops all but room control, towards that peer only', () => {
    changeFault({ cut: 'out' });
    mesh.send(
      ana,
      all.map((kind, i) => one(i, kind)),
    );
    mesh.send(ben, [one(9)]);
    expect(wire.sent.map(({ to, kind }) => [to, kind])).toEqual([
      [ana, 'room'],
      [ben, 'consensus'],
    ]);
    expect(mesh.counters(ana).dropped).toBe(4);
    expect(mesh.idle(ana)).toBe(false);
  });

  test('an outgoing cut lets everything in, and the other way round', () => {
    const received: FrameSectionKind[][] = [];
    mesh.onSections((_from, sections) => received.push(sections.map(({ kind }) => kind)));
    const sections = all.map((kind, i) => one(i, kind));
    changeFault({ cut: 'out' });
    wire.emitSections(ana, sections);
    changeFault({ cut: 'in' });
    wire.emitSections(ana, sections);
    wire.emitSections(ana, [one(1)]);
    wire.emitSections(ben, [one(1)]);
    mesh.send(ana, [one(7)]);
    expect(received).toEqual([[...all], ['room'], ['consensus']]);
    expect(numbers()).toEqual([7]);
    expect(mesh.counters(ana).dropped).toBe(5);
  });

  test('a cut loses what is in flight', () => {
    changeFault({ delayMs: 100 });
    mesh.send(ana, [one(1)]);
    changeFault({ cut: 'out' });
    clock.advance(200);
    expect(numbers()).toEqual([]);
    expect(mesh.counters(ana).dropped).toBe(1);
  });
});

describe('delay', () => {
  test('holds back consensus, requests and replies, but not room control or traces', () => {
    changeFault({ delayMs: 250 });
    expect(
      mesh.send(
        ana,
        all.map((kind, i) => one(i, kind)),
      ),
    ).toBe('queued');
    expect(wire.sent.map(({ kind }) => kind)).toEqual(['room', 'trace']);
    clock.advance(249);
    expect(wire.sent).toHaveLength(2);
    clock.advance(1);
    expect(wire.sent.slice(2).map(({ kind, at }) => [kind, at])).toEqual([
      ['consensus', 250],
      ['request', 250],
      ['reply', 250],
    ]);
    expect(mesh.counters(ana).delayed).toBe(3);
  });

  test('does not reorder sections when it becomes shorter', () => {
    changeFault({ delayMs: 1_000 });
    mesh.send(ana, [one(1)]);
    changeFault({ delayMs: 10 });
    mesh.send(ana, [one(2)]);
    clock.advance(2_000);
    expect(wire.sent.map(({ number, at }) => [number, at])).toEqual([
      [1, 10],
      [2, 10],
    ]);
  });

  test('jitter varies the delays and keeps the order, for every seed', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat(500), (seed, jitterMs) => {
        ({ clock, wire, mesh } = newSetting(seed));
        changeFault({ delayMs: 20, jitterMs });
        sendMany(30, 7);
        expect(numbers()).toEqual(Array.from({ length: 30 }, (_, i) => i));
        expect(nonEmpty(wire.sent).every(({ at, number }) => at >= number * 7 + 20 - 0.5)).toBe(
          true,
        );
      }),
      { numRuns: 30 },
    );
  });

  test('the delay of the timing profile applies to every peer and is no fault', () => {
    mesh.setBaseDelay(600);
    mesh.send(ana, [one(1), one(2, 'room'), one(3, 'trace')]);
    mesh.send(ben, [one(4)]);
    expect(numbers()).toEqual([2, 3]);
    clock.advance(600);
    expect(numbers()).toEqual([2, 3, 1, 4]);
    mesh.heal();
    mesh.send(ana, [one(5)]);
    expect(numbers()).toHaveLength(4);
  });

  test('sections in flight to a closed page do not reach the next one', () => {
    mesh.setBaseDelay(600);
    mesh.send(ana, [one(1)]);
    wire.emitLink(upLinkStatus(ana, 2));
    mesh.send(ana, [one(2)]);
    clock.advance(1_000);
    expect(numbers()).toEqual([2]);
    expect(clock.pending).toBe(0);
  });

  test('nothing is held for a peer without a link', () => {
    wire.emitLink({ ...upLinkStatus(ana), state: 'down' });
    changeFault({ delayMs: 10 });
    expect(mesh.send(ana, [one(1)])).toBe('no-link');
  });
});

describe('loss, duplication, reordering', () => {
  test('loss drops about the chosen share, and counts it', () => {
    changeFault({ loss: 300 });
    sendMany(250, 1);
    const { dropped } = mesh.counters(ana);
    expect(dropped).toBe(250 - wire.sent.length);
    expect(dropped / 250).toBeGreaterThan(0.2);
    expect(dropped / 250).toBeLessThan(0.4);
  });

  test('total loss lets room control and traces through', () => {
    changeFault({ loss: 1_000 });
    mesh.send(
      ana,
      all.map((kind, i) => one(i, kind)),
    );
    expect(wire.sent.map(({ kind }) => kind)).toEqual(['room', 'trace']);
  });

  test('duplication sends copies, each with bytes of its own', () => {
    changeFault({ duplicate: 1_000 });
    mesh.send(ana, [one(1), one(2)]);
    clock.advance(1_000);
    expect(numbers()).toEqual([1, 1, 2, 2]);
    expect(mesh.counters(ana).duplicated).toBe(2);
  });

  test('reordering lets later sections overtake, and loses none', () => {
    changeFault({ reorder: 300 });
    sendMany(100, 5);
    const arrived = numbers();
    expect(arrived).not.toEqual(Array.from({ length: 100 }, (_, i) => i));
    expect([...arrived].sort((a, b) => a - b)).toEqual(Array.from({ length: 100 }, (_, i) => i));
    const { reordered } = mesh.counters(ana);
    expect(reordered).toBeGreaterThan(15);
    expect(reordered).toBeLessThan(45);
  });

  test('the same seed makes the same faults', () => {
    const faults: Partial<LinkFault> = {
      delayMs: 30,
      jitterMs: 80,
      loss: 200,
      duplicate: 200,
      reorder: 200,
    };
    const run = (seed: number): unknown => {
      ({ clock, wire, mesh } = newSetting(seed));
      changeFault(faults);
      sendMany(60, 9);
      return wire.sent;
    };
    expect(run(7)).toEqual(run(7));
    expect(run(7)).not.toEqual(run(8));
  });

  test('numbers out of range are clamped', () => {
    changeFault({ loss: 7_000, delayMs: -5, jitterMs: Number.NaN });
    expect(mesh.faultOf(ana)).toMatchObject({ loss: 1_000, delayMs: 0, jitterMs: 0 });
  });
});
