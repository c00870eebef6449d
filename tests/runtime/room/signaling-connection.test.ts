import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { signalingOverWebSocket } from '#runtime/room/entry/signaling-connection.ts';
import type { SignalingEntryRequest } from '#runtime/room/entry/signaling-events.ts';

test('a tab tells a proxy only the first letter of the room code', () => {
  const queries: string[] = [];
  const openSocket = (url: string) => {
    queries.push(url);
    // Nobody answers within this test.
    return { send() {}, close() {} };
  };
  const open = signalingOverWebSocket({ openSocket }, '');
  const entries: SignalingEntryRequest[] = [
    { type: 'create' },
    { type: 'join', code: 'KBCDEF' },
    { type: 'resume', code: 'ABCDEF', founder: 'a'.repeat(32) as MemberId },
  ];
  for (const entry of entries)
    open(entry, { onMessage: () => undefined, onClose: () => undefined });
  expect(queries).toEqual(['', '?room=K', '?room=A']);
});
