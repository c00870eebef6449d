/** The stand-in for the library PeerJS: what the real `PeerServerConnection` and `PeerCall` use of it. */
import { EventEmitter } from 'node:events';
import type { Peer } from 'peerjs';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { ChannelAttempt, WebRtcDriver } from '#runtime/mesh/webrtc/channel-attempt.ts';
import {
  PeerServerConnection,
  type PeerIdClaimOptions,
  type PeerIdOutcome,
} from '#runtime/mesh/webrtc/peer-server-connection.ts';
import type { PeerMessage, PeerSocket, SimulatedPeerServer } from './peer-server.ts';
import type { SimulatedThread } from './thread.ts';

interface CallOptions {
  readonly connectionId: string;
  readonly metadata: { readonly member: MemberId };
}

/** A `DataConnection`, with its RTCPeerConnection and its RTCDataChannel. */
class SimulatedDataConnection extends EventEmitter {
  readonly attempt: ChannelAttempt;
  readonly metadata: CallOptions['metadata'];
  readonly peerConnection: object;
  readonly dataChannel: object;
  readonly peer: string;

  constructor(
    owner: SimulatedPeer,
    peer: string,
    options: CallOptions,
    role: 'dialling' | 'answering',
  ) {
    super();
    this.peer = peer;
    this.metadata = options.metadata;
    const attempt = owner.webRtc.start(
      { peer: options.metadata.member, id: options.connectionId, role, iceServers: [] },
      {
        made: () => undefined,
        signal: (sdp) => {
          if (sdp.type !== 'offer' && sdp.type !== 'answer') return;
          const payload = { ...options, type: 'data', sdp };
          owner.socket.send({ type: sdp.type.toUpperCase(), dst: peer, payload });
        },
        opened: () => {
          this.emit('open');
          attempt.onMessage((bytes) => this.emit('data', bytes.slice().buffer));
        },
        failed: () => this.emit('close'),
        over: () => this.emit('close'),
      },
    );
    this.attempt = attempt;
    this.peerConnection = {
      get localDescription() {
        return { sdp: `a=fingerprint:${attempt.binding}` };
      },
      getStats: async () => {
        const responsesReceived = (await attempt.iceResponses?.()) ?? null;
        const pair = { type: 'candidate-pair', state: 'succeeded', nominated: true };
        return new Map(responsesReceived === null ? [] : [['', { ...pair, responsesReceived }]]);
      },
    };
    this.dataChannel = {
      readyState: 'open',
      get bufferedAmount() {
        return attempt.bufferedAmount;
      },
      set bufferedAmountLowThreshold(bytes: number) {
        attempt.notifyBelow(bytes);
      },
      addEventListener: (_: 'bufferedamountlow', drained: () => void) => attempt.onDrain(drained),
      close: () => attempt.close(),
    };
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    this.attempt.send(bytes);
  }

  close(): void {
    this.attempt.close();
  }
}

class SimulatedPeer extends EventEmitter {
  readonly socket = Object.assign(new EventEmitter(), {
    send: (message: PeerMessage): void => this.#server.send(this.#wire, message),
  });
  readonly #wire: PeerSocket;
  readonly #connections = new Map<string, SimulatedDataConnection>();
  #isDisconnected = false;
  readonly #server: SimulatedPeerServer;
  readonly webRtc: WebRtcDriver;

  constructor(
    server: SimulatedPeerServer,
    page: SimulatedThread,
    webRtc: WebRtcDriver,
    claim: PeerSocket['claim'],
  ) {
    super();
    this.#server = server;
    this.webRtc = webRtc;
    this.#wire = server.connect(page, claim, (message) => {
      if (message === null) this.disconnect();
      else if (!this.#isDisconnected) this.socket.emit('message', message);
    });
    this.socket.on('message', (message: PeerMessage) => this.#onMessage(message));
    page.onEnd(() => server.disconnect(this.#wire));
  }

  connect(to: string, options: Omit<CallOptions, 'connectionId'>): SimulatedDataConnection {
    const connectionId = `dc_${this.#server.sockets.indexOf(this.#wire)}n${this.#connections.size}`;
    return this.#add(to, { ...options, connectionId }, 'dialling');
  }

  getConnection(peer: string, connectionId: string): SimulatedDataConnection | null {
    return this.#connections.get(`${peer} ${connectionId}`) ?? null;
  }

  disconnect(): void {
    if (this.#isDisconnected) return;
    this.#isDisconnected = true;
    this.#server.disconnect(this.#wire);
    this.emit('disconnected');
  }

  #add(
    peer: string,
    options: CallOptions,
    role: 'dialling' | 'answering',
  ): SimulatedDataConnection {
    const connection = new SimulatedDataConnection(this, peer, options, role);
    this.#connections.set(`${peer} ${options.connectionId}`, connection);
    return connection;
  }

  #onMessage({ type, src = '', payload }: PeerMessage): void {
    if (!payload?.sdp) return;
    if (type === 'OFFER')
      this.emit('connection', this.#add(src, payload as CallOptions, 'answering'));
    const signal = { type: type === 'OFFER' ? 'offer' : 'answer', sdp: payload.sdp.sdp } as const;
    this.getConnection(src, payload.connectionId)?.attempt.signal(signal);
  }
}

/** `MemberPlatform.claimPeerId` for a simulated page. */
export function claimSimulatedPeerId(
  server: SimulatedPeerServer,
  page: SimulatedThread,
  webRtc: WebRtcDriver,
  options: PeerIdClaimOptions,
): Promise<PeerIdOutcome> {
  const peer = new SimulatedPeer(server, page, webRtc, options) as unknown as Peer;
  return new Promise((resolve) => void new PeerServerConnection(peer, options, resolve));
}
