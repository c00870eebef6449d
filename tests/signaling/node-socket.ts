/** A tab's connection to a signaling server over a socket of `ws`, which a test can cut. */
import { WebSocket } from 'ws';
import {
  signalingOverWebSocket,
  type OpenSignalingConnection,
} from '#runtime/room/entry/signaling-connection.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';

export function nodeSocketOpener(
  url: string,
  made?: (socket: WebSocket) => void,
): OpenSignalingConnection {
  const openSocket: PagePlatform['openSocket'] = (address, events) => {
    const socket = new WebSocket(address);
    socket.binaryType = 'arraybuffer';
    socket.onmessage = ({ data }) => events.message(data);
    socket.onclose = ({ code }) => events.close(code);
    // A close follows.
    socket.onerror = () => undefined;
    made?.(socket);
    return {
      send: (message) => socket.send(message),
      close() {
        socket.onmessage = socket.onclose = null;
        socket.close();
      },
    };
  };
  return signalingOverWebSocket({ openSocket }, url);
}
