/** A room whose facilitators are gone, while this tab opens a new one. The tab stays until it has invited the others. */
import type { CloseReason } from '#runtime/mesh/close-reasons.ts';
import type { RoomConnection } from '#runtime/connection/room-connection.ts';
import type { JoinedRoom } from '#runtime/room/joined-room.ts';

/** How long the tab stays in the old room, in ms, so that the invitation is sent before it leaves. */
const invitingMs = 2_000;

export class AbandonedRoom {
  readonly #connection: Pick<RoomConnection, 'leave'>;
  readonly #handle: JoinedRoom;

  constructor(connection: Pick<RoomConnection, 'leave'>, handle: JoinedRoom) {
    this.#connection = connection;
    this.#handle = handle;
  }

  /** Invites everybody to the given room, and then leaves. */
  inviteTo({ session: { code, founder } }: JoinedRoom): void {
    const { session } = this.#handle;
    session.broadcast({ type: 'invitation', code, founder });
    session.platform.clock.setTimeout(() => this.leave('it went to another room'), invitingMs);
  }

  leave(reason: CloseReason): void {
    this.#connection.leave(reason);
  }
}
