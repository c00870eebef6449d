import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import type { WebSocket } from 'ws';
import { outboxLimits, SocketOutbox } from '#signaling/limits/outbox.ts';
import { signalingLimits } from '#signaling/rules/messages.ts';

test('[T8] a hall of flooders keeps neither a vote nor a member from a facilitator who reads nothing', () => {
  const socket = { readyState: 1, OPEN: 1, send: () => undefined } as unknown as WebSocket;
  const outbox = new SocketOutbox(socket, new PassThrough(), () => undefined);
  const frame = Buffer.alloc(signalingLimits.guestFrameBytesMax);
  for (let i = 0; i < 10 * (signalingLimits.hallGuestsMax - 1); i += 1) {
    outbox.forwardFromHall(`eve ${Math.floor(i / 10)}`, frame);
  }
  expect(outbox.waitingBytes).toBeLessThan(outboxLimits.hallBytesMax);
  const passed = [
    outbox.forwardFromHall('cy', frame),
    outbox.forward('ben', frame),
    outbox.send('news'),
  ];
  expect(passed).toEqual([true, true, true]);
});
