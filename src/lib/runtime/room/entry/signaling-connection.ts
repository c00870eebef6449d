/**
 * The connection between a tab and the signaling of its room: a WebSocket to a server, or a call to the hosting tab.
 */
import { stunHostParameter } from '#signaling/rules/lan-address.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import type { SignalingEntryRequest } from './signaling-events.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

export interface SignalingConnection {
  /** May be called only after the first message has arrived. Drops the message if the connection has closed. */
  send(message: string | Bytes): void;
  /** Closes the connection after what was sent before. No event follows. */
  close(): void;
}

export interface SignalingConnectionEvents {
  /** A text, or the bytes of a relayed frame. */
  onMessage(message: unknown): void;
  /** Last event. `code` is one of `socketCloseCodes` or any other; `why` is a sentence, or empty. */
  onClose(code: number, why: string): void;
}

/** Opens a connection for `entry`. Never calls back before it returns. */
export type OpenSignalingConnection = (
  entry: SignalingEntryRequest,
  events: SignalingConnectionEvents,
) => SignalingConnection;

/**
 * The query of a WebSocket's URL, with its `?`; it may be empty. A proxy picks a server by the room code's first letter.
 * The rest of the code stays out of its logs.
 */
export function socketQueryOf(code: string, stunHost: string): string {
  const query = new URLSearchParams();
  if (code !== '') query.set('room', code.slice(0, 1));
  if (stunHost !== '') query.set(stunHostParameter, stunHost);
  return `?${query}`.replace(/\?$/, '');
}

/** A connection over a WebSocket to the server at `url`. */
export function signalingOverWebSocket(
  platform: Pick<PagePlatform, 'openSocket'>,
  url: string,
  stunHost: () => string = () => '',
): OpenSignalingConnection {
  return (entry, events) =>
    platform.openSocket(
      url + socketQueryOf(entry.type === 'create' ? '' : entry.code, stunHost()),
      {
        message: (data) => events.onMessage(data),
        close: (code) => events.onClose(code, ''),
      },
    );
}
