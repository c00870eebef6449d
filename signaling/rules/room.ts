/**
 * The state machine of one room: admission, the hall, the waiting list and notifications. It does no I/O: connections
 * are ids, time is passed in, and outgoing messages are returned. Only the newest signed policy decides who may enter
 * (signed-policy.ts). All tabs in a room must run the facilitator's version.
 */
import { admissionOf, isInHall, policyOutranks, type SignedPolicy } from './signed-policy.ts';
import {
  signalingLimits,
  type DoorApplicant,
  type PresentMember,
  type SignalingError,
  type MessageToTab,
} from './messages.ts';
import { batchPresenceChanges, type PresenceChanges } from './presence-changes.ts';
import { signalingRates, spendTokens } from './token-bucket.ts';
import {
  admissionAt,
  facilitatorConnections,
  facilitatorsIn,
  matchesRoomVersion,
  isFacilitator,
  isKnownToFacilitator,
  knownNamesMaxFor,
  personIdAt,
  roomPresenceOf,
  waitingEntrantAt,
  type ConnectionId,
  type RoomEntrant,
  type RoomPresence,
  type SignalingRoom,
  type RoomOutput,
  type RoomVersion,
} from './room-state.ts';

const { membersPerRoomMax, hallGuestsMax, waitingPerRoomMax } = signalingLimits;

/** A hall guest's cost in the rate limit on newcomers. A member costs 1, because every tab must link with it. */
const hallEntryCost = 1 / 16;

const errorOf = { removed: 'removed', locked: 'room-locked' } as const;

interface Entry {
  /** Whether the tab claims to have been in this room before. */
  readonly how: 'new' | 'returning';
  /** Whether the tab sent a policy. If so, it was a member and may still have links. */
  readonly followsPolicy?: boolean;
  readonly now: number;
}

/** Admits `arrival`, lets it wait, or says why not. */
export function enterSignalingRoom(
  room: SignalingRoom,
  arrival: RoomEntrant,
  entry: Entry,
): RoomOutput[] {
  const { member, version, at } = arrival;
  const changed = setsVersion(room, member.id)
    ? setRoomVersion(room, { version, at }, entry.now)
    : [];
  return [...changed, ...decideEntry(room, arrival, entry)];
}

/** Whether this person's entry sets the room's version. A deputy's does only if no other facilitator is present. */
function setsVersion(room: SignalingRoom, id: string): boolean {
  const isAlone = !facilitatorsIn(room).some((other) => other !== id && room.present.has(other));
  return id === room.founder || (isAlone && isFacilitator(room, id));
}

/** Expels the people with another version. They keep their names and their links, and come back after a reload. */
export function setRoomVersion(
  room: SignalingRoom,
  roomVersion: RoomVersion,
  now: number,
): RoomOutput[] {
  room.roomVersion = roomVersion;
  const people = [...room.hall.values(), ...room.present.values()];
  const others = people.filter((person) => !matchesRoomVersion(room, person));
  return others.flatMap((other) => [
    ...expel(other.connection, 'other-version'),
    ...disconnectFromRoom(room, other.connection, now),
  ]);
}

function decideEntry(
  room: SignalingRoom,
  arrival: RoomEntrant,
  { how, followsPolicy, now }: Entry,
): RoomOutput[] {
  const { member, connection, version } = arrival;
  const admission = admissionAt(room, arrival);
  if (admission === 'removed' || admission === 'locked') {
    // Only returning tabs get the policy, because it reveals the founder's id and the door's lists.
    return errorOutput(
      connection,
      errorOf[admission],
      how === 'returning' ? policyFieldOf(room) : {},
    );
  }
  if (!matchesRoomVersion(room, arrival)) return errorOutput(connection, 'other-version');
  if (admission === 'waiting') {
    return [...disconnectFromRoom(room, connection, now), ...startWaiting(room, arrival)];
  }
  const name = room.known.get(member.id)?.name ?? member.name;
  // In a rebuilt room, somebody may have taken a returning member's name. Allow the duplicate: tabs disambiguate it.
  const wasIn = room.known.has(member.id) || room.rebuilt;
  const keepsName = isFacilitator(room, member.id) || (how === 'returning' && wasIn);
  if (!keepsName && room.known.isTaken(name, member.id))
    return errorOutput(connection, 'name-taken');
  // Charge after the name check. Otherwise refused entries, which no screen shows, could drain the room's budget.
  const at = Math.max(arrival.at, room.newcomers.at);
  const cost = goesToHall(room, member.id) ? hallEntryCost : 1;
  if (
    !isKnownToFacilitator(room, member.id) &&
    !spendTokens(room.newcomers, signalingRates.newcomersPerRoom, at, cost)
  ) {
    return errorOutput(connection, 'room-busy');
  }
  const person = { member: { ...member, name }, connection, at: arrival.at, version };
  const outgoing = admit(room, person, now);
  return followsPolicy ? withPolicy(room, outgoing) : outgoing;
}

