import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { encodeByeFrame } from '#runtime/mesh/control-frames.ts';
import { ChunkAssemblerPool, packSections } from '#runtime/mesh/framing.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { PeerLink, unlimitedLinkMeter } from '#runtime/mesh/link.ts';
import { ManualChannel } from './manual-channel.ts';
import { ManualClock } from './manual-clock.ts';
import { newTestKeys, patternBytes, sectionOfKind } from './test-member.ts';

const heartbeatMs = meshLimits.heartbeatMs.small;
let clock: ManualClock;
let channel: ManualChannel;
let link: PeerLink;
let events: string[];

beforeEach(() => {
  clock = new ManualClock();
  channel = new ManualChannel();
  events = [];
  const { publicKey, id } = newTestKeys();
  const context = { clock, meter: unlimitedLinkMeter, assemblers: new ChunkAssemblerPool() };
  link = new PeerLink({ id, publicKey, incarnation: 1 }, channel, context, {
    sections: (sections) => events.push(`sections ${sections.length}`),
    changed: () => events.push(link.state),
    stalled: () => undefined,
    ended: (how, why) => events.push(`${how}: ${why}`),
  });
});

function tickFor(ms: number): void {
  for (let passed = 0; passed < ms; passed += meshLimits.tickMs) {
    clock.advance(meshLimits.tickMs);
    link.tick({ timing: 'on-time', size: 'small' });
    channel.drain();
  }
}

const kindsSent = (): unknown[] => channel.sent.map((frame) => frame[1]);

describe('sending', () => {
  test('if nothing is queued, a send is on the channel when the call returns', () => {
    link.send([sectionOfKind('consensus', patternBytes(10, 0))]);
    expect(channel.sent).toHaveLength(1);
  });

  test('a trace waits while earlier ones fill its window, and others overtake it', () => {
    link.send([sectionOfKind('trace', patternBytes(meshLimits.laneWindowBytes.trace, 0))]);
    expect(link.send([sectionOfKind('trace', patternBytes(10, 1))])).toBe('backpressure');
    expect(channel.sent).toHaveLength(1);
    link.send([sectionOfKind('consensus', patternBytes(10, 2))]);
    link.send([sectionOfKind('room', patternBytes(10, 3))]);
    channel.drain();
    expect(kindsSent()).toEqual([4, 1, 0, 4]);
  });

  test('of one send, room goes before consensus and consensus before traces', () => {
    const kinds = ['trace', 'consensus', 'room'] as const;
    link.send(kinds.map((kind) => sectionOfKind(kind, patternBytes(10, 0))));
    expect(kindsSent()).toEqual([0, 1, 4]);
  });

  test('a waiting trace does not slow down the sender of consensus', () => {
    link.send([sectionOfKind('trace', patternBytes(meshLimits.laneWindowBytes.trace, 0))]);
    const both = [
      sectionOfKind('consensus', patternBytes(10, 0)),
      sectionOfKind('trace', patternBytes(10, 0)),
    ];
    expect(link.send(both)).toBe('queued');
  });

  test('a flood of traces is limited and counted', () => {
    for (let i = 0; i < 40; i++) link.send([sectionOfKind('trace', patternBytes(16_000, i))]);
    expect(link.droppedFrames).toBeGreaterThan(0);
    expect(link.bufferedBytes).toBeLessThan(meshLimits.traceQueueBytesMax + 32_768);
  });
});

