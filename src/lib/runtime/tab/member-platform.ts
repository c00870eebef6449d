/** The platform of a member's page. A browser implements it in browser-member.ts. */
import type { WebRtcDriver } from '#runtime/mesh/webrtc/channel-attempt.ts';
import type {
  PeerIdClaimOptions,
  PeerIdOutcome,
} from '#runtime/mesh/webrtc/peer-server-connection.ts';
import type { PagePlatform, WorkerHandle } from '#runtime/platform/platform.ts';

export type WorkerKind = 'clock' | 'replica' | 'client' | 'history';

/** What a device can do, as the lobby shows it. */
export interface DeviceCapabilities {
  readonly webRtc: boolean;
  readonly candidates: ('host' | 'srflx' | 'relay')[];
  /** A secure context: https or localhost. */
  readonly secure: boolean;
  /** The browser promised not to clear its storage. */
  readonly persisted: boolean;
}

/** The services that a member's page adds: workers and WebRTC. Their code is loaded only for members. */
export interface MemberPlatform extends PagePlatform {
  startWorker(program: WorkerKind): WorkerHandle;
  /** Two connected ports, which can be given to workers. */
  createPorts(): readonly [MessagePort, MessagePort];
  readonly webRtc: WebRtcDriver;
  /** Connects to a PeerServer. */
  claimPeerId(options: PeerIdClaimOptions): Promise<PeerIdOutcome>;
  deviceCapabilities(iceServers: readonly RTCIceServer[]): Promise<DeviceCapabilities>;
}
