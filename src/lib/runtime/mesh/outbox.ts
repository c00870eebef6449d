/**
 * The send queue of one channel. It keeps the channel's buffer small, so that urgent frames can overtake the rest. A
 * trace is sent only when that buffer is empty.
 */
import type { Channel } from './channel.ts';
import type { Bytes } from './framing.ts';
import { meshLimits } from './limits.ts';
import type { FrameSectionKind, SendOutcome } from './transport.ts';

/** The send queues of a link, the most urgent first. Each lane keeps the order of its frames. */
export const priorityLanes = ['room', 'work', 'trace'] as const;
export type PriorityLane = (typeof priorityLanes)[number];

export function priorityLaneOf(kind: FrameSectionKind): PriorityLane {
  if (kind === 'room') return 'room';
  return kind === 'trace' || kind === 'relayedTrace' ? 'trace' : 'work';
}

/** A FIFO queue that removes its head without moving the rest. */
class Queue {
  #frames: Bytes[] = [];
  #head = 0;
  bytes = 0;

  get head(): Bytes | undefined {
    return this.#frames[this.#head];
  }

  push(frame: Bytes): void {
    this.#frames.push(frame);
    this.bytes += frame.byteLength;
  }

  shift(): void {
    this.bytes -= this.head?.byteLength ?? 0;
    this.#head++;
    if (this.#head * 2 < this.#frames.length) return;
    this.#frames = this.#frames.slice(this.#head);
    this.#head = 0;
  }
}

export class LinkOutbox {
  #queues: Readonly<Record<PriorityLane, Queue>> = {
    room: new Queue(),
    work: new Queue(),
    trace: new Queue(),
  };
  /** Sum of the bytes of the queues. */
  #waiting = 0;
  sentFrames = 0;
  /** Frames dropped because a queue was full. */
  droppedFrames = 0;

  constructor(private channel: Channel) {
    channel.onDrain(() => this.pump());
  }

  /** Sends everything that is queued, and all later frames, on `channel`. */
  moveTo(channel: Channel): void {
    this.channel.onDrain(() => undefined);
    this.channel = channel;
    channel.onDrain(() => this.pump());
    this.pump();
  }

  /** Bytes queued here and in the channel. */
  get bufferedBytes(): number {
    return this.#waiting + this.channel.bufferedAmount;
  }

  /** Whether a trace would be sent at once. */
  get idle(): boolean {
    return this.#waiting === 0 && this.channel.bufferedAmount === 0;
  }

  /** Sends or queues all of `frames`, or drops them all: part of a section is useless. */
  push(lane: PriorityLane, frames: readonly Bytes[]): SendOutcome {
    if (this.#waiting === 0 && frames.length === 1 && this.#mayLeave(lane)) {
      // The usual case: one frame, nothing before it, straight to the channel.
      this.#send(frames[0] as Bytes);
      return this.#outcome();
    }
    const queue = this.#queues[lane];
    const size = frames.reduce((sum, frame) => sum + frame.byteLength, 0);
    const max = lane === 'trace' ? meshLimits.traceQueueBytesMax : meshLimits.queueBytesMax;
    if (queue.bytes + size > max) {
      this.droppedFrames += frames.length;
      return 'backpressure';
    }
    for (const frame of frames) queue.push(frame);
    this.#waiting += size;
    this.pump();
    return lane === 'trace' && queue.bytes > 0 ? 'backpressure' : this.#outcome();
  }

  /** Sends a control frame, past every queue. Drops it if the channel is full: a late ping is useless. */
  pushControl(frame: Bytes): void {
    if (this.channel.bufferedAmount < meshLimits.channelBytesMax) this.#send(frame);
  }

  #mayLeave(lane: PriorityLane): boolean {
    const buffered = this.channel.bufferedAmount;
    return lane === 'trace' ? buffered === 0 : buffered < meshLimits.channelBytesMax;
  }

  /**
   * Moves queued frames into the channel, up to its buffer limit. Runs on each drain event, and periodically in case
   * one is missed.
   */
  pump(): void {
    for (const lane of priorityLanes) {
      const queue = this.#queues[lane];
      while (queue.head !== undefined && this.#mayLeave(lane)) {
        const frame = queue.head;
        queue.shift();
        this.#waiting -= frame.byteLength;
        this.#send(frame);
      }
    }
    if (this.#waiting === 0) return;
    const onlyTraces = this.#waiting === this.#queues.trace.bytes;
    this.channel.notifyBelow(onlyTraces ? 0 : meshLimits.channelRefillBytes);
  }

  #send(frame: Bytes): void {
    this.sentFrames++;
    this.channel.send(frame);
  }

  #outcome(): SendOutcome {
    return this.bufferedBytes < meshLimits.highWaterBytes ? 'queued' : 'backpressure';
  }
}
