/** The lanes of a link, on a channel whose buffer never runs empty. */
import { describe, expect, test } from 'vitest';
import { ChunkAssemblerPool, unpackSections } from '#runtime/mesh/framing.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { PeerLink, unlimitedLinkMeter } from '#runtime/mesh/link.ts';
import { laneOfKind } from '#runtime/mesh/outbox.ts';
import type { FrameSectionKind } from '#runtime/mesh/transport.ts';
import { ManualChannel } from './manual-channel.ts';
import { ManualClock } from './manual-clock.ts';
import { newTestKeys, sectionOfKind } from './test-member.ts';

const kinds = Object.keys(laneOfKind) as FrameSectionKind[];
const sectionBytes = 8_000;

function openLink() {
  const channel = new ManualChannel();
  const { publicKey, id } = newTestKeys();
  const clock = new ManualClock();
  const context = { clock, meter: unlimitedLinkMeter, assemblers: new ChunkAssemblerPool() };
  const ignore = (): void => undefined;
  const events = { sections: ignore, changed: ignore, stalled: ignore, ended: ignore };
  const link = new PeerLink({ id, publicKey, incarnation: 1 }, channel, context, events);
  const send = (kind: FrameSectionKind, bytes = sectionBytes) =>
    link.send([sectionOfKind(kind, new Uint8Array(bytes))]);
  return {
    channel,
    link,
    send,
    /** Sends more than any window. */
    flood: (kind: FrameSectionKind) => Array.from({ length: 200 }, () => send(kind)),
    countSent: (kind: FrameSectionKind) =>
      channel.sent.filter((frame) => unpackSections(frame)?.[0]?.kind === kind).length,
  };
}

describe.each(kinds)('during a flood of %s sections', (busy) => {
  const others = kinds.filter((kind) => laneOfKind[kind] !== laneOfKind[busy]);

  test.each(others)('a %s section goes to the channel at once, behind one window', (kind) => {
    const { channel, send, flood, countSent } = openLink();
    flood(busy);
    const windowBytes = meshLimits.laneWindowBytes[laneOfKind[busy]];
    expect(channel.bufferedAmount).toBeLessThan(windowBytes + meshLimits.frameBytesMax);
    send(kind);
    expect(countSent(kind)).toBe(1);
  });

  test('a ping is answered', () => {
    const { channel, flood } = openLink();
    flood(busy);
    channel.inbox.receive(new Uint8Array([3, 7, 0, 0, 0]));
    expect(channel.sent.at(-1)).toEqual(new Uint8Array([4, 7, 0, 0, 0]));
  });
});

test("a person's traces leave although her bots always have a frame in the channel", () => {
  const { channel, link, send, countSent } = openLink();
  for (let i = 0; i < 100; i++) {
    send('carried', 100);
    expect(link.idle).toBe(true);
    send('trace', 500);
    channel.drainTo(1);
  }
  expect(countSent('trace')).toBe(100);
});

test('lanes that are all saturated share the channel like their windows, and their queues stay bounded', () => {
  const { channel, link, send, countSent } = openLink();
  const busy = ['room', 'consensus', 'carried', 'trace'] as const;
  for (let i = 0; i < 3_000; i++) {
    for (const kind of busy) send(kind);
    channel.drainTo(channel.bufferedAmount - sectionBytes);
  }
  const windowOf = (kind: FrameSectionKind) => meshLimits.laneWindowBytes[laneOfKind[kind]];
  const windowsBytes = busy.reduce((sum, kind) => sum + windowOf(kind), 0);
  for (const kind of busy) {
    expect(countSent(kind) / channel.sent.length).toBeGreaterThan(
      (0.9 * windowOf(kind)) / windowsBytes,
    );
  }
  expect(link.bufferedBytes).toBeLessThan(3 * meshLimits.queueBytesMax + 2 * windowsBytes);
});

test('a waiting trace leaves on a drain event, before the channel is empty', () => {
  const { channel, send, countSent } = openLink();
  for (let i = 0; i < 3; i++) send('trace');
  send('carried');
  expect(countSent('trace')).toBe(2);
  channel.drainTo(sectionBytes);
  expect(countSent('trace')).toBe(3);
});

test('small traces do not keep a large one out of the queue', () => {
  const { link, send } = openLink();
  for (let i = 0; i < 20; i++) send('trace');
  send('trace', 170_000);
  expect(link.droppedFrames).toBe(0);
});
