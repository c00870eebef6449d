import { ByteQueue } from './byte-queue.ts';

/**
 * Tells whose bytes are in a buffer that several senders share, so that each can have a window of its own. A channel
 * reports only their sum. But its buffer is FIFO, so it holds the bytes that were added last.
 */
export class BufferShares<Sender> {
  readonly #messages = new ByteQueue<{ readonly sender: Sender; readonly byteLength: number }>();
  readonly #bytes = new Map<Sender, number>();
  readonly #bufferedAmount: () => number;

  constructor(bufferedAmount: () => number) {
    this.#bufferedAmount = bufferedAmount;
  }

  /** Call it for each message, just before the channel gets it. */
  add(sender: Sender, byteLength: number): void {
    this.#bytes.set(sender, this.bytesOf(sender) + byteLength);
    this.#messages.push({ sender, byteLength });
  }

  /** The size of the messages of `sender` that have not left completely. */
  bytesOf(sender: Sender): number {
    this.#forgetSent();
    return this.#bytes.get(sender) ?? 0;
  }

  #forgetSent(): void {
    const messages = this.#messages;
    const buffered = this.#bufferedAmount();
    while (messages.head !== undefined && messages.bytes - messages.head.byteLength >= buffered) {
      const { sender, byteLength } = messages.head;
      this.#bytes.set(sender, (this.#bytes.get(sender) ?? 0) - byteLength);
      messages.shift();
    }
  }
}
