import type { Channel, ChannelSource } from '#runtime/mesh/channel.ts';
import type { LoopbackSource } from '#runtime/mesh/loopback.ts';
import type { ManualClock } from './manual-clock.ts';

/** A loopback that notes whom it has to dial, and can be made unreachable. */
export class SpyChannelSource implements ChannelSource {
  readonly kind = 'loopback';
  readonly dialled: number[] = [];
  /** `late`: the dial has not finished yet. */
  reach: 'everybody' | 'nobody' | 'late' = 'everybody';
  /** Delay before an open channel is reported. Early messages of the other end wait in it. */
  openMs = 0;
  /** Of negotiations. */
  steps = 0;
  readonly #inner: LoopbackSource;
  readonly #clock: ManualClock;

  constructor(inner: LoopbackSource, clock: ManualClock) {
    this.#inner = inner;
    this.#clock = clock;
  }

  get self() {
    return this.#inner.self;
  }
  dial(peer: Parameters<ChannelSource['dial']>[0]) {
    this.dialled.push(this.#clock.now() - 1_000);
    if (this.reach === 'late') return 'dialing';
    return this.reach === 'everybody' ? this.#inner.dial(peer) : 'unreachable';
  }
  requestDial(peer: Parameters<ChannelSource['requestDial']>[0]): void {
    this.#inner.requestDial(peer);
  }
  onDialRequest(dialRequested: Parameters<ChannelSource['onDialRequest']>[0]): void {
    this.#inner.onDialRequest(dialRequested);
  }
  onChannel(opened: (channel: Channel) => void): void {
    this.#inner.onChannel((channel) => setTimeout(() => opened(channel), this.openMs));
  }
  onFailed(): void {}
  steppedAt(): number {
    return this.steps;
  }
  has(peer: Parameters<ChannelSource['has']>[0]): boolean {
    return this.#inner.has(peer);
  }
  connections(): number {
    return 0;
  }
  close(): void {
    this.#inner.close();
  }
}