const policyFieldOf = ({ policy }: SignalingRoom): { policy?: SignedPolicy } =>
  policy ? { policy } : {};

/**
 * Attaches the policy to each `inHall` message. A member closes its links only for a signed policy, and may have no
 * peer that can supply it. Ordinary hall guests have no links, and need no copy.
 */
const withPolicy = (room: SignalingRoom, outgoing: readonly RoomOutput[]): RoomOutput[] =>
  outgoing.map((output) =>
    'message' in output && output.message.type === 'inHall'
      ? { ...output, message: { ...output.message, ...policyFieldOf(room) } }
      : output,
  );

const isPutInHall = (room: SignalingRoom, id: string): boolean =>
  room.hasHall && isInHall(room.policy, id);

const isFullFor = ({ present }: SignalingRoom, id: string): boolean =>
  !present.has(id) && present.size >= membersPerRoomMax;

/**
 * Whether `id` goes to the hall, by policy or because the room is full. In a room with a hall, an unknown newcomer
 * evicts no member. Otherwise hundreds of simultaneous arrivals would keep evicting each other.
 */
function goesToHall(room: SignalingRoom, id: string): boolean {
  if (isPutInHall(room, id)) return true;
  if (!room.hasHall || !isFullFor(room, id)) return false;
  return !isKnownToFacilitator(room, id) || !displacedBy(room, id);
}

/** Makes `person` a member or a guest in the hall, or says that the room is full. */
function admit(room: SignalingRoom, person: RoomPresence, now: number): RoomOutput[] {
  const { member, connection } = person;
  // A connection may enter again under another identity. In that case, disconnect the previous identity first.
  const isSame = personIdAt(room, connection) === member.id;
  const outgoing = isSame ? [] : disconnectFromRoom(room, connection, now);
  const admitThere = goesToHall(room, member.id) ? admitToHall : admitAsMember;
  return [...outgoing, ...admitThere(room, person, now)];
}

function admitAsMember(room: SignalingRoom, person: RoomPresence, now: number): RoomOutput[] {
  const { member, connection } = person;
  const outgoing: RoomOutput[] = [];
  if (isFullFor(room, member.id)) {
    const displaced = displacedBy(room, member.id);
    if (!displaced) return errorOutput(connection, 'room-full');
    outgoing.push(...(room.hasHall ? admitToHall : displace)(room, displaced, now));
  }
  outgoing.push(...addRoomMember(room, person));
  const members = [...room.present.values()].map((present) => present.member);
  outgoing.push({ to: connection, message: { type: 'joined', ...roomInfoOf(room), members } });
  if (isFacilitator(room, member.id)) outgoing.push(...sendGuestLists(room, connection));
  outgoing.push(...broadcastToMembers(room, member.id, { type: 'arrived', member }));
  return outgoing;
}

function admitToHall(room: SignalingRoom, person: RoomPresence, now: number): RoomOutput[] {
  const { member, connection } = person;
  const outgoing: RoomOutput[] = [];
  if (!room.hall.has(member.id) && room.hall.size >= hallGuestsMax) {
    const displaced = displaceableIn(room, room.hall, member.id);
    if (!displaced) return displace(room, person, now);
    outgoing.push(...displace(room, displaced, now));
  }
  const message: MessageToTab = { type: 'inHall', ...roomInfoOf(room) };
  return [...outgoing, ...addHallGuest(room, person), { to: connection, message }];
}

