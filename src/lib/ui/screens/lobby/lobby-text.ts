/** The sentences of the lobby. */
import { votersMinOf } from '#protocols/shared/contract/switches.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import type { HallStatus } from '#ui/cluster/status/hall-status.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import type { LobbyView } from './lobby-view.ts';

/** The most people that a sentence names. Beyond that it gives a count. */
const namedMax = 3;

/** The people who want a seat. This excludes bots, walls and remotes. */
const peopleOf = (members: readonly LobbyMember[]): readonly LobbyMember[] =>
  members.filter(({ bot, wantsSeat }) => bot === '' && wantsSeat);

const namesOf = (members: readonly LobbyMember[]): string =>
  formatShortList(
    members.map(({ name }) => name),
    namedMax,
  );

/** Says who is in the lobby: `Ana and Ben are here.` or `301 people are here.` */
export function describeAttendance(members: readonly LobbyMember[], hall: HallStatus): string {
  const people = peopleOf(members);
  const count = people.length + hall.count;
  if (count === 0) return 'Nobody has come yet.';
  const verb = count === 1 ? 'is' : 'are';
  if (hall.count === 0 && count <= namedMax) return `${namesOf(people)} ${verb} here.`;
  return `${count} ${count === 1 ? 'person' : 'people'} ${verb} here.`;
}

/** Builds the lobby's text that explains who will get a seat and who will not. */
export function describeSeats(view: LobbyView): string {
  const { members, hall, header } = view;
  const unlinked = peopleOf(members).filter(({ hasLinked }) => !hasLinked);
  const screens = members.filter(({ wantsSeat }) => !wantsSeat);
  return [
    // Only facilitators know how many are in the hall.
    hall.isOpen && !header.facilitator && 'More people may be in the hall.',
    hall.count > 0 && `${hall.count} in the hall.`,
    describeFreeSeats(view),
    header.facilitator &&
      unlinked.length > 0 &&
      `There is no link to ${namesOf(unlinked)} yet, and a seat needs one.`,
    screens.length > 0 && `Without a seat: ${namesOf(screens)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function describeFreeSeats({ members, header, seatPlan }: LobbyView): string {
  const { size, people, fromHall, missingBots } = seatPlan;
  const protocol = protocolNamed(header.protocol);
  if (fromHall.length > 0) return 'They get the free seats, raised hands first.';
  if (missingBots > 0) {
    const isLeast = size > 1 && size === votersMinOf(protocol, header.switches);
    const need = isLeast ? `${protocol.title} needs at least ${size} replicas. ` : '';
    return `${need}Bots take the seats that stay free.`;
  }
  const willing = peopleOf(members).filter(({ hasLinked }) => hasLinked).length;
  if (willing > people.length) return `The first ${size} get a seat. The others watch and write.`;
  return size < protocol.votersMax ? 'Everybody who comes gets a seat.' : 'All seats are taken.';
}

/** Tells a guest whether their device will run a replica or only watch. */
export function describeOwnPart({ members, header, seatPlan }: LobbyView): string {
  const isSeated = members.some(({ id, mine }) => mine && seatPlan.people.includes(id));
  const task = protocolNamed(header.protocol).isUnordered ? 'each keep a copy' : 'must agree';
  if (seatPlan.size === 1)
    return `Your device will ${isSeated ? 'run' : 'watch'} the only replica.`;
  const replicas = `${pluralize(seatPlan.size, 'replica')} that ${task}`;
  return `Your device will ${isSeated ? 'run one of' : 'watch'} ${replicas}.`;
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
