import { ChannelInbox, type Channel } from '#runtime/mesh/channel.ts';
import { newTestKeys } from './test-member.ts';

/** A channel controlled by the test: what is sent stays in its buffer until the test releases it. */
export class ManualChannel implements Channel {
  readonly peer = newTestKeys().id;
  readonly binding = '';
  readonly path = 'memory';
  readonly sent: Uint8Array[] = [];
  bufferedAmount = 0;
  closed = false;
  threshold = 0;
  inbox = new ChannelInbox();
  drained: () => void = () => undefined;

  send(bytes: Uint8Array<ArrayBuffer>): void {
    this.sent.push(bytes);
    this.bufferedAmount += bytes.byteLength;
  }
  onMessage(receive: (bytes: Uint8Array) => void): void {
    this.inbox.listen(receive);
  }
  onDrain(drained: () => void): void {
    this.drained = drained;
  }
  notifyBelow(bytes: number): void {
    this.threshold = bytes;
  }
  onClose(): void {}
  close(): void {
    this.closed = true;
  }
  /** Number of answers of the network stack at the other end, if it answers. */
  answers: number | null = null;
  iceResponses(): Promise<number | null> {
    return Promise.resolve(this.answers);
  }
  /** Sends everything in the buffer. */
  drain(): void {
    this.bufferedAmount = 0;
    this.drained();
  }
  /** Sends all but `bytes`. Like a browser, it reports that only if the buffer falls to the threshold. */
  drainTo(bytes: number): void {
    const wasAbove = this.bufferedAmount > this.threshold;
    this.bufferedAmount = bytes;
    if (wasAbove && bytes <= this.threshold) this.drained();
  }
}