/** The room's details that a member or a hall guest receives on entry. */
function roomInfoOf({
  code,
  founder,
  policy,
}: SignalingRoom): Omit<Extract<MessageToTab, { type: 'inHall' }>, 'type'> {
  const delegation = policy?.delegation;
  return { code, founder, ...(delegation && delegation.edition > 0 && { delegation }) };
}

const displace = (room: SignalingRoom, { connection }: RoomPresence, now: number): RoomOutput[] => [
  ...expel(connection, 'room-full'),
  ...leaveSignalingRoom(room, connection, now),
];

/** The member who gives up its place in a full room for `id`, if any. */
function displacedBy(room: SignalingRoom, id: string): RoomPresence | undefined {
  const unlinked = displaceableIn(room, room.present, id);
  if (unlinked || !isFacilitator(room, id)) return unlinked;
  return [...room.present.values()].filter(({ member }) => !isFacilitator(room, member.id)).at(-1);
}

/**
 * Picks whom to evict from the full `places` for `id`. The candidates are the newest people unknown to the
 * facilitators, up to half of the places; the oldest candidate goes. So an honest newcomer has time to become known,
 * and an attacker cannot evict those who came long before.
 */
function displaceableIn(
  room: SignalingRoom,
  places: ReadonlyMap<string, RoomPresence>,
  id: string,
): RoomPresence | undefined {
  // Without a facilitator nobody reports links, so honest newcomers look like idle Sybil identities.
  if (facilitatorConnections(room).length === 0 && !isKnownToFacilitator(room, id))
    return undefined;
  const candidates = [...places.values()].filter(
    ({ member }) => !isKnownToFacilitator(room, member.id),
  );
  return candidates.slice(-places.size / 2)[0];
}

function startWaiting(room: SignalingRoom, arrival: RoomEntrant): RoomOutput[] {
  return [
    ...addToWaitingList(room, arrival),
    { to: arrival.connection, message: { type: 'wait' } },
  ];
}

/** Adds a guest to those who wait, and notifies the facilitators. */
export function addToWaitingList(room: SignalingRoom, arrival: RoomEntrant): RoomOutput[] {
  const outgoing: RoomOutput[] = [];
  const stale = room.waiting.get(arrival.member.id);
  const [earliest] = room.waiting.values();
  const waitingMax = isPutInHall(room, arrival.member.id) ? hallGuestsMax : waitingPerRoomMax;
  if (stale) outgoing.push({ to: stale.connection, close: 'replaced' });
  else if (earliest && room.waiting.size >= waitingMax) {
    // Evict the oldest. Refusing the newcomer would let idle sockets block the waiting list for ever.
    outgoing.push(...expel(earliest.connection, 'too-fast'), ...stopWaiting(room, earliest));
  }
  room.waiting.set(arrival.member.id, arrival);
  const came = [applicantOf(arrival)];
  return [...outgoing, ...sendToFacilitators(room, { type: 'waiting', came, left: [] })];
}

function stopWaiting(room: SignalingRoom, { member }: RoomEntrant): RoomOutput[] {
  room.waiting.delete(member.id);
  return sendToFacilitators(room, { type: 'waiting', came: [], left: [member.id] });
}

const applicantOf = ({ member: { id, name }, wiped }: RoomEntrant): DoorApplicant => ({
  id,
  name,
  wiped,
});

const sendToFacilitators = (room: SignalingRoom, message: MessageToTab): RoomOutput[] =>
  facilitatorConnections(room).map((to) => ({ to, message }));

const hallUpdates = (to: ConnectionId, changes: PresenceChanges<PresentMember>): RoomOutput[] =>
  batchPresenceChanges(changes).map((batch) => ({ to, message: { type: 'hall', ...batch } }));

