/**
 * Channels between members in one page, for bots and tests. Bytes arrive in order and in a later task, as from a
 * network. They are handed over, not copied.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { ChannelInbox, type Channel, type ChannelSource } from './channel.ts';

class LoopbackChannel implements Channel {
  readonly binding = '';
  readonly path = 'memory';
  bufferedAmount = 0;
  #other: LoopbackChannel | null = null;
  #inbox = new ChannelInbox();
  #notifyBelow = 0;
  #drained: () => void = () => undefined;
  #closed: ((why: string) => void) | null = null;
  readonly peer: MemberId;
  readonly #hub: LoopbackHub;

  constructor(peer: MemberId, hub: LoopbackHub) {
    this.peer = peer;
    this.#hub = hub;
  }

  static pair(a: MemberId, b: MemberId, hub: LoopbackHub): [LoopbackChannel, LoopbackChannel] {
    const atA = new LoopbackChannel(b, hub);
    const atB = new LoopbackChannel(a, hub);
    atA.#other = atB;
    atB.#other = atA;
    return [atA, atB];
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.#other === null) return;
    const other = this.#other;
    // Read the size now: the receiver may transfer the buffer to a worker, and its length is then 0.
    const size = bytes.byteLength;
    this.bufferedAmount += size;
    this.#hub.later(() => {
      const before = this.bufferedAmount;
      this.bufferedAmount -= size;
      if (other.#other !== null) other.#inbox.receive(bytes);
      if (before > this.#notifyBelow && this.bufferedAmount <= this.#notifyBelow) this.#drained();
    });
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

  get isOpen(): boolean {
    return this.#other !== null;
  }

  close(): void {
    const other = this.#other;
    this.#other = null;
    if (other !== null) this.#hub.later(() => other.#fail('the other side closed the channel'));
  }

  /** Ends both sides, like a dead network. */
  sever(): void {
    const other = this.#other;
    this.#fail('the channel failed');
    if (other !== null) this.#hub.later(() => other.#fail('the channel failed'));
  }

  #fail(why: string): void {
    if (this.#other === null) return;
    this.#other = null;
    this.#closed?.(why);
  }
}

class LoopbackSource implements ChannelSource {
  readonly kind = 'loopback';
  #opened: (channel: Channel) => void = () => undefined;
  #dialRequested: (peer: MemberId) => void = () => undefined;
  #channels = new Set<LoopbackChannel>();
  readonly self: MemberId;
  readonly #hub: LoopbackHub;

  constructor(self: MemberId, hub: LoopbackHub) {
    this.self = self;
    this.#hub = hub;
  }

  dial(peer: MemberId): 'dialing' | 'unreachable' {
    const other = this.#hub.member(peer);
    if (other === undefined || other === this) return 'unreachable';
    const [mine, theirs] = LoopbackChannel.pair(this.self, peer, this.#hub);
    this.#hub.later(() => other.#open(theirs));
    this.#hub.later(() => this.#open(mine));
    return 'dialing';
  }

  requestDial(peer: MemberId): void {
    const other = this.#hub.member(peer);
    if (other !== undefined) this.#hub.later(() => other.#dialRequested(this.self));
  }

  onDialRequest(dialRequested: (peer: MemberId) => void): void {
    this.#dialRequested = dialRequested;
  }

  #open(channel: LoopbackChannel): void {
    for (const old of this.#channels) if (!old.isOpen) this.#channels.delete(old);
    this.#channels.add(channel);
    this.#opened(channel);
  }

  onChannel(opened: (channel: Channel) => void): void {
    this.#opened = opened;
  }

  /** Ignores the callback, because an in-memory channel never fails to open. */
  onFailed(): void {}

  has(peer: MemberId): boolean {
    return [...this.#channels].some((channel) => channel.peer === peer && channel.isOpen);
  }

  connections(): number {
    return 0;
  }

  close(): void {
    this.#hub.forget(this);
    for (const channel of this.#channels) channel.close();
    this.#channels.clear();
  }

  /** Breaks every channel of this member without a bye, like a dead network. */
  sever(): void {
    const channels = [...this.#channels];
    this.#channels.clear();
    for (const channel of channels) channel.sever();
  }
}
export type { LoopbackSource };

/** Connects the members of one page. */
export class LoopbackHub {
  #members = new Map<MemberId, LoopbackSource>();
  #tasks: (() => void)[] = [];
  /** The hub schedules tasks by posting to this port, because browsers throttle timers but not messages. */
  readonly #wire: MessagePort;

  constructor([near, far]: readonly [MessagePort, MessagePort]) {
    this.#wire = near;
    far.onmessage = () => this.#run();
  }

  /** The source of channels for `self`. It replaces an earlier source with the same id, as a reload does. */
  source(self: MemberId): LoopbackSource {
    const source = new LoopbackSource(self, this);
    this.#members.set(self, source);
    return source;
  }

  member(id: MemberId): LoopbackSource | undefined {
    return this.#members.get(id);
  }

  forget(source: LoopbackSource): void {
    if (this.#members.get(source.self) === source) this.#members.delete(source.self);
  }

  /** Runs `task` in a later turn of the event loop, in order. Timers and painting can run in between. */
  later(task: () => void): void {
    this.#tasks.push(task);
    if (this.#tasks.length === 1) this.#wire.postMessage(null);
  }

  #run(): void {
    const tasks = this.#tasks;
    this.#tasks = [];
    let done = 0;
    try {
      for (const task of tasks) {
        done++;
        task();
      }
    } finally {
      // A receiver that throws must not lose what was sent to the others.
      if (done < tasks.length) {
        this.#tasks = [...tasks.slice(done), ...this.#tasks];
        this.#wire.postMessage(null);
      }
    }
  }
}
