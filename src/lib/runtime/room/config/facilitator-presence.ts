/**
 * A failure detector for the facilitators. It trusts only this tab's links, the facilitators' own messages and the
 * server's list, so no guest can fake their presence. Their absence gives nobody extra rights.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { MeshTransport } from '#runtime/mesh/transport.ts';
import type { Clock } from '#runtime/platform/clock.ts';

/** A room counts as abandoned after this long without a facilitator, in ms. A reload takes a slow phone ten seconds. */
export const roomAbandonedAfterMs = 20_000;
/** The timeout in a relayed room, where each facilitator broadcasts every 5 s. It tolerates one lost message. */
const relayedSilenceMs = 12_000;
/** A facilitator who reconnects delivers its earlier orders within this time. */
const returnMs = 5_000;
/** A longer gap between two ticks means that this tab was suspended, so its presence data is stale. */
const standstillMs = 5_000;

export interface FacilitatorPresenceOptions {
  readonly self: MemberId;
  readonly clock: Pick<Clock, 'now'>;
  readonly mesh: Pick<MeshTransport, 'links'>;
  readonly facilitators: () => readonly MemberId[];
  /** Whether the room has a relay tree, in which this tab may have no link to a facilitator. */
  readonly isRelayed: () => boolean;
}

export class FacilitatorPresence {
  readonly #options: FacilitatorPresenceOptions;
  /** By facilitator: when its last message came. */
  readonly #receivedAt = new Map<MemberId, number>();
  /** Since when each facilitator has been present without interruption. */
  #hereSince = new Map<MemberId, number>();
  /** The members whom the signaling server has announced, and from whom this tab has not heard since. */
  readonly #awaited = new Set<MemberId>();
  #tickedAt: number;
  #goneSince: number | null = null;

  constructor(options: FacilitatorPresenceOptions) {
    this.#options = options;
    this.#tickedAt = options.clock.now();
  }

  /** For how many ms all facilitators have been gone; `null` while one is here. */
  get goneMs(): number | null {
    return this.#goneSince === null ? null : this.#tickedAt - this.#goneSince;
  }

  /** Whether the server lists a facilitator to whom this tab has no link yet. */
  get isConnecting(): boolean {
    return this.#options.facilitators().some((id) => this.#awaited.has(id));
  }

  /** Whether all facilitators have been gone for {@link roomAbandonedAfterMs}. */
  get isAbandoned(): boolean {
    return (this.goneMs ?? 0) >= roomAbandonedAfterMs && !this.isConnecting;
  }

  /** Whether this tab has a link to the facilitator, or has recently received a relayed message from it. */
  isHere(facilitator: MemberId): boolean {
    const { self, clock, mesh, isRelayed } = this.#options;
    if (facilitator === self) return true;
    if (mesh.links().some(({ peer, state }) => peer === facilitator && state === 'up')) return true;
    const silentMs = clock.now() - (this.#receivedAt.get(facilitator) ?? -Infinity);
    return isRelayed() && silentMs <= relayedSilenceMs;
  }

  /** Whether the facilitator has been reachable for a while. If so, an order that arrives now was not delayed. */
  isSteadilyHere(facilitator: MemberId): boolean {
    const { self, clock } = this.#options;
    const now = clock.now();
    if (facilitator === self) return true;
    const since = this.#hereSince.get(facilitator) ?? now;
    return now - since >= returnMs && now - this.#tickedAt <= standstillMs;
  }

  /** Records a message from `author`, authenticated by its link or by its signature. */
  onMessageFrom(author: MemberId): void {
    const { clock, facilitators } = this.#options;
    if (facilitators().includes(author)) this.#receivedAt.set(author, clock.now());
    this.#awaited.delete(author);
  }

  /** Records that the signaling server lists `member`, or no longer. */
  onServerReport(member: MemberId, { present }: { readonly present: boolean }): void {
    if (present && !this.isHere(member)) this.#awaited.add(member);
    else this.#awaited.delete(member);
  }

  /** Records that the link to `peer` is silent or closed. The ticks alone could miss a short outage. */
  onLinkLost(peer: MemberId): void {
    this.#hereSince.delete(peer);
  }

  /** Updates which facilitators are present, and since when. Call it every second or two. */
  tick(): void {
    const { clock, facilitators } = this.#options;
    const now = clock.now();
    const hasStoodStill = now - this.#tickedAt > standstillMs;
    const countsAnew = hasStoodStill && !this.isAbandoned;
    this.#tickedAt = now;
    if (hasStoodStill) this.#hereSince.clear();
    const here = facilitators().filter((id) => this.isHere(id));
    this.#hereSince = new Map(here.map((id) => [id, this.#hereSince.get(id) ?? now]));
    for (const id of here) this.#awaited.delete(id);
    if (here.length > 0) this.#goneSince = null;
    else if (this.#goneSince === null || countsAnew) this.#goneSince = now;
  }
}
