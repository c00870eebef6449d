/** Sentences that the lobbies of the facilitator and of the guests share. */
import { limits } from '#protocols/shared/contract/limits.ts';
import { list } from '#protocols/shared/contract/words.ts';
import type { HallStatus } from '#ui/cluster/status/hall-status.ts';
import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';

/** The members that get a seat at the start. */
export const seatedMembersOf = (members: readonly LobbyMember[]): readonly LobbyMember[] =>
  members.filter(({ wantsSeat }) => wantsSeat).slice(0, limits.votersMax);

/** `Eve`, `Eve and Mia`, or `Eve and 62 others`. */
export function formatMemberNames(members: readonly LobbyMember[]): string {
  const names = members.map(({ name }) => name);
  return names.length <= 2 ? list(names) : `${names[0]} and ${names.length - 1} others`;
}

/** `2 here and 2 bots, 4 seats`, `5 here, 4 seats, 1 watching`, or `301 here, 300 in the hall`. */
export function describeAttendance(members: readonly LobbyMember[], hall: HallStatus): string {
  const bots = members.filter(({ bot }) => bot !== '').length;
  const among = bots === 0 ? '' : ` and ${pluralize(bots, 'bot')}`;
  const here = `${members.length - bots + hall.count} here${among}`;
  if (hall.count > 0) return `${here}, ${hall.count} in the hall`;
  // Only facilitators know how many are in the hall.
  const isFacilitator = members.some(({ mine, facilitator }) => mine && facilitator);
  if (hall.isOpen && !isFacilitator) return `${here}, besides those in the hall`;
  const seats = seatedMembersOf(members).length;
  const others = members.length > seats ? `, ${members.length - seats} watching` : '';
  return `${here}, ${pluralize(seats, 'seat')}${others}`;
}

export function describeOwnGroup({ group, facilitator, facilitatorName }: RoomHeader): string {
  if (!group) return '';
  const who = facilitator ? 'You facilitate' : `${facilitatorName} facilitates`;
  return `Group ${group.number} of ${group.groups}. ${who} it, until you are called back to room ${group.home}.`;
}

/** The names of the guests who are here, without bots and screens. Those in the hall come last, as they came later. */
export function presentGuestNames({
  members,
  hall,
}: {
  readonly members: readonly LobbyMember[];
  readonly hall: HallStatus;
}): readonly string[] {
  const people = members.filter(
    ({ bot, facilitator, wantsSeat }) => bot === '' && !facilitator && wantsSeat,
  );
  const guests = hall.guests.filter(({ isPresent, isWatching }) => isPresent && !isWatching);
  return [...people, ...guests].map(({ name }) => name);
}
