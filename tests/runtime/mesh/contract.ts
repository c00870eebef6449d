/** What every implementation of the links promises. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { ChannelSource } from '#runtime/mesh/channel.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import type { MeshOptions } from '#runtime/mesh/mesh.ts';
import {
  newSortedTestKeys,
  patternBytes,
  sectionOfKind,
  TestMember,
  type TestKeys,
} from './test-member.ts';
import { flushPendingTasks, waitUntil, waitUntilLinked, waitUntilRelinked } from './wait-until.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';

/** Where members meet in a test. */
export interface MeshTestNetwork {
  source(keys: TestKeys): ChannelSource;
  /** Breaks all channels at once, as a network would. */
  sever(): void;
}

const frame = meshLimits.frameBytesMax;
const sizes = [
  0,
  1,
  frame - 5,
  frame - 4,
  frame - 3,
  frame,
  frame + 1,
  2 * frame,
  262_144,
  1_048_576,
];

/** Time for megabytes to arrive, in ms. */
const bulkMs = 25_000;

export function meshContract(
  name: string,
  newWorld: () => MeshTestNetwork | Promise<MeshTestNetwork>,
): void {
  describe(name, () => {
    let world: MeshTestNetwork;
    let members: TestMember[];

    function join(keys: TestKeys, options: Partial<MeshOptions> = {}): TestMember {
      const member = new TestMember(keys, world.source(keys), options);
      for (const other of members) {
        member.mesh.announce(other.id);
        other.mesh.announce(member.id);
      }
      members.push(member);
      return member;
    }

    async function pair(): Promise<[TestMember, TestMember]> {
      const [a, b] = newSortedTestKeys(2).map((keys) => join(keys)) as [TestMember, TestMember];
      await waitUntilLinked(a, b);
      return [a, b];
    }

    beforeEach(async () => {
      world = await newWorld();
      members = [];
    });
    afterEach(() => {
      for (const { mesh } of members) mesh.leave('it left the room');
    });

    test('every member is linked to every other, and each knows who the others are', async () => {
      const three = newSortedTestKeys(3).map((keys, i) => join(keys, { incarnation: 10 + i }));
      await waitUntilLinked(...three);
      const [a, , c] = three as [TestMember, TestMember, TestMember];
      expect(a.mesh.member(c.id)).toMatchObject({ id: c.id, incarnation: 12 });
      expect(a.mesh.member(c.id)?.publicKey).toEqual(c.keys.publicKey);
    });

    if (isFullSize) {
      test('the round trip of a link is measured', async () => {
        const [a, b] = await pair();
        await waitUntil('the round trip is measured', () => a.link(b)?.roundTripMs !== null);
        expect(a.link(b)?.roundTripMs).toBeGreaterThanOrEqual(0);
      });
    }

    test('sections of any size arrive whole, byte for byte and in order', async () => {
      const [a, b] = await pair();
      sizes.forEach((size, i) =>
        a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(size, i))]),
      );
      await waitUntil('all have arrived', () => b.received.length === sizes.length);
      b.received.forEach(({ from, section: { kind, bytes } }, i) => {
        expect([from, kind, bytes.byteLength]).toEqual([a.id, 'consensus', sizes[i]]);
        expect(sameBytes(bytes, patternBytes(sizes[i] as number, i))).toBe(true);
      });
      expect(b.link(a)?.badFrames).toBe(0);
    });

    test('the messages of one call travel in one frame if they fit', async () => {
      const [a, b] = await pair();
      const before = a.link(b)?.sentFrames ?? 0;
      const kinds = ['consensus', 'request', 'reply', 'consensus'] as const;
      expect(
        a.mesh.send(
          b.id,
          kinds.map((kind, i) => sectionOfKind(kind, patternBytes(100, i))),
        ),
      ).toBe('queued');
      // The next line runs before any timer or promise could.
      expect(a.link(b)?.sentFrames).toBe(before + 1);
      await waitUntil('all have arrived', () => b.received.length === kinds.length);
      expect(b.received.map(({ section: { kind } }) => kind)).toEqual(kinds);
    });

    test('consensus overtakes a flood of traces', async () => {
      const [a, b] = await pair();
      // The first ping may still be in the channel.
      await waitUntil('the link is idle', () => a.mesh.idle(b.id));
      for (let i = 0; i < 14; i++)
        a.mesh.send(b.id, [sectionOfKind('trace', patternBytes(16_000, i))]);
      expect(a.mesh.idle(b.id)).toBe(false);
      a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(100, 0))]);
      await waitUntil('all have arrived', () => b.received.length === 15);
      const place = b.received.findIndex(({ section: { kind } }) => kind === 'consensus');
      // One trace was in the channel already.
      expect(place).toBeLessThanOrEqual(1);
    });

    test('room control overtakes waiting consensus messages', async () => {
      const [a, b] = await pair();
      a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(3_000_000, 0))]);
      a.mesh.send(b.id, [sectionOfKind('room', patternBytes(10, 0))]);
      await waitUntil('both have arrived', () => b.received.length === 2);
      expect(b.received[0]?.section.kind).toBe('room');
    });

    test('a sender that is too fast gets backpressure, and loses nothing', async () => {
      const [a, b] = await pair();
      const outcomes = Array.from({ length: 100 }, (_, i) =>
        a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(16_000, i))]),
      );
      expect(outcomes[0]).toBe('queued');
      expect(outcomes.at(-1)).toBe('backpressure');
      expect(a.link(b)?.bufferedBytes).toBeGreaterThan(meshLimits.highWaterBytes);
      await waitUntil('all have arrived', () => b.received.length === outcomes.length);
      expect(
        nonEmpty(b.received).every(
          ({ section: { bytes } }, i) => bytes[0] === patternBytes(1, i)[0],
        ),
      ).toBe(true);
      expect(a.link(b)).toMatchObject({ droppedFrames: 0 });
      expect(a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(1, 0))])).toBe('queued');
    });

    if (isFullSize) {
      test('a full queue drops whole sends and counts them', async () => {
        const [a, b] = await pair();
        for (let i = 0; i < 12; i++)
          a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(1_000_000, i))]);
        expect(a.link(b)?.droppedFrames).toBeGreaterThan(0);
        const dropped = a.link(b)?.droppedFrames ?? 0;
        const arrives = 12 - Math.round(dropped / 62);
        // Eight megabytes at once: half a second, but once more than ten on a busy machine.
        await waitUntil(
          `${arrives} of 12 have arrived`,
          () => b.received.length === arrives,
          bulkMs,
        );
        expect(
          nonEmpty(b.received).every(({ section: { bytes } }) => bytes.byteLength === 1_000_000),
        ).toBe(true);
        expect(b.link(a)?.badFrames).toBe(0);
      });
    }

    test('a section above the size limit is refused', async () => {
      const [a, b] = await pair();
      const tooLarge = new Uint8Array(meshLimits.sectionBytesMax + 1);
      expect(a.mesh.send(b.id, [sectionOfKind('consensus', tooLarge)])).toBe('no-link');
      expect(a.link(b)?.droppedFrames).toBe(1);
    });

    test('nothing can be sent to an absent member', async () => {
      const [a] = await pair();
      const stranger = newSortedTestKeys(1)[0] as TestKeys;
      expect(a.mesh.send(stranger.id, [sectionOfKind('consensus', patternBytes(1, 0))])).toBe(
        'no-link',
      );
      expect(a.mesh.idle(stranger.id)).toBe(false);
    });

    test('when a member leaves, the others learn it from the member, with its reason', async () => {
      const [a, b] = await pair();
      b.mesh.leave('its tab was closed or reloaded');
      await waitUntil('the other knows', () => a.link(b)?.state === 'down');
      expect(a.link(b)?.why).toContain('its tab was closed or reloaded');
      expect(a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(1, 0))])).toBe('no-link');
      a.mesh.leave('it left the room');
      members = [];
    });

    if (isFullSize) {
      test('a link that fails is made again by itself', async () => {
        const [a, b] = await pair();
        await waitUntilRelinked(() => world.sever(), a, b);
        a.mesh.send(b.id, [sectionOfKind('consensus', patternBytes(10, 1))]);
        b.mesh.send(a.id, [sectionOfKind('consensus', patternBytes(10, 2))]);
        await waitUntil('both hear again', () => a.received.length + b.received.length === 2);
      });
    }

    test('a newer page of a member takes the place of the old one at once', async () => {
      const [first, second] = newSortedTestKeys(2) as [TestKeys, TestKeys];
      for (const [stays, reloads] of [
        [first, second],
        [second, first],
      ] as const) {
        const a = join(stays);
        const old = join(reloads, { incarnation: 1 });
        await waitUntilLinked(a, old);
        members = [a];
        const next = join(reloads, { incarnation: 2 });
        await waitUntil('the new page is linked', () => a.link(next)?.incarnation === 2);
        await waitUntilLinked(a, next);
        const before = a.received.length;
        old.mesh.send(a.id, [sectionOfKind('consensus', patternBytes(10, 1))]);
        next.mesh.send(a.id, [sectionOfKind('consensus', patternBytes(10, 2))]);
        await waitUntil('the new page is heard', () => a.received.length > before);
        await flushPendingTasks();
        expect(a.received.slice(before).map(({ section: s }) => s.bytes[0])).toEqual([2]);
        for (const { mesh } of [old, next, a]) mesh.leave('it left the room');
        members = [];
      }
    });

    test('a member that is not admitted is told why', async () => {
      const [first, second] = newSortedTestKeys(2) as [TestKeys, TestKeys];
      const a = join(first, {
        admits: ({ id }) => (id === first.id ? true : 'the facilitator removed it'),
      });
      const b = join(second);
      await waitUntil('both know', () => [a.link(b), b.link(a)].every((l) => l?.state === 'down'));
      expect(a.link(b)?.why).toBe('the facilitator removed it');
      expect(b.link(a)?.why).toContain('the facilitator removed it');
      expect([...a.statuses, ...b.statuses].some(({ state }) => state === 'up')).toBe(false);
    });
  });
}

/** Comparing a megabyte element by element would take longer than sending it. */
function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.byteLength === b.byteLength && a.every((byte, i) => byte === b[i]);
}
