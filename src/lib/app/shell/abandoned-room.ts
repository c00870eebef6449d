/** A room whose facilitators are gone, while this tab opens a new one. The tab stays until it has invited the others. */
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import type { RoomConnection } from '#runtime/room/entry/room-connection.ts';

/** Time for the invitation to get out, in ms. */
const invitingMs = 2_000;

export class AbandonedRoom {
  readonly #connection: Pick<RoomConnection, 'leave'>;
  readonly #handle: RoomHandle;

  constructor(connection: Pick<RoomConnection, 'leave'>, handle: RoomHandle) {
    this.#connection = connection;
    this.#handle = handle;
  }

  /** Invites everybody to the given room, and then leaves. */
  inviteTo({ code, session: { founder } }: RoomHandle): void {
    const { router, options } = this.#handle.session;
    router.broadcast({ type: 'invitation', code, founder });
    options.platform.clock.setTimeout(() => this.leave('it went to another room'), invitingMs);
  }

  leave(reason: CloseReason): void {
    this.#connection.leave(reason);
  }
}
