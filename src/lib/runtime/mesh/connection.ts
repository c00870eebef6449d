/** What channels need of an RTCPeerConnection, whichever library negotiated it. */
import { meshLimits } from './limits.ts';
import { pathOf, pulseOf } from './webrtc/ice-path.ts';
import type { LinkPath } from './transport.ts';

/** Whether WebRTC exists: some browsers have it switched off, by policy or by a privacy setting. */
export const hasWebRtc = (): boolean => typeof RTCPeerConnection !== 'undefined';

/** {@link Channel.binding}: the DTLS fingerprints of both ends, in an order that both agree on. */
export function bindingOf(connection: RTCPeerConnection | null): string {
  const descriptions = [connection?.localDescription, connection?.remoteDescription];
  const found = descriptions.flatMap((description) => [
    ...(description?.sdp ?? '').matchAll(/^a=fingerprint:(\S+ \S+)/gm),
  ]);
  return [...new Set(found.map(([, print]) => (print ?? '').toLowerCase()))].sort().join(' ');
}

/** Calls `tell` with the path that ICE has chosen, and again when ICE chooses another. */
export function watchPath(
  connection: RTCPeerConnection | null,
  tell: (path: LinkPath) => void,
): void {
  const look = (): void => {
    void connection?.getStats().then(
      (stats) => {
        const path = pathOf(stats);
        if (path !== null) tell(path);
      },
      // A closed connection has no path.
      () => undefined,
    );
  };
  look();
  setTimeout(look, meshLimits.lateCandidateMs);
  // Firefox has `iceTransport` since version 125.
  connection?.sctp?.transport.iceTransport?.addEventListener('selectedcandidatepairchange', look);
}

/** {@link Channel.pulse}: counts answers of the ICE agent at the other end to our checks, every few seconds. */
export async function pulseThrough(connection: RTCPeerConnection | null): Promise<number | null> {
  const stats = await connection?.getStats().catch(() => undefined);
  return stats ? pulseOf(stats) : null;
}
