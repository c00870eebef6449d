/**
 * What waits for one socket to read it. Anybody in a room can send faster than a phone reads. So what others send is
 * dropped when too much of it waits, the flooder's first, and it can never get the reader cut off.
 */
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

export const outboxLimits = {
  /** Of one sender. An honest tab has at most 48 KiB of frames in flight to another, and a few signals. */
  senderBytesMax: 256 * 1_024,
  /** Of all senders. All introductions of a full room fit in three times. Stops a flooder with many keys. */
  forwardedBytesMax: 4 * 1_048_576,
  /**
   * What waits from the hall counts apart from all that. A guest's frame passes if no other of that guest waits. So
   * flooders cannot keep a vote from a slow facilitator. This much is enough for one frame of each guest.
   */
  hallBytesMax: 4 * 1_048_576,
  /** Further frames of a guest pass only while less than this waits from the whole hall. */
  hallSpareBytes: 256 * 1_024,
  /** With the server's own messages. Beyond this the tab has stopped reading, and must not fill the memory. */
  bytesMax: 6 * 1_048_576,
} as const;

/** The memory of a waiting message besides its bytes. */
const overheadBytes = 256;

/** A frame is a part of a whole TCP read, and would keep all 64 KiB of that in memory while it waits. */
export function copyFrameIfShared(frame: Buffer): Buffer {
  if (frame.length === frame.buffer.byteLength) return frame;
  const copy = Buffer.allocUnsafeSlow(frame.length);
  frame.copy(copy);
  return copy;
}

export class SocketOutbox {
  #waitingBytes = 0;
  /** The part of them that guests in the hall have sent. */
  #hallBytes = 0;
  readonly #bySender = new Map<string, number>();

  /**
   * @param stream the connection under `socket`
   * @param sent called with the size of each message that is not dropped
   */
  constructor(
    private readonly socket: WebSocket,
    private readonly stream: Duplex,
    private readonly sent: (bytes: number) => void,
  ) {}

  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  /** Sends a message of the server itself. `false`: the tab has stopped reading. Never throws. */
  send(data: string | Buffer): boolean {
    if (this.#waitingBytes - this.#hallBytes > outboxLimits.bytesMax) return false;
    this.#write(data, () => undefined);
    return true;
  }

  /** Forwards a message of `sender`. `false`: it was dropped. Never throws. */
  forward(sender: string, data: string | Buffer): boolean {
    const isOver =
      (this.#bySender.get(sender) ?? 0) > outboxLimits.senderBytesMax ||
      this.#waitingBytes - this.#hallBytes > outboxLimits.forwardedBytesMax;
    if (isOver) return false;
    this.#write(data, (change) => this.#count(sender, change));
    return true;
  }

  /** The same for a frame of a guest in the hall. */
  forwardFromHall(sender: string, frame: Buffer): boolean {
    const { hallBytesMax, hallSpareBytes } = outboxLimits;
    if (this.#hallBytes > (this.#bySender.has(sender) ? hallSpareBytes : hallBytesMax))
      return false;
    this.#write(frame, (change) => {
      this.#hallBytes += change;
      this.#count(sender, change);
    });
    return true;
  }

  #count(sender: string, change: number): void {
    const bytes = (this.#bySender.get(sender) ?? 0) + change;
    if (bytes > 0) this.#bySender.set(sender, bytes);
    else this.#bySender.delete(sender);
  }

  #write(data: string | Buffer, changed: (bytes: number) => void): void {
    if (this.socket.readyState !== this.socket.OPEN) return;
    const bytes = Buffer.byteLength(data) + overheadBytes;
    this.sent(bytes - overheadBytes);
    this.#waitingBytes += bytes;
    changed(bytes);
    // What one turn sends to a socket goes out in one write: a write costs more than all else about a small frame.
    if (this.stream.writableCorked === 0) {
      this.stream.cork();
      process.nextTick(() => this.stream.uncork());
    }
    // If the socket fails during the write, its close event follows.
    this.socket.send(typeof data === 'string' ? data : copyFrameIfShared(data), () => {
      this.#waitingBytes -= bytes;
      changed(-bytes);
    });
  }
}

interface Reader {
  readonly outbox: SocketOutbox;
}

/** Bytes that may wait for all sockets together: thousands may stop reading, each just below its own limit. */
export const outboxBytesMax = 256 * 1_048_576;

export function totalWaitingBytes(readers: Iterable<Reader>): number {
  let bytes = 0;
  for (const { outbox } of readers) bytes += outbox.waitingBytes;
  return bytes;
}

/** The readers with the fullest outboxes, without which all others together hold at most `bytesMax`. */
export function readersToEvict<T extends Reader>(readers: Iterable<T>, bytesMax: number): T[] {
  const all = [...readers];
  let waiting = totalWaitingBytes(all);
  if (waiting <= bytesMax) return [];
  all.sort((a, b) => b.outbox.waitingBytes - a.outbox.waitingBytes);
  return all.filter(({ outbox }) => {
    const isTooMuch = waiting > bytesMax;
    waiting -= outbox.waitingBytes;
    return isTooMuch;
  });
}
