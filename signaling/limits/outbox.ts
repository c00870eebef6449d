/**
 * The send queue of one socket. Any member can send faster than a phone reads, so each sender has a quota, beyond which
 * its messages are dropped. A flood therefore cannot get the receiver disconnected.
 */
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';

export const outboxLimits = {
  /** Queued bytes per sender. An honest tab has at most 48 KiB of frames in flight to a peer, and a few signals. */
  senderBytesMax: 256 * 1_024,
  /** The limit on queued bytes from all senders, against Sybil floods: three times the signals of a full room. */
  forwardedBytesMax: 4 * 1_048_576,
  /**
   * A separate quota for the hall, large enough for one frame per guest. Each guest can always queue one frame, so a
   * flood cannot keep a vote from a slow facilitator.
   */
  hallBytesMax: 4 * 1_048_576,
  /** A guest may queue more than one frame only while the whole hall has less than this queued. */
  hallSpareBytes: 256 * 1_024,
  /** The limit including the server's own messages. A tab that exceeds it has stopped reading, and is disconnected. */
  bytesMax: 6 * 1_048_576,
} as const;

/** The memory that a queued message needs in addition to its payload. */
const overheadBytes = 256;

/** A frame may be a view into a 64 KiB read buffer. Queueing a copy lets that buffer be freed. */
export function copyFrameIfShared(frame: Buffer): Buffer {
  if (frame.length === frame.buffer.byteLength) return frame;
  const copy = Buffer.allocUnsafeSlow(frame.length);
  frame.copy(copy);
  return copy;
}

export class SocketOutbox {
  #waitingBytes = 0;
  /** The part of `#waitingBytes` that came from hall guests. */
  #hallBytes = 0;
  readonly #bySender = new Map<string, number>();
  readonly #socket: WebSocket;
  readonly #stream: Duplex;
  readonly #onSent: (bytes: number) => void;

  /**
   * @param stream the connection under `socket`
   * @param onSent called with the size of each message that is not dropped
   */
  constructor(socket: WebSocket, stream: Duplex, onSent: (bytes: number) => void) {
    this.#socket = socket;
    this.#stream = stream;
    this.#onSent = onSent;
  }

  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  /** Sends a message from the server itself. Returns `false` if the tab has stopped reading. Never throws. */
  send(data: string | Buffer): boolean {
    if (this.#waitingBytes - this.#hallBytes > outboxLimits.bytesMax) return false;
    this.#write(data, () => undefined);
    return true;
  }

  /** Forwards a message from `sender`. Drops it and returns `false` if a quota is exceeded. Never throws. */
  forward(sender: string, data: string | Buffer): boolean {
    const isOver =
      (this.#bySender.get(sender) ?? 0) > outboxLimits.senderBytesMax ||
      this.#waitingBytes - this.#hallBytes > outboxLimits.forwardedBytesMax;
    if (isOver) return false;
    this.#write(data, (change) => this.#count(sender, change));
    return true;
  }

  /** Like {@link forward}, but uses the hall's quota. */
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

  #write(data: string | Buffer, onQueuedBytes: (bytes: number) => void): void {
    if (this.#socket.readyState !== this.#socket.OPEN) return;
    const bytes = Buffer.byteLength(data) + overheadBytes;
    this.#onSent(bytes - overheadBytes);
    this.#waitingBytes += bytes;
    onQueuedBytes(bytes);
    // Batch all sends of this tick into one write, because the system call dominates the cost of a small frame.
    if (this.#stream.writableCorked === 0) {
      this.#stream.cork();
      process.nextTick(() => this.#stream.uncork());
    }
    // The callback ignores write errors, because a failed socket also emits a close event.
    this.#socket.send(typeof data === 'string' ? data : copyFrameIfShared(data), () => {
      this.#waitingBytes -= bytes;
      onQueuedBytes(-bytes);
    });
  }
}

interface Reader {
  readonly outbox: SocketOutbox;
}

/** The limit for all outboxes together. Thousands of sockets could each stay just below their own limit. */
export const outboxBytesMax = 256 * 1_048_576;

export function totalWaitingBytes(readers: Iterable<Reader>): number {
  let bytes = 0;
  for (const { outbox } of readers) bytes += outbox.waitingBytes;
  return bytes;
}

/** Picks the readers to disconnect, fullest outbox first, until at most `bytesMax` remain queued. */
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
