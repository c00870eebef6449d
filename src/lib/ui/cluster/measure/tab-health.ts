/** Collects the diagnostics for the inspector's section *Health of this tab*. */
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { ClusterState } from '#runtime/cluster/cluster-model.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';

/** Diagnostics of this tab, for troubleshooting. */
export interface TabHealth {
  /** Frames, envelopes or messages refused as malformed, oversized or hostile, by peer. */
  readonly refusedByPeer: readonly { readonly peer: string; readonly count: number }[];
  /** Trace events that this screen never saw: a busy replica sends only some of them. */
  readonly traceGaps: number;
  /** RTCPeerConnections this page made; Chromium refuses the 500th. */
  readonly connections: number;
  /** Whether the browser may evict this site's storage: `persisted` (no) or `best effort` (yes). */
  readonly storage: string;
}

export function tabHealthOf(
  session: ScreenSession,
  seats: ClusterState['seats'],
  storage: string,
): TabHealth {
  const links = session.links.all();
  return {
    refusedByPeer: [...session.links.refused].map(([peer, count]) => ({
      peer: session.moderation.names.has(peer) ? memberNameTag(peer) : peer.slice(0, 8),
      count,
    })),
    traceGaps: Object.values(seats).reduce((sum, { gaps }) => sum + gaps, 0),
    connections: links.reduce((sum, { connections }) => sum + connections, 0),
    storage,
  };
}
