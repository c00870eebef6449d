/**
 * One attempt at an RTCDataChannel by simple-peer, and the resulting channel. simple-peer only negotiates: messages
 * bypass its Node stream, which would copy each into a Buffer and start a timer for it.
 */
import SimplePeer from 'simple-peer';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { ChannelInbox } from '../channel.ts';
import { dtlsBindingOf, countIceResponses, watchIcePath } from '../rtc-connection.ts';
import { meshLimits } from '../limits.ts';
import type { NegotiationStep } from '../signaling.ts';
import type { LinkPath } from '../transport.ts';
import type {
  ChannelAttempt,
  ChannelAttemptEvents,
  ChannelAttemptOptions,
  WebRtcDriver,
} from './channel-attempt.ts';
import { hasWebRtc } from './webrtc-support.ts';

export const simplePeerWebRtc: WebRtcDriver = {
  isAvailable: hasWebRtc,
  start: (options, events) => new SimplePeerAttempt(options, events),
};

class SimplePeerAttempt implements ChannelAttempt {
  readonly peer: MemberId;
  readonly id: string;
  readonly #role: ChannelAttemptOptions['role'];
  readonly #negotiator: SimplePeer.Instance;
  #connection: RTCPeerConnection | null = null;
  #wire: RTCDataChannel | null = null;
  #inbox = new ChannelInbox();
  #state: 'opening' | 'open' | 'closed' = 'opening';
  #why = 'the connection failed';
  #path: LinkPath | null = null;
  #closed: (why: string) => void = () => undefined;
  #drained: () => void = () => undefined;
  readonly #events: ChannelAttemptEvents;

  constructor(options: ChannelAttemptOptions, events: ChannelAttemptEvents) {
    this.#events = events;
    this.peer = options.peer;
    this.id = options.id;
    this.#role = options.role;
    this.#negotiator = new SimplePeer({
      initiator: options.role === 'dialling',
      channelName: 'synod',
      // The default channel is ordered and reliable. Losses come from faults.ts, so they can be shown and reproduced.
      channelConfig: {},
      trickle: true,
      config: { iceServers: [...options.iceServers] },
      wrtc: observed((connection) => this.#watch(connection)),
    });
    this.#adoptLater();
    this.#negotiator.on('signal', (signal) =>
      this.#events.signal(signal as NegotiationStep['signal']),
    );
    this.#negotiator.on('connect', () => this.#open());
    this.#negotiator.on('error', (error) => (this.#why = describe(error)));
    this.#negotiator.on('close', () => this.#fail(this.#why));
  }

  get isOpening(): boolean {
    return this.#state === 'opening';
  }

  signal(signal: NegotiationStep['signal']): void {
    const expected = this.#role === 'dialling' ? 'answer' : 'offer';
    if (this.#state === 'closed') return;
    if (signal.type !== 'candidate' && signal.type !== expected) return;
    try {
      this.#negotiator.signal(signal as SimplePeer.SignalData);
    } catch {
      // Ignore a candidate that the browser cannot read: others may work.
    }
  }

  get path(): LinkPath | null {
    return this.#path;
  }

  get binding(): string {
    return dtlsBindingOf(this.#connection);
  }

  get bufferedAmount(): number {
    return this.#wire?.bufferedAmount ?? 0;
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.#wire?.readyState !== 'open') return;
    try {
      this.#wire.send(bytes);
    } catch (error) {
      // `send` throws if Chromium's 16 MiB queue is full. That is far above our own limit, so give up the channel.
      this.#why = describe(error);
      this.#negotiator.destroy();
    }
  }

  onMessage(receive: (bytes: Uint8Array) => void): void {
    this.#inbox.listen(receive);
  }

  onDrain(drained: () => void): void {
    this.#drained = drained;
  }

  notifyBelow(bytes: number): void {
    if (this.#wire !== null) this.#wire.bufferedAmountLowThreshold = bytes;
  }

  onClose(closed: (why: string) => void): void {
    this.#closed = closed;
  }

  iceResponses(): Promise<number | null> {
    return countIceResponses(this.#connection);
  }

  close(): void {
    if (this.#state === 'closed') return;
    const wasOpen = this.#state === 'open';
    this.#state = 'closed';
    if (!wasOpen) return void this.#negotiator.destroy();
    // Closing the channel flushes it; destroying the connection at once would not.
    this.#wire?.close();
    setTimeout(() => this.#negotiator.destroy(), meshLimits.lingerMs);
    this.#events.over();
  }

  #watch(connection: RTCPeerConnection): void {
    this.#connection = connection;
    this.#events.made();
  }

  /** Takes the data channel over from simple-peer, right after simple-peer has set its own handlers. */
  #adoptLater(): void {
    const connection = this.#connection as
      | (RTCPeerConnection & { dialled?: RTCDataChannel })
      | null;
    if (connection === null) return;
    if (connection.dialled !== undefined) this.#adopt(connection.dialled);
    else connection.addEventListener('datachannel', ({ channel }) => this.#adopt(channel));
  }

  #adopt(wire: RTCDataChannel): void {
    if (this.#wire !== null) return;
    this.#wire = wire;
    wire.binaryType = 'arraybuffer';
    wire.onmessage = ({ data }: MessageEvent<unknown>) => {
      // Honest peers send only binary data. Turn a text message into an empty frame, which counts as malformed.
      this.#inbox.receive(data instanceof ArrayBuffer ? new Uint8Array(data) : new Uint8Array(0));
    };
    wire.onbufferedamountlow = () => this.#drained();
    wire.addEventListener('close', () => this.#fail('the other side closed the channel'));
  }

  #open(): void {
    if (this.#state !== 'opening') return;
    this.#state = 'open';
    watchIcePath(this.#connection, (path) => (this.#path = path));
    this.#events.opened(this);
  }

  #fail(why: string): void {
    const before = this.#state;
    if (before === 'closed') return;
    this.#state = 'closed';
    this.#negotiator.destroy();
    if (before === 'opening') return this.#events.failed(why);
    this.#events.over();
    this.#closed(why);
  }
}

/** Wraps the browser's WebRTC classes, so that we can access the connection and channel that simple-peer creates. */
function observed(made: (connection: RTCPeerConnection) => void) {
  class ObservedConnection extends RTCPeerConnection {
    dialled: RTCDataChannel | undefined;
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      made(this);
    }
    override createDataChannel(label: string, init?: RTCDataChannelInit): RTCDataChannel {
      this.dialled = super.createDataChannel(label, init);
      return this.dialled;
    }
  }
  return { RTCPeerConnection: ObservedConnection, RTCSessionDescription, RTCIceCandidate };
}

function describe(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : '';
  if (code === 'ERR_PC_CONSTRUCTOR') {
    return 'this browser refuses another connection: reload the page';
  }
  if (code === 'ERR_ICE_CONNECTION_FAILURE' || code === 'ERR_CONNECTION_FAILURE') {
    return 'no way through the network between the two devices';
  }
  // Use a fixed text, because the browser's own message may quote untrusted data from the peer.
  return 'the connection failed';
}
