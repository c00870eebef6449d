/**
 * The rules of one room: who is a member, who is in the hall, who waits, who is notified, who is refused. Pure:
 * connections are ids, time is passed in, and the messages to send are returned as a list. The door is what the newest
 * signed policy says (authority.ts); no unsigned message changes it. Only tabs of the facilitator's version are
 * introduced to each other.
 */
import { admissionOf, isInHall, outranks, type SignedOrder } from './authority.ts';
import {
  signalingLimits,
  type Applicant,
  type PresentMember,
  type SignalingError,
  type ToTab,
} from './messages.ts';
import { inBatches, type News } from './news.ts';
import { rates, spendTokens } from './rate.ts';
import {
  admissionAt,
  facilitatorConnections,
  facilitatorsIn,
  hasRoomsVersion,
  isFacilitator,
  isSettled,
  knownMaxWith,
  personAt,
  personWith,
  waitingAt,
  type ConnectionId,
  type Entrant,
  type Present,
  type Room,
  type RoomOutput,
  type RoomVersion,
} from './room-state.ts';

const { membersPerRoomMax, hallGuestsMax, waitingPerRoomMax } = signalingLimits;

/** What a newcomer to the hall costs of the room's budget. A member costs 1, since every tab makes a link with it. */
export const hallEntryCost = 1 / 16;

const errorOf = { removed: 'removed', locked: 'room-locked' } as const;

interface Entry {
  /** Whether the tab says that it was in before. */
  readonly how: 'new' | 'returning';
  /** Whether it says that it follows a policy, as a member does. It may have links then. */
  readonly followsOrder?: boolean;
  readonly now: number;
}

/** Admits `arrival`, lets it wait, or says why not. */
export function enter(room: Room, arrival: Entrant, entry: Entry): RoomOutput[] {
  const { member, version, at } = arrival;
  const changed = setsVersion(room, member.id) ? setVersion(room, { version, at }, entry.now) : [];
  return [...changed, ...answer(room, arrival, entry)];
}

/** The founder always decides, also after a reload. A deputy decides only as the sole facilitator who is present. */
function setsVersion(room: Room, id: string): boolean {
  const isAlone = !facilitatorsIn(room).some((other) => other !== id && room.present.has(other));
  return id === room.founder || (isAlone && isFacilitator(room, id));
}

/** Puts out the people with another version. They keep their names and their links, and come back after a reload. */
export function setVersion(room: Room, runs: RoomVersion, now: number): RoomOutput[] {
  room.runs = runs;
  const people = [...room.hall.values(), ...room.present.values()];
  const others = people.filter((person) => !hasRoomsVersion(room, person));
  return others.flatMap((other) => [
    ...putOut(other.connection, 'other-version'),
    ...disconnect(room, other.connection, now),
  ]);
}

function answer(room: Room, arrival: Entrant, { how, followsOrder, now }: Entry): RoomOutput[] {
  const { member, connection, version } = arrival;
  const admission = admissionAt(room, arrival);
  if (admission === 'removed' || admission === 'locked') {
    // A policy reveals the founder's id and who is on the list: strangers get none.
    return refuse(connection, errorOf[admission], how === 'returning' ? proofOf(room) : {});
  }
  if (!hasRoomsVersion(room, arrival)) return refuse(connection, 'other-version');
  if (admission === 'waiting') {
    return [...disconnect(room, connection, now), ...wait(room, arrival)];
  }
  const name = room.known.get(member.id)?.name ?? member.name;
  // A rebuilt room has lost its names, and the first to return may have taken another's. Tabs tell such doubles apart.
  const wasIn = room.known.has(member.id) || room.rebuilt;
  const keepsName = isFacilitator(room, member.id) || (how === 'returning' && wasIn);
  if (!keepsName && room.known.isTaken(name, member.id)) return refuse(connection, 'name-taken');
  // After the name: entries that are refused for it show on no screen, and must not use up the budget of the room.
  const at = Math.max(arrival.at, room.newcomers.at);
  const cost = goesToHall(room, member.id) ? hallEntryCost : 1;
  if (
    !isSettled(room, member.id) &&
    !spendTokens(room.newcomers, rates.newcomersPerRoom, at, cost)
  ) {
    return refuse(connection, 'room-busy');
  }
  const person = { member: { ...member, name }, connection, at: arrival.at, version };
  const outgoing = admit(room, person, now);
  return followsOrder ? withProof(room, outgoing) : outgoing;
}

const proofOf = ({ order }: Room): { order?: SignedOrder } => (order ? { order } : {});

