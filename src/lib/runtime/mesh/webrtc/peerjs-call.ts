/** One data channel by PeerJS. PeerJS only negotiates: `serialization: 'raw'` turns off its message encoding. */
import type { DataConnection } from 'peerjs';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { ChannelInbox } from '../channel.ts';
import { dtlsBindingOf, countIceResponses, watchIcePath } from '../rtc-connection.ts';
import { meshLimits } from '../limits.ts';
import type { LinkPath } from '../transport.ts';

const unreachable = 'no way through the network between the two devices';

/** One PeerJS data connection. If `peer`, the other end's claimed member id, is set, it is a {@link Channel}. */
export class PeerCall<P extends MemberId | null = MemberId | null> {
  readonly #connection: DataConnection;
  /** Our own references, because PeerJS clears its connection and its data channel on close. */
  readonly #rtc: RTCPeerConnection;
  #wire: RTCDataChannel | null = null;
  #inbox = new ChannelInbox();
  #state: 'opening' | 'open' | 'closed' = 'opening';
  #path: LinkPath | null = null;
  #opened: () => void = () => undefined;
  #failed: (why: string) => void = () => undefined;
  #over: () => void = () => undefined;
  #closed: (why: string) => void = () => undefined;
  #drained: () => void = () => undefined;
  readonly peer: P;

  constructor(peer: P, connection: DataConnection) {
    this.peer = peer;
    this.#connection = connection;
    this.#rtc = connection.peerConnection;
    connection.on('data', (data) => {
      // Honest peers send only binary data. Turn a text message into an empty frame, which counts as malformed.
      this.#inbox.receive(data instanceof ArrayBuffer ? new Uint8Array(data) : new Uint8Array(0));
    });
    connection.on('open', () => this.#open());
    connection.on('close', () => this.fail('the other side closed the channel'));
    // ICE has given up, or the other end closed the connection without a bye.
    connection.on('error', () => this.fail(unreachable));
  }

  get isOpening(): boolean {
    return this.#state === 'opening';
  }

  get path(): LinkPath | null {
    return this.#path;
  }

  get binding(): string {
    return dtlsBindingOf(this.#rtc);
  }

  get bufferedAmount(): number {
    return this.#wire?.bufferedAmount ?? 0;
  }

  /** Events: `opened`, or `failed` with a reason. After `opened`, `over` follows once, whichever side ends the call. */
  watch(events: { opened(): void; failed(why: string): void; over(): void }): void {
    this.#opened = () => events.opened();
    this.#failed = (why) => events.failed(why);
    this.#over = () => events.over();
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    // PeerJS closes the channel if the browser's own queue is full. That limit is far above ours.
    if (this.#wire?.readyState === 'open') void this.#connection.send(bytes);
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
    return countIceResponses(this.#rtc);
  }

  /** Sends what is still buffered, then closes. Does not call `onClose`. */
  close(): void {
    const before = this.#state;
    if (before === 'closed') return;
    this.#state = 'closed';
    if (before === 'opening') return this.#connection.close();
    // Closing the channel flushes it; closing the connection at once would not.
    this.#wire?.close();
    setTimeout(() => this.#connection.close(), meshLimits.lingerMs);
    this.#over();
  }

  /** Closes the call, and reports `why` to its `failed` callback, or to `onClose` if it was already open. */
  fail(why: string): void {
    const before = this.#state;
    if (before === 'closed') return;
    this.#state = 'closed';
    this.#connection.close();
    if (before === 'opening') return this.#failed(why);
    this.#over();
    this.#closed(why);
  }

  #open(): void {
    if (this.#state !== 'opening') return;
    this.#state = 'open';
    this.#wire = this.#connection.dataChannel;
    this.#wire.addEventListener('bufferedamountlow', () => this.#drained());
    watchIcePath(this.#rtc, (path) => (this.#path = path));
    this.#opened();
  }
}
