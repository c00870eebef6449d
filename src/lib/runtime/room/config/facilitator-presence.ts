/**
 * Whether a facilitator is here, as far as this tab can tell. It believes only its own links and the facilitators' own
 * messages, so no guest can report them present. Their silence gives nobody a right.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { MeshTransport } from '#runtime/mesh/transport.ts';
import type { Clock } from '#runtime/platform/clock.ts';

/** A room counts as abandoned after this long without a facilitator, in ms. A reload takes a slow phone ten seconds. */
export const roomAbandonedAfterMs = 20_000;
/** In a room with a relay tree, each facilitator writes to all every five seconds. This allows for one loss, in ms. */
const relayedSilenceMs = 12_000;
/** A facilitator who returns has passed on its orders within this time, in ms. */
const returnMs = 5_000;
/** A longer pause between two ticks, in ms, means that this tab was frozen: it must hear everybody again. */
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
  /** By facilitator: since when every tick has found it here. */
  #hereSince = new Map<MemberId, number>();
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

  /** Whether all facilitators have been gone for {@link roomAbandonedAfterMs}. */
  get isAbandoned(): boolean {
    return (this.goneMs ?? 0) >= roomAbandonedAfterMs;
  }

  /** Whether this tab hears the facilitator with this id. */
  isHere(facilitator: MemberId): boolean {
    const { self, clock, mesh, isRelayed } = this.#options;
    if (facilitator === self) return true;
    if (mesh.links().some(({ peer, state }) => peer === facilitator && state === 'up')) return true;
    const silentMs = clock.now() - (this.#receivedAt.get(facilitator) ?? -Infinity);
    return isRelayed() && silentMs <= relayedSilenceMs;
  }

  /** Whether this tab has heard the facilitator for a while. If so, an order that comes now was given just now. */
  isSteadilyHere(facilitator: MemberId): boolean {
    const { self, clock } = this.#options;
    const now = clock.now();
    if (facilitator === self) return true;
    const since = this.#hereSince.get(facilitator) ?? now;
    return now - since >= returnMs && now - this.#tickedAt <= standstillMs;
  }

  /** A message that `author` wrote has come, over a link or with its signature. */
  onMessageFrom(author: MemberId): void {
    const { clock, facilitators } = this.#options;
    if (facilitators().includes(author)) this.#receivedAt.set(author, clock.now());
  }

  /** The link to `peer` is silent or gone, perhaps only between two ticks. */
  onLinkLost(peer: MemberId): void {
    this.#hereSince.delete(peer);
  }

  /** To be called every second or two. */
  tick(): void {
    const { clock, facilitators } = this.#options;
    const now = clock.now();
    const hasStoodStill = now - this.#tickedAt > standstillMs;
    const countsAnew = hasStoodStill && !this.isAbandoned;
    this.#tickedAt = now;
    if (hasStoodStill) this.#hereSince.clear();
    const here = facilitators().filter((id) => this.isHere(id));
    this.#hereSince = new Map(here.map((id) => [id, this.#hereSince.get(id) ?? now]));
    if (here.length > 0) this.#goneSince = null;
    else if (this.#goneSince === null || countsAnew) this.#goneSince = now;
  }
}
