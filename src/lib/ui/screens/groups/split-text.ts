/** The text that previews a split before the facilitator confirms it. */
import type { RoomProtocolName } from '#protocols/registry.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import { groupSeatsMin, groupSizeOf, groupSizes } from '#runtime/groups/rules.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';

/** Previews a split: `14 people make 4 groups of 3 or 4. Bots fill each group up to 4 replicas.` */
export function describeGroupSizes(people: number, protocol: RoomProtocolName): string {
  if (people === 0) return 'No guest is here yet. People who come later get a group too.';
  const { groupsMax, seatsMax } = groupLimits;
  const sizes = groupSizes(people, protocol);
  const least = Math.min(...sizes);
  const most = Math.max(...sizes);
  const placed = Math.min(people, groupsMax * seatsMax);
  const seatsMin = groupSeatsMin(protocol);
  const who = placed === 1 ? '1 person makes' : `${placed} people make`;
  return [
    `${who} ${pluralize(sizes.length, 'group')} of ${least === most ? most : `${least} or ${most}`}.`,
    least < seatsMin && `Bots fill each group up to ${seatsMin} replicas.`,
    most > groupSizeOf(protocol) &&
      `There are at most ${groupsMax} groups, so they grow, up to ${seatsMax} people.`,
    people > placed && `The ${people - placed} who came last must wait for a free place.`,
  ]
    .filter(Boolean)
    .join(' ');
}
