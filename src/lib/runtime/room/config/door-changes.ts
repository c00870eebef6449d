/** Pure functions that apply a facilitator's actions to the door (signaling/rules/signed-policy.ts). */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  hasAllowList,
  policyLimits,
  packShortIds,
  shortIdOf,
  unpackShortIds,
  type Door,
} from '#signaling/rules/signed-policy.ts';

function without(ids: readonly MemberId[], others: readonly MemberId[]): MemberId[] {
  const excluded = new Set(others);
  return ids.filter((id) => !excluded.has(id));
}

/** How many guests may be members while the hall is open. The other places are reserved for facilitators. */
export const promotedGuestsMax = policyLimits.hallMembersMax - policyLimits.deputiesMax - 1;

/** Sets the room's entry mode. When entry becomes restricted, everybody in `listed` stays admitted, even if absent. */
export function withEntryMode(door: Door, entry: Door['entry'], listed: readonly MemberId[]): Door {
  if (!hasAllowList({ ...door, entry })) {
    const { removed, hall } = door;
    return { entry, admitted: [], admittedGuests: '', removed, ...(hall && { hall }) };
  }
  if (hasAllowList(door)) return { ...door, entry };
  return { ...door, entry, admitted: without(listed, door.removed) };
}

/** Closes a demo to all but the facilitators and `listed`. */
export const withPrivacy = (door: Door, listed: readonly MemberId[]): Door => ({
  ...withEntryMode(door, 'locked', listed),
  entry: door.entry,
  isPrivate: true,
});

/** Lets the entry mode of a private demo take effect. */
export const withoutPrivacy = ({ isPrivate: _isPrivate, ...door }: Door): Door =>
  withEntryMode(door, door.entry, []);

/** Approves `ids`, or undoes their removal. If the list gets too long, it loses people who are not `present` first. */
export function withMembersAdmitted(
  door: Door,
  ids: readonly MemberId[],
  present: readonly MemberId[],
): Door {
  const removed = without(door.removed, ids);
  if (!hasAllowList(door)) return { ...door, removed };
  const before = without(door.admitted, ids);
  const absent = without(before, present);
  const admitted = [...absent, ...without(before, absent), ...ids];
  return { ...door, removed, admitted: admitted.slice(-policyLimits.admittedMax) };
}

/**
 * Adds hall guests to the door's allow list, if it has one. A full list evicts its oldest entries. Under
 * `allowListOnly` an eviction would remove a person, so there a full list accepts nobody.
 */
export function withGuestsAdmitted(door: Door, ids: readonly MemberId[]): Door {
  if (!hasAllowList(door) || ids.length === 0) return door;
  const all = [...new Set([...unpackShortIds(door.admittedGuests), ...ids.map(shortIdOf)])];
  const kept = door.allowListOnly ? all.slice(0, policyLimits.admittedGuestsMax) : all;
  return { ...door, admittedGuests: packShortIds(kept) };
}

const withoutHall = ({ hall: _hall, ...door }: Door): Door => door;

/** Opens the hall for everybody except the facilitators and `members`. `null` closes it. */
export function withHall(door: Door, members: readonly MemberId[] | null): Door {
  if (members === null) return withoutHall(door);
  return { ...door, hall: { members: [...new Set(members)].slice(0, promotedGuestsMax) } };
}

/** Adds `ids` to the list of removed keys. If that list overflows, the door switches to `allowListOnly`. */
export function withMembersRemoved(
  door: Door,
  ids: readonly MemberId[],
  listed: readonly MemberId[],
): Door {
  const removed = [...without(door.removed, ids), ...ids];
  const before = removed.length > policyLimits.removedMax ? withAllowListOnly(door, listed) : door;
  return { ...withoutPlaces(before, ids), removed: removed.slice(-policyLimits.removedMax) };
}

/**
 * Removes any number of keys by switching the door to an allow list. Members are also listed as removed, so that their
 * tabs leave. Hall guests, including former members, wait at the door and rejoin automatically if the removal is
 * undone.
 */
export function withManyRemoved(
  door: Door,
  ids: readonly MemberId[],
  listed: readonly MemberId[],
): Door {
  const gone = new Set(ids);
  const members = (door.hall?.members ?? listed).filter((id) => gone.has(id));
  return withMembersRemoved(withoutPlaces(withAllowListOnly(door, listed), ids), members, listed);
}

/**
 * Removes everybody but the facilitators and `staying`, also keys that this tab has never heard of. A locked door changes
 * to approval too, so that a person who was left out can wait there.
 */
export function withOthersRemoved(
  door: Door,
  staying: readonly MemberId[],
  listed: readonly MemberId[],
): Door {
  const members = [...new Set([...listed, ...(door.hall?.members ?? [])])];
  const others = without(members, staying);
  const lists = {
    entry: 'approval' as const,
    admitted: without(members, others),
    admittedGuests: packShortIds(without(staying, members)),
  };
  return withManyRemoved({ ...withAllowListOnly(door, listed), ...lists }, others, members);
}

/** Sets `allowListOnly`. An open door now requires approval, or an attacker could rejoin within seconds. */
function withAllowListOnly(door: Door, listed: readonly MemberId[]): Door {
  const closed = door.entry === 'open' ? withEntryMode(door, 'approval', listed) : door;
  return { ...closed, allowListOnly: true };
}

/** Deletes `ids` from both allow lists and from `hall.members`. */
function withoutPlaces(door: Door, ids: readonly MemberId[]): Door {
  const gone = new Set(ids.map(shortIdOf));
  const guests = unpackShortIds(door.admittedGuests).filter((id) => !gone.has(id));
  return {
    ...withHall(door, door.hall ? without(door.hall.members, ids) : null),
    admitted: without(door.admitted, ids),
    admittedGuests: packShortIds(guests),
  };
}