/**
 * A member leaves its links only for a signed policy, and may have no link with anybody who has it. So it gets the policy
 * with its `inHall`. The guests of the hall get none: they are too many, and have no links.
 */
const withProof = (room: Room, outgoing: readonly RoomOutput[]): RoomOutput[] =>
  outgoing.map((output) =>
    'message' in output && output.message.type === 'inHall'
      ? { ...output, message: { ...output.message, ...proofOf(room) } }
      : output,
  );

const isPutInHall = (room: Room, id: string): boolean => room.hasHall && isInHall(room.order, id);

const isFullFor = ({ present }: Room, id: string): boolean =>
  !present.has(id) && present.size >= membersPerRoomMax;

/**
 * Whether `id` belongs into the hall: by policy, or because it finds no place as a member. Where there is a hall, a
 * stranger displaces no member: each of hundreds who come at once would push out one who came a moment earlier.
 */
function goesToHall(room: Room, id: string): boolean {
  if (isPutInHall(room, id)) return true;
  if (!room.hasHall || !isFullFor(room, id)) return false;
  return !isSettled(room, id) || !displacedBy(room, id);
}

/** Makes `person` a member or a guest in the hall, or says that the room is full. */
function admit(room: Room, person: Present, now: number): RoomOutput[] {
  const { member, connection } = person;
  // One connection may change from one person to another.
  const isSame = personAt(room, connection) === member.id;
  const outgoing = isSame ? [] : disconnect(room, connection, now);
  const admitThere = goesToHall(room, member.id) ? admitToHall : admitAsMember;
  return [...outgoing, ...admitThere(room, person, now)];
}

function admitAsMember(room: Room, person: Present, now: number): RoomOutput[] {
  const { member, connection } = person;
  const outgoing: RoomOutput[] = [];
  if (isFullFor(room, member.id)) {
    const displaced = displacedBy(room, member.id);
    if (!displaced) return refuse(connection, 'room-full');
    outgoing.push(...(room.hasHall ? admitToHall : displace)(room, displaced, now));
  }
  outgoing.push(...seat(room, person));
  const members = [...room.present.values()].map((present) => present.member);
  outgoing.push({ to: connection, message: { type: 'joined', ...termsOf(room), members } });
  if (isFacilitator(room, member.id)) outgoing.push(...showGuests(room, connection));
  outgoing.push(...tellOthers(room, member.id, { type: 'arrived', member }));
  return outgoing;
}

function admitToHall(room: Room, person: Present, now: number): RoomOutput[] {
  const { member, connection } = person;
  const outgoing: RoomOutput[] = [];
  if (!room.hall.has(member.id) && room.hall.size >= hallGuestsMax) {
    const displaced = displaceableIn(room, room.hall, member.id);
    if (!displaced) return displace(room, person, now);
    outgoing.push(...displace(room, displaced, now));
  }
  const message: ToTab = { type: 'inHall', ...termsOf(room) };
  return [...outgoing, ...seatInHall(room, person), { to: connection, message }];
}

/** What a member or a guest learns of its room. */
function termsOf({ code, founder, order }: Room): Omit<Extract<ToTab, { type: 'inHall' }>, 'type'> {
  const delegation = order?.delegation;
  return { code, founder, ...(delegation && delegation.edition > 0 && { delegation }) };
}

const displace = (room: Room, { connection }: Present, now: number): RoomOutput[] => [
  ...putOut(connection, 'room-full'),
  ...leave(room, connection, now),
];

/** The member who gives up its place in a full room for `id`, if any. */
function displacedBy(room: Room, id: string): Present | undefined {
  const unlinked = displaceableIn(room, room.present, id);
  if (unlinked || !isFacilitator(room, id)) return unlinked;
  return [...room.present.values()].filter(({ member }) => !isFacilitator(room, member.id)).at(-1);
}

/**
 * Who of the full `places` is a mere socket, and may lose its place to `id`. It is the earliest of the latest half. So a
 * script must come very often to displace a newcomer before a facilitator knows it, and cannot displace those who came
 * long before.
 */
function displaceableIn(
  room: Room,
  places: ReadonlyMap<string, Present>,
  id: string,
): Present | undefined {
  // Without a facilitator nobody reports links, and honest newcomers look like sockets.
  if (facilitatorConnections(room).length === 0 && !isSettled(room, id)) return undefined;
  const sockets = [...places.values()].filter(({ member }) => !isSettled(room, member.id));
  return sockets.slice(-places.size / 2)[0];
}

function wait(room: Room, arrival: Entrant): RoomOutput[] {
  return [...queue(room, arrival), { to: arrival.connection, message: { type: 'wait' } }];
}

