/**
 * Chooses the peers to which a tab forwards a new room config. If each of 25 tabs sent it to all others, one order
 * would saturate a classroom's Wi-Fi for more than a second.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';

/** How many peers besides the signer forward a config to each member, in case the signer's link has failed silently. */
const spareCopies = 2;

export interface ConfigLinks {
  readonly self: MemberId;
  readonly signer: MemberId;
  readonly facilitators: readonly MemberId[];
  /** The members that this tab has a link with. */
  readonly linked: readonly MemberId[];
  /** The links that another member reports. A false report changes only how many copies arrive. */
  readonly linksOf: (member: MemberId) => readonly MemberId[];
}

/**
 * The peers to forward a config to. The signer itself sends it over every link, also a new one. So in a large room this
 * tab skips peers linked to the signer, except the next few by id. Facilitators get every copy, because they count the
 * echoes.
 */
export function configRecipientsOf(links: ConfigLinks): readonly MemberId[] {
  const { self, signer, facilitators, linked, linksOf } = links;
  // Forward to every peer if there is no link to the signer: either this tab is the signer, or the signer may be gone.
  if (!linked.includes(signer)) return linked;
  const served = linked
    .filter((id) => !facilitators.includes(id))
    .filter((id) => linksOf(id).length >= limits.smallRoomMax && linksOf(id).includes(signer))
    .sort();
  const ring = [...served.filter((id) => id > self), ...served.filter((id) => id < self)];
  const omitted = ring.slice(spareCopies);
  return linked.filter((id) => !omitted.includes(id));
}
