/** How a member reaches signaling and the other members: through the page's own server, or through a PeerServer. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ChannelSource } from '#runtime/mesh/channel.ts';
import { PathSource } from '#runtime/mesh/paths.ts';
import { RelaySource } from '#runtime/mesh/relay/relay.ts';
import { SimplePeerSource } from '#runtime/mesh/webrtc/simple-peer.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import { drawRoomCode, randomBelowOf } from '../epoch/draw.ts';
import { overWebSocket, type OpenSignalingLine } from './signaling-line.ts';
import type { Rendezvous } from './rendezvous.ts';
import { PeerServerConnector } from './peer-server-connector.ts';
import type { Seat } from '../seats/seats.ts';
import type { SignalingClient, SignalingEvent } from './signaling-client.ts';
import type { MemberPlatform } from '#runtime/platform/platform.ts';

export interface Connector {
  readonly open: OpenSignalingLine;
  /** Whether `member` can be the founder of the room with this code, as the signaling server says. */
  mayBeFounder(member: MemberId, code: string): boolean;
  /** The code of a room that `runner` will run, and that is not open yet. */
  codeFor(runner: MemberId): string;
  /** Handles what the signaling server says about members. */
  heed(event: SignalingEvent): void;
  /** Channels to the members that `signaling` announces. */
  source(signaling: SignalingClient): ChannelSource;
  /** Closes the connection to signaling. The channels stay open. */
  close(): void;
}

export interface ConnectorOptions {
  readonly platform: MemberPlatform;
  readonly seat: Seat;
  readonly clock: Clock;
  /** Clock for timeouts of others. */
  readonly patience: Clock;
}

export function connectorFor(
  rendezvous: Rendezvous,
  { platform, seat, clock, patience }: ConnectorOptions,
): Connector {
  if (rendezvous.via === 'peers')
    return new PeerServerConnector({ ...rendezvous, seat, clock, patience });
  return {
    open: overWebSocket(platform, rendezvous.url),
    mayBeFounder: () => true,
    codeFor: () => drawRoomCode(randomBelowOf(platform)),
    heed: () => undefined,
    source: (signaling) =>
      new PathSource(
        new SimplePeerSource(seat.id, signaling, patience, platform.webRtc),
        new RelaySource(seat.id, signaling, patience),
        patience,
      ),
    close: () => undefined,
  };
}