/** Sends a facilitator the lists of who waits, and who is in the hall. */
function sendGuestLists({ waiting, hall }: SignalingRoom, to: ConnectionId): RoomOutput[] {
  const applicants = batchPresenceChanges({
    came: [...waiting.values()].map(applicantOf),
    left: [],
  });
  return [
    ...applicants.map((batch): RoomOutput => ({ to, message: { type: 'waiting', ...batch } })),
    ...hallUpdates(to, { came: [...hall.values()].map(({ member }) => member), left: [] }),
  ];
}

/**
 * Applies `policy` if it is newer than the room's: expels those whom it does not admit, moves people between hall and
 * members, and answers those who wait. Its signatures have been checked.
 */
export function applyPolicy(room: SignalingRoom, policy: SignedPolicy, now: number): RoomOutput[] {
  if (!policyOutranks(policy, room.policy)) return [];
  const informed = facilitatorConnections(room);
  const hasNewDelegation = policy.delegation.edition !== (room.policy?.delegation.edition ?? 0);
  room.policy = policy;
  return [
    ...changeFacilitators(room, informed),
    ...expelUnadmitted(room, policy, now),
    ...movePeople(room, hasNewDelegation, now),
    ...answerWaiting(room, now),
  ];
}

/** Sends the guest lists to new facilitators, and clears the hall's list at former ones. */
function changeFacilitators(room: SignalingRoom, before: readonly ConnectionId[]): RoomOutput[] {
  const after = facilitatorConnections(room);
  const former = before.filter((to) => !after.includes(to));
  return [
    ...former.flatMap((to) => hallUpdates(to, { came: [], left: [...room.hall.keys()] })),
    ...after.filter((to) => !before.includes(to)).flatMap((to) => sendGuestLists(room, to)),
  ];
}

function expelUnadmitted(room: SignalingRoom, policy: SignedPolicy, now: number): RoomOutput[] {
  const outgoing: RoomOutput[] = [];
  for (const { member, connection } of [...room.present.values(), ...room.hall.values()]) {
    const admission = admissionOf(policy, member.id);
    if (admission === 'admitted') continue;
    // The tab reconnects automatically, and then joins the waiting list.
    if (admission === 'waiting') outgoing.push({ to: connection, close: 'putOut' });
    else outgoing.push(...expel(connection, errorOf[admission], { policy }));
    outgoing.push(...disconnectFromRoom(room, connection, now));
  }
  for (const id of [...room.known.keys()]) {
    if (admissionOf(policy, id) !== 'admitted') room.known.free(id);
  }
  return outgoing;
}

/** Moves members to the hall, and then guests to the freed places. Tells remaining guests of a new delegation. */
function movePeople(room: SignalingRoom, hasNewDelegation: boolean, now: number): RoomOutput[] {
  const guests = [...room.hall.values()];
  const leaving = [...room.present.values()].filter(({ member }) => isPutInHall(room, member.id));
  const outgoing = leaving.flatMap((person) => withPolicy(room, admitToHall(room, person, now)));
  const message: MessageToTab = { type: 'inHall', ...roomInfoOf(room) };
  for (const guest of guests) {
    const { id } = guest.member;
    if (!room.hall.has(id)) continue;
    if (!goesToHall(room, id)) outgoing.push(...admitAsMember(room, guest, now));
    else if (hasNewDelegation) outgoing.push({ to: guest.connection, message });
  }
  return outgoing;
}

function answerWaiting(room: SignalingRoom, now: number): RoomOutput[] {
  const outgoing: RoomOutput[] = [];
  for (const arrival of [...room.waiting.values()]) {
    if (admissionAt(room, arrival) === 'waiting') continue;
    outgoing.push(
      ...stopWaiting(room, arrival),
      ...enterSignalingRoom(room, arrival, { how: 'new', now }),
    );
    if (personIdAt(room, arrival.connection) === undefined) {
      outgoing.push({ to: arrival.connection, close: 'putOut' });
    }
  }
  return outgoing;
}

type Details = Pick<Extract<MessageToTab, { type: 'error' }>, 'about' | 'policy'>;

export function errorOutput(
  to: ConnectionId,
  error: SignalingError,
  details: Details = {},
): RoomOutput[] {
  return [{ to, message: { type: 'error', error, ...details } }];
}

