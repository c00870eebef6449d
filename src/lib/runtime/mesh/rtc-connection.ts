/** Helpers that inspect an RTCPeerConnection, whichever library negotiated it. */
import { meshLimits } from './limits.ts';
import { icePathOf, iceResponseCountOf } from './webrtc/ice-path.ts';
import type { LinkPath } from './transport.ts';

/** {@link Channel.binding}: the DTLS fingerprints of both ends, in an order that both agree on. */
export function dtlsBindingOf(connection: RTCPeerConnection | null): string {
  const descriptions = [connection?.localDescription, connection?.remoteDescription];
  const found = descriptions.flatMap((description) => [
    ...(description?.sdp ?? '').matchAll(/^a=fingerprint:(\S+ \S+)/gm),
  ]);
  return [...new Set(found.map(([, print]) => (print ?? '').toLowerCase()))].sort().join(' ');
}

/** Calls `onPath` with the path that ICE has chosen, and again when ICE chooses another. */
export function watchIcePath(
  connection: RTCPeerConnection | null,
  onPath: (path: LinkPath) => void,
): void {
  const readPath = (): void => {
    void connection?.getStats().then(
      (stats) => {
        const path = icePathOf(stats);
        if (path !== null) onPath(path);
      },
      // Ignore the error: `getStats` may reject once the connection is closed.
      () => undefined,
    );
  };
  readPath();
  setTimeout(readPath, meshLimits.lateCandidateMs);
  // Firefox has `iceTransport` since version 125.
  connection?.sctp?.transport.iceTransport?.addEventListener(
    'selectedcandidatepairchange',
    readPath,
  );
}

/** {@link Channel.iceResponses}: counts answers of the ICE agent at the other end to our checks, every few seconds. */
export async function countIceResponses(
  connection: RTCPeerConnection | null,
): Promise<number | null> {
  const stats = await connection?.getStats().catch(() => undefined);
  return stats ? iceResponseCountOf(stats) : null;
}
