/**
 * To whom a tab passes on a room config that it has adopted. If each of 25 tabs sent it to all others, one order would
 * fill a classroom's Wi-Fi for more than a second.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';

/** A link to the signer may be dead before anybody knows. So each member also gets the config from this many others. */
const spareCopies = 2;

export interface ConfigLinks {
  readonly self: MemberId;
  readonly signer: MemberId;
  readonly facilitators: readonly MemberId[];
  /** The members that this tab has a link with. */
  readonly linked: readonly MemberId[];
  /** The same for another member, by its own word. A lie changes only how many copies arrive. */
  readonly linksOf: (member: MemberId) => readonly MemberId[];
}

/**
 * The signer sends its config over each link, also over a new one. So other tabs leave out the members of a large room
 * who have such a link, except for the next few by id. Facilitators get every copy, because they count the echoes.
 */
export function configRecipientsOf(links: ConfigLinks): readonly MemberId[] {
  const { self, signer, facilitators, linked, linksOf } = links;
  // This tab is the signer, or the signer may be gone.
  if (!linked.includes(signer)) return linked;
  const served = linked
    .filter((id) => !facilitators.includes(id))
    .filter((id) => linksOf(id).length >= limits.smallRoomMax && linksOf(id).includes(signer))
    .sort();
  const ring = [...served.filter((id) => id > self), ...served.filter((id) => id < self)];
  const omitted = ring.slice(spareCopies);
  return linked.filter((id) => !omitted.includes(id));
}