describe('heartbeats', () => {
  test('an idle side sends a ping every second', () => {
    tickFor(5_000);
    expect(channel.sent.filter((frame) => frame[0] === 3).length).toBeGreaterThanOrEqual(4);
  });

  test('silence makes the link suspect, and any frame makes it up again', () => {
    tickFor(meshLimits.suspectAfterMs - meshLimits.tickMs);
    expect(events).toEqual([]);
    tickFor(meshLimits.tickMs);
    expect(events).toEqual(['suspect']);
    expect(link.send([sectionOfKind('consensus', patternBytes(1, 0))])).toBe('queued');
    channel.inbox.receive(
      packSections([sectionOfKind('consensus', patternBytes(1, 0))])[0] as Uint8Array,
    );
    expect(events).toEqual(['suspect', 'up', 'sections 1']);
  });

  test('long silence ends it', () => {
    tickFor(meshLimits.downAfterMs);
    expect(events.at(-1)).toBe('failed: silent for 20 s');
    expect(channel.closed).toBe(true);
    expect(link.send([sectionOfKind('consensus', patternBytes(1, 0))])).toBe('no-link');
  });

  test('a page that slept itself does not blame the others', () => {
    clock.oversleep(60_000);
    link.tick({ timing: 'late', size: 'small' });
    expect(events).toEqual([]);
    tickFor(meshLimits.suspectAfterMs);
    expect(events).toEqual(['suspect']);
  });

  test('the round trip is measured by the answer to its own ping', () => {
    tickFor(1_000);
    clock.advance(30);
    channel.inbox.receive(new Uint8Array([4, 99, 0, 0, 0]));
    expect(link.roundTripMs).toBe(null);
    channel.inbox.receive(new Uint8Array([4, 1, 0, 0, 0]));
    expect(link.roundTripMs).toBe(30);
  });

  test('a side that gets a ping every second sends none, except for the round trip', () => {
    for (let second = 0; second < 12; second++) {
      tickFor(heartbeatMs - meshLimits.tickMs);
      clock.advance(meshLimits.tickMs);
      channel.inbox.receive(new Uint8Array([3, second, 0, 0, 0]));
      link.tick({ timing: 'on-time', size: 'small' });
      const asked = channel.sent.findLast((frame) => frame[0] === 3);
      if (asked) channel.inbox.receive(new Uint8Array([4, ...asked.subarray(1)]));
    }
    expect(channel.sent.filter((frame) => frame[0] === 4)).toHaveLength(12);
    expect(channel.sent.filter((frame) => frame[0] === 3)).toHaveLength(
      12_000 / meshLimits.roundTripEveryMs.small,
    );
  });

  test('a round trip of many seconds is measured, and counts as a wait meanwhile', () => {
    tickFor(heartbeatMs);
    const [asked] = channel.sent;
    tickFor(6_000);
    expect([link.roundTripMs, link.waitedMs]).toEqual([null, 6_000]);
    channel.inbox.receive(new Uint8Array([4, ...asked.subarray(1)]));
    expect([link.roundTripMs, link.waitedMs]).toEqual([6_000, 0]);
  });

  test('a new link sends no ping for a second', () => {
    tickFor(heartbeatMs - meshLimits.tickMs);
    expect(channel.sent).toEqual([]);
  });

  test('a ping is answered at once', () => {
    channel.inbox.receive(new Uint8Array([3, 7, 0, 0, 0]));
    expect(channel.sent).toEqual([new Uint8Array([4, 7, 0, 0, 0])]);
  });

  test('pongs do not pile up in a channel that sends nothing', () => {
    for (let i = 0; i < 1_000; i++) channel.inbox.receive(new Uint8Array([3, 7, 0, 0, 0]));
    expect(channel.bufferedAmount).toBeLessThan(meshLimits.laneWindowBytes.control + 5);
  });
});

describe('what comes in', () => {
  test('after a goodbye nothing more is received', () => {
    channel.inbox.receive(encodeByeFrame('it left the room'));
    channel.inbox.receive(
      packSections([sectionOfKind('consensus', patternBytes(1, 0))])[0] as Uint8Array,
    );
    expect(events).toEqual(['said-bye: it left the room']);
  });

  test('frames of any content are accepted or counted, and never throw', async () => {
    const anyFrame = fc
      .tuple(
        fc.integer({ min: 0, max: 12 }).filter((type) => type !== 5),
        fc.uint8Array({ maxLength: 60 }),
      )
      .map(([type, rest]) => new Uint8Array([type, ...rest]));
    await fc.assert(
      fc.property(anyFrame, (frame) => {
        const before = link.receivedFrames;
        channel.inbox.receive(frame);
        expect(link.receivedFrames).toBe(before + 1);
        channel.bufferedAmount = 0;
      }),
      { numRuns: 500 },
    );
    expect(link.badFrames).toBeGreaterThan(100);
    expect(link.state).toBe('up');
  });

  test('a frame above the size limit is counted and ignored', () => {
    // Well-formed but for its size: kind 1, length 0x4000.
    const frame = new Uint8Array(4 + 0x4000);
    frame.set([1, 1, 0x00, 0x40]);
    channel.inbox.receive(frame);
    expect([link.badFrames, events]).toEqual([1, []]);
  });
});

describe('a link that moves to a better channel', () => {
  const moved = new Uint8Array([9]);
  const frameOf = (text: string) =>
    packSections([sectionOfKind('consensus', new TextEncoder().encode(text))])[0];
  const arrive = (on: ManualChannel, frame: Uint8Array | undefined) =>
    on.inbox.receive(frame ?? new Uint8Array());

  test('says so in its last frame on the old one, and holds frames on the new one until the other end has too', () => {
    const next = new ManualChannel();
    link.moveTo(next);
    expect(channel.sent.at(-1)).toEqual(moved);
    events = [];
    arrive(next, frameOf('second'));
    expect(events).toEqual([]);
    arrive(channel, frameOf('first'));
    expect(events).toEqual(['sections 1']);
    arrive(channel, moved);
    expect(events).toEqual(['sections 1', 'sections 1']);
    expect(channel.closed).toBe(true);
  });

  test('holds nothing if the other end has moved first', () => {
    const next = new ManualChannel();
    arrive(channel, moved);
    expect(channel.closed).toBe(false);
    link.moveTo(next);
    expect(channel.closed).toBe(true);
    events = [];
    arrive(next, frameOf('first'));
    expect(events).toEqual(['sections 1']);
  });

  test('waits only a limited time for the last frame on the old one', () => {
    const next = new ManualChannel();
    link.moveTo(next);
    events = [];
    arrive(next, frameOf('held'));
    clock.advance(meshLimits.moveTimeoutMs);
    expect(events).toEqual(['sections 1']);
  });
});
