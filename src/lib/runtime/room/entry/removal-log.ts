/**
 * The removed keys that a facilitator's tab has met. It keeps them off the list of those who wait, and lets the
 * facilitator undo the last removal, also after a reload. The door alone decides who is removed.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomSession } from '../session.ts';

/** How many keys are kept: six full halls. An evicted key stays removed, but waits at the door like a new one. */
const keysMax = 9_000;

const storedSchema = v.strictObject({
  all: v.array(replicaIdSchema),
  last: v.array(replicaIdSchema),
});

export class RemovalLog {
  readonly #session: RoomSession;
  #all: ReadonlySet<MemberId> = new Set();
  #last: readonly MemberId[] = [];

  constructor(session: RoomSession) {
    this.#session = session;
  }

  get all(): ReadonlySet<MemberId> {
    return this.#all;
  }

  /** The keys of the last bulk removal that are still removed. */
  get last(): readonly MemberId[] {
    return this.#last;
  }

  async load(): Promise<void> {
    const kept = await this.#session.seat.get(this.#key);
    const stored = v.safeParse(storedSchema, kept.ok ? kept.value : undefined);
    if (!stored.success) return;
    this.#all = new Set(stored.output.all);
    this.#last = stored.output.last;
  }

  /**
   * To be called with each room config, whichever facilitator has signed it.
   *
   * @param inHall all guests of the hall: the table of names may lack the newest
   */
  update(inHall: readonly MemberId[]): void {
    const { moderation, seat, door } = this.#session;
    const known = new Set([...moderation.rules.removed, ...inHall]);
    const added = [...known].filter((id) => !this.#all.has(id) && moderation.isRemoved(id));
    const kept = [...this.#all].filter((id) => moderation.isRemoved(id));
    if (added.length === 0 && kept.length === this.#all.size) return;
    const all = [...kept, ...added].slice(-keysMax);
    this.#all = new Set(all);
    const last = this.#last.filter((id) => this.#all.has(id));
    // A single refusal at the door must not overwrite the record of the last bulk removal.
    const isWave = door.allowListOnly && added.length > (last.length > 0 ? 1 : 0);
    this.#last = isWave ? added : last;
    void seat.put(this.#key, { all, last: [...this.#last] });
  }

  get #key(): string {
    return `removed/${this.#session.code}`;
  }
}
