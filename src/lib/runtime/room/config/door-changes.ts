/** How a facilitator's presses change the door (signaling/rules/signed-policy.ts). Pure. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  policyLimits,
  packShortIds,
  shortIdOf,
  unpackShortIds,
  type Door,
} from '#signaling/rules/signed-policy.ts';

const without = (ids: readonly MemberId[], others: readonly MemberId[]): MemberId[] =>
  ids.filter((id) => !others.includes(id));

/** Members beside an open hall. The other places are kept for the facilitators. */
export const promotedGuestsMax = policyLimits.hallMembersMax - policyLimits.deputiesMax - 1;

/** An open door that closes admits `listed`: the people on the facilitator's list, absent ones too. */
export function withEntryMode(door: Door, entry: Door['entry'], listed: readonly MemberId[]): Door {
  if (entry === 'open') {
    const { removed, hall } = door;
    return { entry, admitted: [], admittedGuests: '', removed, ...(hall && { hall }) };
  }
  if (door.entry !== 'open') return { ...door, entry };
  return { ...door, entry, admitted: without(listed, door.removed) };
}

/** Approves `ids`, or undoes their removal. If the list gets too long, it loses people who are not `present` first. */
export function withMembersAdmitted(
  door: Door,
  ids: readonly MemberId[],
  present: readonly MemberId[],
): Door {
  const removed = without(door.removed, ids);
  if (door.entry === 'open') return { ...door, removed };
  const before = without(door.admitted, ids);
  const absent = without(before, present);
  const admitted = [...absent, ...without(before, absent), ...ids];
  return { ...door, removed, admitted: admitted.slice(-policyLimits.admittedMax) };
}

/** A door that is not open admits these guests of the hall too. If the list gets too long, it loses its oldest. */
export function withGuestsAdmitted(door: Door, ids: readonly MemberId[]): Door {
  if (door.entry === 'open' || ids.length === 0) return door;
  return {
    ...door,
    admittedGuests: packShortIds([...unpackShortIds(door.admittedGuests), ...ids]),
  };
}

const withoutHall = ({ hall: _hall, ...door }: Door): Door => door;

/** Opens the hall, in which everybody is but the facilitators and `members`. `null` closes it. */
export function withHall(door: Door, members: readonly MemberId[] | null): Door {
  if (members === null) return withoutHall(door);
  return { ...door, hall: { members: [...new Set(members)].slice(0, promotedGuestsMax) } };
}

/**
 * Removes `ids`. If the list of removed keys gets too long, it loses its oldest. An open door then changes to
 * approval, so that these keys do not come back unseen.
 */
export function withMembersRemoved(
  door: Door,
  ids: readonly MemberId[],
  listed: readonly MemberId[],
): Door {
  const removed = [...without(door.removed, ids), ...ids];
  const mustClose = door.entry === 'open' && removed.length > policyLimits.removedMax;
  const { entry, admitted } = mustClose ? withEntryMode(door, 'approval', listed) : door;
  const gone = new Set(ids.map(shortIdOf));
  const guests = unpackShortIds(door.admittedGuests).filter((id) => !gone.has(id));
  return {
    ...withHall(door, door.hall ? without(door.hall.members, ids) : null),
    admittedGuests: packShortIds(guests),
    entry,
    admitted: without(admitted, ids),
    removed: removed.slice(-policyLimits.removedMax),
  };
}
