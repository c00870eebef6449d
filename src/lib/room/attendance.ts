/**
 * Who is here, as far as this tab can tell; since when the facilitator is gone; and whether this tab itself was away.
 * It looks only at links, its own and those that others report, so it works without a server.
 */
import type { MemberId } from '#protocols/contract/ids.ts';
import { goneMs } from '#signaling/succession.ts';
import type { MeshTransport } from '../mesh/transport.ts';
import type { Clock } from '../tab/clock.ts';
import { tabNotes } from '../tab/storage/site-data.ts';
import type { Charter } from './charter.ts';
import type { Members } from './members.ts';

/** A tab that comes back meets everybody within this time, in ms. */
const backMs = 30_000;
/** A longer pause between two looks, in ms, means that this tab was frozen: it must hear everybody again. */
const standstillMs = 5_000;

export interface AttendanceOptions {
  readonly self: MemberId;
  readonly code: string;
  readonly clock: Clock;
  readonly mesh: Pick<MeshTransport, 'links'>;
  readonly members: Pick<Members, 'all' | 'present'>;
  readonly charter: () => Charter | null;
  readonly facilitator: () => MemberId;
}

export class Attendance {
  readonly #options: AttendanceOptions;
  readonly #record: string;
  #lookedAt: number;
  #missed: { readonly id: MemberId; readonly since: number } | null = null;
  /**
   * By this device's clock, ms since 1970: when anybody else was last heard. `#backAt`: when that began again after a
   * pause.
   */
  #companyAt: number;
  #backAt = 0;

  constructor(options: AttendanceOptions) {
    this.#options = options;
    this.#record = `synod-left/${options.code}`;
    this.#lookedAt = options.clock.now();
    this.#companyAt = leftAt(this.#record);
  }

  /** How long the facilitator has been silent, in ms; `null` while it is heard. */
  get goneMs(): number | null {
    const { clock, facilitator } = this.#options;
    return this.#missed?.id === facilitator() ? clock.now() - this.#missed.since : null;
  }

  /** Every person who is here, except the facilitator. */
  here(): readonly MemberId[] {
    const facilitator = this.#options.facilitator();
    return this.#people().filter((id) => id !== facilitator);
  }

  /** To be called every second or two. */
  look(): void {
    const { clock, self, facilitator } = this.#options;
    const people = this.#people();
    const now = clock.now();
    const stoodStill = now - this.#lookedAt > standstillMs;
    this.#lookedAt = now;
    const id = facilitator();
    if (people.includes(id)) this.#missed = null;
    else if (stoodStill || this.#missed?.id !== id) this.#missed = { id, since: now };
    if (people.every((one) => one === self)) return;
    const at = Date.now();
    if (at - this.#companyAt > goneMs) this.#backAt = at;
    this.#companyAt = at;
  }

  /** Whether others have heard this tab since that time by its own clock, or at least for a good while. */
  wasHere(since: number): boolean {
    this.look();
    const now = Date.now();
    if (now - this.#companyAt > goneMs) return false;
    return since >= this.#backAt || now - this.#backAt > backMs;
  }

  /** The page is closing, perhaps for a reload. */
  leave(): void {
    tabNotes.set(this.#record, String(this.#companyAt));
  }

  #people(): readonly MemberId[] {
    const { self, mesh, members, charter } = this.#options;
    const { bots = [], removed = [], relayed = false } = charter() ?? {};
    const states = new Map(mesh.links().map(({ peer, state }) => [peer, state]));
    const reported = new Set(
      members
        .present()
        .filter(({ id }) => relayed || states.get(id) === 'up')
        .flatMap(({ linkedWith }) => linkedWith),
    );
    const isHeard = (id: MemberId): boolean => {
      const state = states.get(id);
      return id === self || state === 'up' || (state !== 'suspect' && reported.has(id));
    };
    const others = new Set([...removed, ...bots.map(({ id }) => id)]);
    return members.all().flatMap(({ id }) => (isHeard(id) && !others.has(id) ? id : []));
  }
}

/** When the last page of this tab last heard anybody, if it kept that. */
const leftAt = (record: string): number => Number(tabNotes.get(record) ?? 0);