/** Adds a guest to those who wait, and notifies the facilitators. */
export function queue(room: Room, arrival: Entrant): RoomOutput[] {
  const outgoing: RoomOutput[] = [];
  const stale = room.waiting.get(arrival.member.id);
  const [earliest] = room.waiting.values();
  const waitingMax = isPutInHall(room, arrival.member.id) ? hallGuestsMax : waitingPerRoomMax;
  if (stale) outgoing.push({ to: stale.connection, close: 'replaced' });
  else if (earliest && room.waiting.size >= waitingMax) {
    // If newcomers were refused instead, sockets that stay would shut everybody out.
    outgoing.push(...putOut(earliest.connection, 'too-fast'), ...stopWaiting(room, earliest));
  }
  room.waiting.set(arrival.member.id, arrival);
  const came = [applicantOf(arrival)];
  return [...outgoing, ...tellFacilitators(room, { type: 'waiting', came, left: [] })];
}

function stopWaiting(room: Room, { member }: Entrant): RoomOutput[] {
  room.waiting.delete(member.id);
  return tellFacilitators(room, { type: 'waiting', came: [], left: [member.id] });
}

const applicantOf = ({ member: { id, name }, wiped }: Entrant): Applicant => ({ id, name, wiped });

const tellFacilitators = (room: Room, message: ToTab): RoomOutput[] =>
  facilitatorConnections(room).map((to) => ({ to, message }));

const hallNews = (to: ConnectionId, news: News<PresentMember>): RoomOutput[] =>
  inBatches(news).map((batch) => ({ to, message: { type: 'hall', ...batch } }));

/** Sends a facilitator the lists of who waits, and who is in the hall. */
function showGuests({ waiting, hall }: Room, to: ConnectionId): RoomOutput[] {
  const applicants = inBatches({ came: [...waiting.values()].map(applicantOf), left: [] });
  return [
    ...applicants.map((batch): RoomOutput => ({ to, message: { type: 'waiting', ...batch } })),
    ...hallNews(to, { came: [...hall.values()].map(({ member }) => member), left: [] }),
  ];
}

/**
 * Applies `order` if it is newer than the room's: puts out those whom it does not admit, moves people between hall and
 * members, and answers those who wait. Its signatures have been checked.
 */
export function obey(room: Room, order: SignedOrder, now: number): RoomOutput[] {
  if (!outranks(order, room.order)) return [];
  const informed = facilitatorConnections(room);
  const isDelegated = order.delegation.edition !== (room.order?.delegation.edition ?? 0);
  room.order = order;
  return [
    ...changeFacilitators(room, informed),
    ...keepOut(room, order, now),
    ...movePeople(room, isDelegated, now),
    ...answerWaiting(room, now),
  ];
}

/** New facilitators learn the guests, and former ones forget the hall. */
function changeFacilitators(room: Room, before: readonly ConnectionId[]): RoomOutput[] {
  const after = facilitatorConnections(room);
  const former = before.filter((to) => !after.includes(to));
  return [
    ...former.flatMap((to) => hallNews(to, { came: [], left: [...room.hall.keys()] })),
    ...after.filter((to) => !before.includes(to)).flatMap((to) => showGuests(room, to)),
  ];
}

function keepOut(room: Room, order: SignedOrder, now: number): RoomOutput[] {
  const outgoing: RoomOutput[] = [];
  for (const { member, connection } of [...room.present.values(), ...room.hall.values()]) {
    const admission = admissionOf(order, member.id);
    if (admission === 'admitted') continue;
    // A person who needs approval now comes back by itself, and waits.
    if (admission === 'waiting') outgoing.push({ to: connection, close: 'putOut' });
    else outgoing.push(...putOut(connection, errorOf[admission], { order }));
    outgoing.push(...disconnect(room, connection, now));
  }
  for (const id of [...room.known.keys()]) {
    if (admissionOf(order, id) !== 'admitted') room.known.free(id);
  }
  return outgoing;
}

/** Members go first, so that their places are free for guests. @param isDelegated whether the delegation is new */
function movePeople(room: Room, isDelegated: boolean, now: number): RoomOutput[] {
  const guests = [...room.hall.values()];
  const leaving = [...room.present.values()].filter(({ member }) => isPutInHall(room, member.id));
  const outgoing = leaving.flatMap((person) => withProof(room, admitToHall(room, person, now)));
  const message: ToTab = { type: 'inHall', ...termsOf(room) };
  for (const guest of guests) {
    const { id } = guest.member;
    if (!room.hall.has(id)) continue;
    if (!goesToHall(room, id)) outgoing.push(...admitAsMember(room, guest, now));
    else if (isDelegated) outgoing.push({ to: guest.connection, message });
  }
  return outgoing;
}

