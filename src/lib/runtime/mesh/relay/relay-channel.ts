/**
 * A channel through a relay. At most {@link meshLimits.relayWindowBytes} are in flight: the other end acknowledges what
 * it has received, so that one slow pair fills neither the server nor this tab's connection to it.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { ChannelInbox, type Channel } from '../channel.ts';
import type { Bytes } from '../framing.ts';
import { meshLimits } from '../limits.ts';
import type { RelayCipher } from './relay-cipher.ts';
import type { LinkPath } from '../transport.ts';

/** The message type, which is the first byte of the decrypted content. */
const kind = { frame: 0, acked: 1, close: 2 } as const;
const ackFrameBytes = 5;
/** An acknowledgement is sent only after this many bytes. One for each frame would double a room's packets. */
const ackAfterBytes = meshLimits.relayWindowBytes / 8;
const noBytes = new Uint8Array();

export interface RelayChannelCallbacks {
  /** Sends encrypted bytes through the relay. */
  send(sealed: Bytes): void;
  /** The channel has ended, whichever side ended it. */
  over(): void;
}

export type RelayedPath = Extract<LinkPath, 'relayed' | 'carried'>;

export class RelayChannel implements Channel {
  readonly peer: MemberId;
  readonly path: RelayedPath;
  readonly #inbox = new ChannelInbox();
  #waiting: Uint8Array[] = [];
  #waitingBytes = 0;
  /**
   * Bytes of frames since the channel opened: sent, acknowledged by the other end, received, and acknowledged by us.
   */
  #sent = 0;
  #acked = 0;
  #read = 0;
  #lastAck = 0;
  #state: 'open' | 'closing' | 'closed' = 'open';
  #notifyBelow = 0;
  #drained: () => void = () => undefined;
  #closed: (why: string) => void = () => undefined;
  readonly #seal: RelayCipher;
  readonly #callbacks: RelayChannelCallbacks;

  constructor(
    { peer, path }: { readonly peer: MemberId; readonly path: RelayedPath },
    seal: RelayCipher,
    callbacks: RelayChannelCallbacks,
  ) {
    this.#seal = seal;
    this.#callbacks = callbacks;
    this.peer = peer;
    this.path = path;
  }

  get binding(): string {
    return this.#seal.binding;
  }

  /** Bytes that the other end has not acknowledged. Small amounts do not count: they may have arrived long ago. */
  get bufferedAmount(): number {
    const inFlight = this.#sent - this.#acked;
    return inFlight > 2 * ackAfterBytes ? this.#waitingBytes + inFlight : this.#waitingBytes;
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.#state !== 'open') return;
    this.#waiting.push(bytes);
    this.#waitingBytes += bytes.byteLength;
    this.#pump();
  }

  onMessage(receive: (bytes: Uint8Array) => void): void {
    this.#inbox.listen(receive);
  }

  onDrain(drained: () => void): void {
    this.#drained = drained;
  }

  notifyBelow(bytes: number): void {
    this.#notifyBelow = bytes;
  }

  onClose(closed: (why: string) => void): void {
    this.#closed = closed;
  }

  close(): void {
    if (this.#state !== 'open') return;
    this.#state = 'closing';
    this.#closeWhenEmpty();
  }

  /** Decrypts and handles a frame from the relay. */
  receive(sealed: Uint8Array): void {
    if (this.#state === 'closed') return;
    const plain = this.#seal.open(sealed);
    if (plain === null) return this.fail('a frame was changed, lost or repeated on its way');
    switch (plain[0]) {
      case kind.frame:
        return this.#onFrame(plain.subarray(1));
      case kind.acked:
        return this.#onAck(plain);
      case kind.close:
        return this.fail('the other side closed the channel');
      default:
        this.fail('the other side speaks another version');
    }
  }

  /** Ends the channel without notifying the other end. */
  fail(why: string): void {
    if (this.#state === 'closed') return;
    const wasOpen = this.#state === 'open';
    this.#end();
    if (wasOpen) this.#closed(why);
  }

  #pump(): void {
    let sent = 0;
    for (const frame of this.#waiting) {
      // Hold a frame back only if enough is in flight to trigger an acknowledgement. Otherwise it would wait for ever.
      const inFlight = this.#sent - this.#acked;
      if (inFlight >= ackAfterBytes && inFlight + frame.byteLength > meshLimits.relayWindowBytes)
        break;
      this.#sent += frame.byteLength;
      this.#waitingBytes -= frame.byteLength;
      sent++;
      this.#sendSealed(kind.frame, frame);
    }
    this.#waiting.splice(0, sent);
    this.#closeWhenEmpty();
  }

  #closeWhenEmpty(): void {
    if (this.#state !== 'closing' || this.#waitingBytes > 0) return;
    this.#sendSealed(kind.close, noBytes);
    this.#end();
  }

  #sendSealed(what: number, body: Uint8Array): void {
    const plain = new Uint8Array(1 + body.byteLength);
    plain[0] = what;
    plain.set(body, 1);
    this.#callbacks.send(this.#seal.seal(plain));
  }

  #onFrame(frame: Uint8Array): void {
    this.#read += frame.byteLength;
    if (this.#read - this.#lastAck >= ackAfterBytes) this.#sendAck();
    this.#inbox.receive(frame);
  }

  #sendAck(): void {
    this.#lastAck = this.#read;
    const body = new Uint8Array(ackFrameBytes - 1);
    new DataView(body.buffer).setUint32(0, this.#read >>> 0, true);
    this.#sendSealed(kind.acked, body);
  }

  #onAck(plain: Uint8Array): void {
    if (plain.byteLength !== ackFrameBytes)
      return this.fail('the other side speaks another version');
    const lastAck = new DataView(plain.buffer, plain.byteOffset).getUint32(1, true);
    // The counter wraps at 2^32. The difference is still correct, because at most one window is in flight.
    const more = (lastAck - (this.#acked >>> 0)) >>> 0;
    if (more > this.#sent - this.#acked) return this.fail('the other side took more than was sent');
    const before = this.bufferedAmount;
    this.#acked += more;
    this.#pump();
    if (before > this.#notifyBelow && this.bufferedAmount <= this.#notifyBelow) this.#drained();
  }

  #end(): void {
    this.#state = 'closed';
    this.#waiting = [];
    this.#waitingBytes = 0;
    this.#callbacks.over();
  }
}
