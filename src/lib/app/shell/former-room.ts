/** A room whose facilitators are gone, while this tab opens a new one. The tab stays until it has invited the others. */
import type { Farewell } from '#runtime/mesh/farewells.ts';
import type { Visit } from '#runtime/room/entry/room-entry.ts';
import type { Stay } from '#runtime/room/entry/stay.ts';

/** Time for the invitation to get out, in ms. */
const invitingMs = 2_000;

export class FormerRoom {
  readonly #stay: Pick<Stay, 'leave'>;
  readonly #visit: Visit;

  constructor(stay: Pick<Stay, 'leave'>, visit: Visit) {
    this.#stay = stay;
    this.#visit = visit;
  }

  /** Invites everybody to the room of `visit`, and then leaves. */
  inviteTo({ code, session: { founder } }: Visit): void {
    const { router, options } = this.#visit.session;
    router.broadcast({ type: 'invitation', code, founder });
    options.platform.clock.setTimeout(() => this.leave('it went to another room'), invitingMs);
  }

  leave(reason: Farewell): void {
    this.#stay.leave(reason);
  }
}