function expel(to: ConnectionId, error: SignalingError, details: Details = {}): RoomOutput[] {
  return [...errorOutput(to, error, details), { to, close: 'putOut' }];
}

/** Adds a member, and ends its stale connection. */
export function addRoomMember(room: SignalingRoom, person: RoomPresence): RoomOutput[] {
  const { member, connection } = person;
  const outgoing = [...replaceStale(room, person), ...vacateHall(room, member.id)];
  room.present.set(member.id, person);
  room.membersByConnection.set(connection, member.id);
  rememberName(room, member);
  return outgoing;
}

/** Adds a guest to the hall, ends its stale connection, and notifies the facilitators. */
export function addHallGuest(room: SignalingRoom, person: RoomPresence): RoomOutput[] {
  const { member, connection } = person;
  const outgoing = [...replaceStale(room, person), ...vacateMember(room, member.id)];
  room.hall.set(member.id, person);
  room.guestsByConnection.set(connection, member.id);
  rememberName(room, member);
  return [...outgoing, ...sendToFacilitators(room, { type: 'hall', came: [member], left: [] })];
}

function replaceStale(room: SignalingRoom, { member, connection }: RoomPresence): RoomOutput[] {
  const stale = roomPresenceOf(room, member.id)?.connection;
  if (stale === undefined || stale === connection) return [];
  room.membersByConnection.delete(stale);
  room.guestsByConnection.delete(stale);
  return [{ to: stale, close: 'replaced' }];
}

function vacateMember(room: SignalingRoom, id: string): RoomOutput[] {
  const person = room.present.get(id);
  if (!person) return [];
  room.present.delete(id);
  room.membersByConnection.delete(person.connection);
  return broadcastToMembers(room, null, { type: 'departed', member: id });
}

function vacateHall(room: SignalingRoom, id: string): RoomOutput[] {
  const person = room.hall.get(id);
  if (!person) return [];
  room.hall.delete(id);
  room.guestsByConnection.delete(person.connection);
  return sendToFacilitators(room, { type: 'hall', came: [], left: [id] });
}

function rememberName(room: SignalingRoom, member: PresentMember): void {
  room.emptySince = null;
  const wasKnown = room.known.delete(member.id);
  room.known.set(member.id, { name: member.name, holdsName: true });
  if (wasKnown || room.known.size <= knownNamesMaxFor(room.hall.size)) return;
  // Forget unknown keys first, so that Sybil identities cannot free the name of a disconnected member.
  const absent = [...room.known.keys()].filter((id) => !roomPresenceOf(room, id));
  const forgotten = absent.find((id) => !isKnownToFacilitator(room, id)) ?? absent[0];
  if (forgotten !== undefined) room.known.delete(forgotten);
}

/** Addresses `message` to every connected member other than `except`. */
export function broadcastToMembers(
  room: SignalingRoom,
  except: string | null,
  message: MessageToTab,
): RoomOutput[] {
  return [...room.present.values()]
    .filter(({ member }) => member.id !== except)
    .map(({ connection }) => ({ to: connection, message }));
}

/** Removes a closed connection from the room. A member or hall guest keeps its name for a later return. */
export function disconnectFromRoom(
  room: SignalingRoom,
  connection: ConnectionId,
  now: number,
): RoomOutput[] {
  const id = personIdAt(room, connection);
  if (id === undefined) {
    const arrival = waitingEntrantAt(room, connection);
    return arrival ? stopWaiting(room, arrival) : [];
  }
  const outgoing = [...vacateMember(room, id), ...vacateHall(room, id)];
  if (room.present.size + room.hall.size === 0) room.emptySince = now;
  return outgoing;
}

/** Like {@link disconnectFromRoom}, but also releases the person's name for others to use. */
export function leaveSignalingRoom(
  room: SignalingRoom,
  connection: ConnectionId,
  now: number,
): RoomOutput[] {
  const id = personIdAt(room, connection);
  if (id !== undefined) room.known.free(id);
  return disconnectFromRoom(room, connection, now);
}
