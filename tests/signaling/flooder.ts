/** What a stranger sends to flood a server. */
import type { Socket } from 'node:net';
import type { ClientOptions } from 'ws';
import { testIdentity } from './test-identity.ts';
import { joinedRoomCode, TestTab } from './live-server.ts';

export interface Flooder {
  /** Its TCP connection. What the server sends there is thrown away. */
  readonly wire: Socket;
  /** A WebSocket frame of 23 bytes that asks the server to relay one byte to its sender. */
  readonly frame: Buffer;
}

/** A member of a room of its own. `origin` gives it its address. */
export async function openFlooder(url: string, origin: ClientOptions): Promise<Flooder> {
  const eve = testIdentity('Eve');
  const tab = await TestTab.connect(url, origin);
  joinedRoomCode(await tab.create(eve));
  const wire = (tab.socket as unknown as { _socket: Socket })._socket;
  wire.removeAllListeners('data').on('data', () => undefined);
  const header = Buffer.of(0x82, 0x80 | 17, 0, 0, 0, 0);
  return { wire, frame: Buffer.concat([header, Buffer.from(eve.member.id, 'hex'), Buffer.of(0)]) };
}

export const repeatFrame = (frame: Buffer, times: number): Buffer =>
  Buffer.alloc(frame.length * times, frame);
