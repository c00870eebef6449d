/** How a member reaches signaling and the other members: through the page's own server, or through a PeerServer. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ChannelSource } from '#runtime/mesh/channel.ts';
import { BestPathSource } from '#runtime/mesh/best-path-source.ts';
import { RelaySource } from '#runtime/mesh/relay/relay-source.ts';
import { SimplePeerSource } from '#runtime/mesh/webrtc/simple-peer-source.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { signalingOverWebSocket, type OpenSignalingConnection } from './signaling-connection.ts';
import type { Rendezvous } from './rendezvous.ts';
import { PeerServerConnector } from './peer-server-connector.ts';
import type { Seat } from '../seats/seats.ts';
import type { SignalingClient, SignalingEvent } from './signaling-client.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';

export interface RoomConnector {
  readonly open: OpenSignalingConnection;
  /** Whether `member` can be the founder of the room with this code, as the signaling server says. */
  mayBeFounder(member: MemberId, code: string): boolean;
  /** Handles what the signaling server says about members. */
  onSignalingEvent(event: SignalingEvent): void;
  /** Channels to the members that `signaling` announces. */
  source(signaling: SignalingClient): ChannelSource;
  /** Closes the connection to signaling. The channels stay open. */
  close(): void;
}

export interface RoomConnectorOptions {
  readonly platform: MemberPlatform;
  readonly seat: Seat;
  readonly clock: Clock;
  /** The clock that measures timeouts of remote peers. */
  readonly timeoutClock: Clock;
}

export function roomConnectorFor(
  rendezvous: Rendezvous,
  { platform, seat, clock, timeoutClock }: RoomConnectorOptions,
): RoomConnector {
  if (rendezvous.via === 'peers')
    return new PeerServerConnector({ ...rendezvous, platform, seat, clock, timeoutClock });
  return {
    open: signalingOverWebSocket(platform, rendezvous.url, rendezvous.stunHost),
    mayBeFounder: () => true,
    onSignalingEvent: () => undefined,
    source: (signaling) =>
      new BestPathSource(
        new SimplePeerSource(seat.id, signaling, timeoutClock, platform.webRtc),
        new RelaySource(seat.id, signaling, timeoutClock),
        timeoutClock,
      ),
    close: () => undefined,
  };
}
