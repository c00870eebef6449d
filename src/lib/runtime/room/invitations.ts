/**
 * Invitations to a new room, for the people of a room whose facilitators are all gone. Anybody may send one. It gives
 * its sender no right in this room, and moves nobody: each person decides on their own screen.
 *
 * An invitation has no text, and screens do not show its code. Each member is heard once per absence.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { roomCodeSchema, signalingLimits } from '#signaling/rules/messages.ts';
import type { FacilitatorPresence } from './config/facilitator-presence.ts';

/**
 * The most invitations on a screen. The earliest stay, so that Sybil identities cannot fill the screen or shift its
 * buttons.
 */
export const invitationsShownMax = 3;

export const invitationSchema = v.strictObject({
  type: v.literal('invitation'),
  code: roomCodeSchema,
  /** The id of the new room's founder. The sender has a new key there. */
  founder: replicaIdSchema,
});
export type Invitation = v.InferOutput<typeof invitationSchema>;

type Absence = Pick<FacilitatorPresence, 'goneMs' | 'isAbandoned'>;

export class Invitations {
  readonly #absence: Absence;
  /** Each sender's invitation, in order of arrival; `null` if this tab's user has declined it. */
  readonly #received = new Map<MemberId, Invitation | null>();

  constructor(absence: Absence) {
    this.#absence = absence;
  }

  /** The invitations to show; none unless the room is abandoned. */
  get shown(): readonly (Invitation & { readonly from: MemberId })[] {
    if (!this.#absence.isAbandoned) return [];
    const open = [...this.#received].flatMap(([from, message]) =>
      message ? [{ ...message, from }] : [],
    );
    return open.slice(0, invitationsShownMax);
  }

  /** Stores an invitation if the facilitators are gone, even briefly: the sender may have noticed it earlier. */
  onInvitation(from: MemberId, invitation: Invitation): void {
    if (this.#absence.goneMs === null || this.#received.has(from)) return;
    if (this.#received.size < signalingLimits.membersPerRoomMax)
      this.#received.set(from, invitation);
  }

  decline(from: MemberId): void {
    if (this.#received.has(from)) this.#received.set(from, null);
  }

  /** Drops all invitations once a facilitator is back. Call it after each tick of `FacilitatorPresence`. */
  tick(): void {
    if (this.#absence.goneMs === null) this.#received.clear();
  }
}
