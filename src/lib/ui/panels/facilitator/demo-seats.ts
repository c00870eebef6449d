/**
 * Who gets which seat in a demo after *Add your phone*. The demo's *own replicas* are its facilitators, which are the
 * tabs of one browser, and their bots. They must remain a quorum. Then no guest who leaves can stop the commits, or the
 * next change of seats.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import { botsMax } from '#runtime/membership/room-size.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { plannedRules, plannedVoters } from './seating-actions.ts';

/** A cluster of `size` replicas: these members, and new bots in the other seats. */
export interface Lineup {
  readonly seats: readonly MemberId[];
  readonly size: number;
}

type QuorumRules = Pick<Genesis, 'protocol'> & { readonly switches: readonly string[] };

const isBot = ({ roomConfig }: ScreenSession, id: MemberId): boolean =>
  roomConfig?.bots.some((bot) => bot.id === id) ?? false;

export const isGuest = (session: ScreenSession, id: MemberId): boolean =>
  !session.facilitators.includes(id) && !isBot(session, id);

/** How many more bots the room can have. */
const freeBotsOf = ({ roomConfig }: ScreenSession): number =>
  botsMax - (roomConfig?.bots.length ?? 0);

/** Whether guests get seats by these rules. They do not where a change of the cluster could lose the store. */
export function seatsNewcomers(session: ScreenSession): boolean {
  const rules = plannedRules(session);
  if (!rules || !session.roomConfig?.seatsNewcomers) return false;
  return rules.bug === null && !protocolNamed(rules.protocol).isUnordered;
}

/** Whether a lesson, an activity, groups or a freeze need the cluster as it is. */
export function isSeatingPaused({ presenter, roomConfig, isFrozen }: ScreenSession): boolean {
  const hasActivity = Object.keys(roomConfig?.activities ?? {}).length > 0;
  return presenter !== null || hasActivity || Boolean(roomConfig?.split) || isFrozen;
}

/** The people who want a seat and have none, in the order of their arrival. */
export function newcomersOf(session: ScreenSession): readonly MemberId[] {
  const voters = plannedVoters(session);
  // A member counts as wanting a seat until it has introduced itself. The introduction also lists its links.
  return session.members
    .present()
    .filter(({ wantsSeat, linkedWith }) => wantsSeat && linkedWith.length > 0)
    .map(({ id }) => id)
    .filter((id) => !voters.includes(id) && !isBot(session, id) && session.links.isReachable(id));
}

/** The planned cluster, with a new bot for each voter in `gone`. */
export function lineupOf(session: ScreenSession, gone: readonly MemberId[] = []): Lineup {
  const voters = plannedVoters(session);
  const seats = voters.filter((id) => !gone.includes(id));
  return { seats, size: Math.min(voters.length, seats.length + freeBotsOf(session)) };
}

/** A closed tab does not count, so that the quorum holds without it. */
function hasOwnQuorum(
  session: ScreenSession,
  { seats, size }: Lineup,
  rules: QuorumRules,
): boolean {
  const { quorum, votersMax } = protocolNamed(rules.protocol);
  const own = seats.filter((id) => !isGuest(session, id) && session.links.isReachable(id));
  return size <= votersMax && own.length + size - seats.length >= quorum(size, rules.switches);
}

/** `lineup` with as few more bots as make the own replicas a quorum; `null` if the room cannot have so many. */
export function withOwnQuorum(
  session: ScreenSession,
  { seats, size: sizeMin }: Lineup,
  rules: QuorumRules,
): Lineup | null {
  for (let size = sizeMin; size <= seats.length + freeBotsOf(session); size++) {
    if (hasOwnQuorum(session, { seats, size }, rules)) return { seats, size };
  }
  return null;
}

/**
 * Moves all guests next to the first one. A commit of HotStuff needs three leaders in a row, so a quorum of own replicas
 * is enough only if they are neighbours in the ring.
 */
export function withGuestsTogether(
  session: ScreenSession,
  seats: readonly MemberId[],
): readonly MemberId[] {
  const guests = seats.filter((id) => isGuest(session, id));
  return seats.flatMap((id) => (id === guests[0] ? guests : guests.includes(id) ? [] : [id]));
}

/** `lineup` with `person` in place of the bot `wanted`, or else of another bot; `null` if it has no bot. */
export function withBotReplaced(
  session: ScreenSession,
  { seats, size }: Lineup,
  person: MemberId,
  wanted: MemberId | null = null,
): Lineup | null {
  if (size > seats.length) return { seats: [...seats, person], size };
  const bots = seats.filter((id) => isBot(session, id));
  const bot = bots.find((id) => id === wanted) ?? bots[0];
  return bot ? { seats: seats.map((id) => (id === bot ? person : id)), size } : null;
}

const withNewSeat = ({ seats, size }: Lineup, person: MemberId): Lineup => ({
  seats: [...seats, person],
  size: size + 1,
});

/**
 * `lineup` with each of `people` who can take a bot's seat, or else a new one, while the own replicas remain a quorum.
 * The first guest also gets a seat if a tab is closed, so that more bots are needed.
 */
export function withNewcomers(
  session: ScreenSession,
  lineup: Lineup,
  people: readonly MemberId[],
): Lineup {
  const rules = plannedRules(session);
  if (!rules) return lineup;
  return people.reduce((before, person) => {
    const larger = withNewSeat(before, person);
    const fitting = [withBotReplaced(session, before, person), larger].find(
      (choice) => choice && hasOwnQuorum(session, choice, rules),
    );
    if (fitting) return fitting;
    const hasGuest = before.seats.some((id) => isGuest(session, id));
    return hasGuest ? before : (withOwnQuorum(session, larger, rules) ?? before);
  }, lineup);
}

/** The cluster in which a press seats `person`: the smallest with a quorum of own replicas; `null` if there is none. */
export function lineupAfterPress(session: ScreenSession, person: MemberId): Lineup | null {
  const rules = plannedRules(session);
  const before = lineupOf(session);
  if (!rules || before.seats.includes(person)) return null;
  const fitting = withNewcomers(session, before, [person]);
  return fitting === before ? withOwnQuorum(session, withNewSeat(before, person), rules) : fitting;
}
