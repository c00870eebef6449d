/**
 * The send queues of one channel, with a sliding window for each lane, like the streams of HTTP/2. A lane may send while
 * less than its window of its own bytes is in the channel's buffer. The buffer is FIFO. So each lane gets a share of the
 * channel however busy the others are, and no frame waits behind more than the windows of the other lanes.
 */
import { BufferShares } from './buffer-shares.ts';
import { ByteQueue } from './byte-queue.ts';
import type { Channel } from './channel.ts';
import type { Bytes } from './framing.ts';
import { meshLimits } from './limits.ts';
import type { FrameSectionKind, SendOutcome } from './transport.ts';

/** The lanes for sections. If several may send at once, they do so in this order. Each keeps the order of its frames. */
export const sectionLanes = ['room', 'work', 'carried', 'trace'] as const;
export type SectionLane = (typeof sectionLanes)[number];

export const laneOfKind: Readonly<Record<FrameSectionKind, SectionLane>> = {
  room: 'room',
  consensus: 'work',
  request: 'work',
  reply: 'work',
  relayed: 'work',
  carried: 'carried',
  trace: 'trace',
  relayedTrace: 'trace',
};

/** Pings and pongs have a window too, but no queue. */
type Lane = SectionLane | 'control';

export class LinkOutbox {
  readonly #queues: Readonly<Record<SectionLane, ByteQueue<Bytes>>> = {
    room: new ByteQueue(),
    work: new ByteQueue(),
    carried: new ByteQueue(),
    trace: new ByteQueue(),
  };
  readonly #shares = new BufferShares<Lane>(() => this.#channel.bufferedAmount);
  /** Sum of the bytes of the queues. */
  #waitingBytes = 0;
  sentFrames = 0;
  /** Frames dropped because a queue was full. */
  droppedFrames = 0;
  #channel: Channel;

  constructor(channel: Channel) {
    this.#channel = channel;
    channel.onDrain(() => this.pump());
  }

  /** Sends everything that is queued, and all later frames, on `channel`. */
  moveTo(channel: Channel): void {
    this.#channel.onDrain(() => undefined);
    this.#channel = channel;
    channel.onDrain(() => this.pump());
    this.pump();
  }

  /** Bytes queued here and in the channel. */
  get bufferedBytes(): number {
    return this.#waitingBytes + this.#channel.bufferedAmount;
  }

  /** Whether a trace would be sent at once. */
  get idle(): boolean {
    return this.#queues.trace.bytes === 0 && this.#isWindowOpen('trace');
  }

  /**
   * Sends or queues all of `frames`, or drops them all: part of a section is useless. Their size does not count, or
   * small sections could keep a large one out for ever.
   */
  push(lane: SectionLane, frames: readonly Bytes[]): SendOutcome {
    const queue = this.#queues[lane];
    const max = lane === 'trace' ? meshLimits.traceQueueBytesMax : meshLimits.queueBytesMax;
    if (queue.bytes >= max) {
      this.droppedFrames += frames.length;
      return 'backpressure';
    }
    for (const frame of frames) {
      queue.push(frame);
      this.#waitingBytes += frame.byteLength;
    }
    this.pump();
    const isBehind = lane === 'trace' && queue.bytes > 0;
    return isBehind || this.bufferedBytes >= meshLimits.highWaterBytes ? 'backpressure' : 'queued';
  }

  /** Sends a control frame, or drops it if its window is full: a late ping is useless. */
  pushControl(frame: Bytes): void {
    if (this.#isWindowOpen('control')) this.#send('control', frame);
  }

  /**
   * Moves waiting frames into the channel, as far as their windows allow. Runs on each send and each drain event, and
   * periodically in case one is missed.
   */
  pump(): void {
    for (const lane of sectionLanes) {
      const queue = this.#queues[lane];
      while (queue.head !== undefined && this.#isWindowOpen(lane)) {
        const frame = queue.head;
        queue.shift();
        this.#waitingBytes -= frame.byteLength;
        this.#send(lane, frame);
      }
    }
    // Refill when half of the buffer has left, so that it does not run empty while frames wait.
    if (this.#waitingBytes > 0) this.#channel.notifyBelow(this.#channel.bufferedAmount >>> 1);
  }

  #isWindowOpen(lane: Lane): boolean {
    return this.#shares.bytesOf(lane) < meshLimits.laneWindowBytes[lane];
  }

  #send(lane: Lane, frame: Bytes): void {
    this.sentFrames++;
    this.#shares.add(lane, frame.byteLength);
    this.#channel.send(frame);
  }
}
