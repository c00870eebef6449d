/** Combines several sources of channels. Each peer uses one of them, depending on the tab in which it runs. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Channel, ChannelSource } from './channel.ts';

export class RoutingChannelSource implements ChannelSource {
  readonly kind = 'tabs';
  readonly self: MemberId;
  readonly #sources: readonly [ChannelSource, ...ChannelSource[]];
  readonly #to: (peer: MemberId) => ChannelSource;

  /** @param to returns the source that leads to a peer now */
  constructor(
    sources: readonly [ChannelSource, ...ChannelSource[]],
    to: (peer: MemberId) => ChannelSource,
  ) {
    this.#sources = sources;
    this.#to = to;
    this.self = sources[0].self;
  }

  dial(peer: MemberId): 'dialing' | 'unreachable' {
    return this.#to(peer).dial(peer);
  }

  requestDial(peer: MemberId): void {
    this.#to(peer).requestDial(peer);
  }

  onDialRequest(dialRequested: (peer: MemberId) => void): void {
    for (const source of this.#sources) source.onDialRequest(dialRequested);
  }

  onChannel(opened: (channel: Channel) => void): void {
    for (const source of this.#sources) source.onChannel(opened);
  }

  onFailed(failed: (peer: MemberId, why: string) => void): void {
    for (const source of this.#sources) source.onFailed(failed);
  }

  steppedAt(peer: MemberId): number {
    return this.#to(peer).steppedAt?.(peer) ?? -Infinity;
  }

  reportStall(peer: MemberId): void {
    this.#to(peer).reportStall?.(peer);
  }

  onStallReport(reported: (peer: MemberId) => void): void {
    for (const source of this.#sources) source.onStallReport?.(reported);
  }

  avoidDirect(peer: MemberId): void {
    this.#to(peer).avoidDirect?.(peer);
  }

  has(peer: MemberId): boolean {
    return this.#to(peer).has(peer);
  }

  connections(peer: MemberId): number {
    return this.#to(peer).connections(peer);
  }

  close(): void {
    for (const source of this.#sources) source.close();
  }
}
