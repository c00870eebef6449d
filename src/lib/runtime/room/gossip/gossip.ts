/**
 * Lazy push, as in Plumtree and GossipSub: a tab announces a large message, and a peer that lacks it asks one of the
 * announcers. If each of 31 seats sent a room config to all others, it would fill a classroom's Wi-Fi for three seconds.
 *
 * No peer is trusted. An announcement allows one answer, so requests cannot amplify. A made-up announcement causes a
 * request only to those who sent it. Announcers that do not deliver cost one timeout each time their number doubles.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { RoomMessage } from '../messages.ts';
import type { GossipSummary } from './messages.ts';

/** How long a tab waits for a message before it asks twice as many other announcers, in ms. */
export const gossipTimeoutMs = 1_000;

export interface GossipItem {
  readonly summary: GossipSummary;
  readonly message: RoomMessage;
}

export interface GossipOptions {
  readonly clock: Pick<Clock, 'setTimeout'>;
  readonly linked: () => readonly MemberId[];
  readonly send: (to: MemberId, message: RoomMessage) => void;
  /** All that this tab offers now. */
  readonly items: () => readonly GossipItem[];
  /**
   * Records what a summary says about its sender, and returns whether this tab lacks the message. It is called again
   * while that sender waits to be asked.
   */
  readonly onSummary: (from: MemberId, summary: GossipSummary) => boolean;
}

/** A tab has at most one item for each topic. */
const gossipTopicOf = (summary: GossipSummary): string =>
  summary.type === 'evidence' ? `evidence ${summary.conviction}` : summary.type;

export class Gossip {
  readonly #options: GossipOptions;
  /** By peer: the topics that were announced to it, and that it has not asked for since. */
  readonly #announced = new MemberMap<Set<string>>();
  /**
   * By summary of a requested message: the announcers that were not asked yet, the earliest first. An entry ends when
   * none is left, so the rate limit of announcements bounds this map.
   */
  readonly #unasked = new Map<string, Set<MemberId>>();

  constructor(options: GossipOptions) {
    this.#options = options;
  }

  /** Announces a new item over all links, except those to the given peers. */
  announce(summary: GossipSummary, except: readonly MemberId[] = []): void {
    const { linked, send } = this.#options;
    for (const peer of linked()) {
      if (!except.includes(peer)) send(peer, this.#announcementFor(peer, summary));
    }
  }

  /** The announcements of all items, to send over a new link to `peer`. */
  catchUpMessages(peer: MemberId): readonly RoomMessage[] {
    this.#announced.delete(peer);
    return this.#options.items().map(({ summary }) => this.#announcementFor(peer, summary));
  }

  onAnnouncement(from: MemberId, summary: GossipSummary): void {
    const key = JSON.stringify(summary);
    const unasked = this.#unasked.get(key);
    if (!this.#options.onSummary(from, summary)) return;
    if (unasked) return void unasked.add(from);
    this.#unasked.set(key, new Set([from]));
    this.#ask(summary, 1);
  }

  onWanted(from: MemberId, summary: GossipSummary): void {
    const { items, send } = this.#options;
    const topic = gossipTopicOf(summary);
    if (!this.#announced.get(from)?.delete(topic)) return;
    const item = items().find((one) => gossipTopicOf(one.summary) === topic);
    if (item) send(from, item.message);
  }

  #announcementFor(peer: MemberId, summary: GossipSummary): RoomMessage {
    this.#announced.getOrCreate(peer, () => new Set()).add(gossipTopicOf(summary));
    return { type: 'announcement', summary };
  }

  /** Asks the next `count` announcers, unless the message has arrived. */
  #ask(summary: GossipSummary, count: number): void {
    const { clock, send, onSummary } = this.#options;
    const key = JSON.stringify(summary);
    const peers = [...(this.#unasked.get(key) ?? [])].filter((peer) => onSummary(peer, summary));
    if (peers.length === 0) return void this.#unasked.delete(key);
    this.#unasked.set(key, new Set(peers.slice(count)));
    for (const peer of peers.slice(0, count)) send(peer, { type: 'announcedWanted', summary });
    clock.setTimeout(() => this.#ask(summary, 2 * count), gossipTimeoutMs);
  }
}
