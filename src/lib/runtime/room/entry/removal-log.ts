/**
 * Remembers the removed identities that a facilitator's tab has seen. This hides them from the waiting list, and lets
 * the facilitator undo the last removal, even after a reload. The signed policy, not this log, decides who is removed.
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
   * Updates the log of removed identities. Call it with each new room config, whoever has signed it.
   * @param inHall all guests of the hall, because the room's table of names may lack the newest ones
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