function answerWaiting(room: Room, now: number): RoomOutput[] {
  const outgoing: RoomOutput[] = [];
  for (const arrival of [...room.waiting.values()]) {
    if (admissionAt(room, arrival) === 'waiting') continue;
    outgoing.push(...stopWaiting(room, arrival), ...enter(room, arrival, { how: 'new', now }));
    if (personAt(room, arrival.connection) === undefined) {
      outgoing.push({ to: arrival.connection, close: 'putOut' });
    }
  }
  return outgoing;
}

type Details = Pick<Extract<ToTab, { type: 'error' }>, 'about' | 'order'>;

export function refuse(
  to: ConnectionId,
  error: SignalingError,
  details: Details = {},
): RoomOutput[] {
  return [{ to, message: { type: 'error', error, ...details } }];
}

function putOut(to: ConnectionId, error: SignalingError, details: Details = {}): RoomOutput[] {
  return [...refuse(to, error, details), { to, close: 'putOut' }];
}

/** Adds a member, and ends its stale connection. */
export function seat(room: Room, person: Present): RoomOutput[] {
  const { member, connection } = person;
  const outgoing = [...replaceStale(room, person), ...vacateHall(room, member.id)];
  room.present.set(member.id, person);
  room.seats.set(connection, member.id);
  remember(room, member);
  return outgoing;
}

/** Adds a guest to the hall, ends its stale connection, and notifies the facilitators. */
export function seatInHall(room: Room, person: Present): RoomOutput[] {
  const { member, connection } = person;
  const outgoing = [...replaceStale(room, person), ...vacateMember(room, member.id)];
  room.hall.set(member.id, person);
  room.hallSeats.set(connection, member.id);
  remember(room, member);
  return [...outgoing, ...tellFacilitators(room, { type: 'hall', came: [member], left: [] })];
}

function replaceStale(room: Room, { member, connection }: Present): RoomOutput[] {
  const stale = personWith(room, member.id)?.connection;
  if (stale === undefined || stale === connection) return [];
  room.seats.delete(stale);
  room.hallSeats.delete(stale);
  return [{ to: stale, close: 'replaced' }];
}

function vacateMember(room: Room, id: string): RoomOutput[] {
  const person = room.present.get(id);
  if (!person) return [];
  room.present.delete(id);
  room.seats.delete(person.connection);
  return tellOthers(room, null, { type: 'departed', member: id });
}

function vacateHall(room: Room, id: string): RoomOutput[] {
  const person = room.hall.get(id);
  if (!person) return [];
  room.hall.delete(id);
  room.hallSeats.delete(person.connection);
  return tellFacilitators(room, { type: 'hall', came: [], left: [id] });
}

function remember(room: Room, member: PresentMember): void {
  room.emptySince = null;
  const wasKnown = room.known.delete(member.id);
  room.known.set(member.id, { name: member.name, holdsName: true });
  if (wasKnown || room.known.size <= knownMaxWith(room.hall.size)) return;
  // Keys that never made a link go first: a script must not free the name of somebody who is asleep.
  const absent = [...room.known.keys()].filter((id) => !personWith(room, id));
  const forgotten = absent.find((id) => !isSettled(room, id)) ?? absent[0];
  if (forgotten !== undefined) room.known.delete(forgotten);
}

/** `message` for everybody present except `except`. */
export function tellOthers(room: Room, except: string | null, message: ToTab): RoomOutput[] {
  return [...room.present.values()]
    .filter(({ member }) => member.id !== except)
    .map(({ connection }) => ({ to: connection, message }));
}

/** The connection of a member, of a guest in the hall or of a waiting guest is gone. The first two keep their names. */
export function disconnect(room: Room, connection: ConnectionId, now: number): RoomOutput[] {
  const id = personAt(room, connection);
  if (id === undefined) {
    const arrival = waitingAt(room, connection);
    return arrival ? stopWaiting(room, arrival) : [];
  }
  const outgoing = [...vacateMember(room, id), ...vacateHall(room, id)];
  if (room.present.size + room.hall.size === 0) room.emptySince = now;
  return outgoing;
}

/** Like {@link disconnect}, but for good: the name is free. */
export function leave(room: Room, connection: ConnectionId, now: number): RoomOutput[] {
  const id = personAt(room, connection);
  if (id !== undefined) room.known.free(id);
  return disconnect(room, connection, now);
}
