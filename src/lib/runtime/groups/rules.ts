/** The sizes of groups, and the few settings that a first member may change in its group's room. Pure. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import {
  defaultRoomSwitches,
  protocolNamed,
  seatsForOneFault,
  type RoomProtocolName,
} from '#protocols/registry.ts';
import { initialOpenDoor, type Door } from '#signaling/rules/signed-policy.ts';
import {
  initialRoomConfig,
  type RoomConfig,
  type SignedRoomConfig,
} from '#runtime/room/config/room-config.ts';
import { liarsTolerated } from '#runtime/forks/tolerance.ts';
import { automaticPaces } from '#runtime/room/epoch/automatic-pace.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';

/** Bots fill a group up to this many seats: the fewest with which one replica may fail. */
export const groupSeatsMin = (protocol: RoomProtocolName): number =>
  seatsForOneFault(protocol, defaultRoomSwitches(protocol));

/** The target size of a group: four replicas tolerate one Byzantine fault, and five tolerate two crashes. */
export const groupSizeOf = (protocol: RoomProtocolName): number =>
  protocolNamed(protocol).signed ? 4 : 5;

/**
 * The sizes of the groups that `people` are drawn into, the largest first. They differ by at most one. Two people or more
 * make at least two groups. Beyond `groupsMax` the groups grow, and beyond `seatsMax` the sum is less than `people`.
 *
 * @param existing the number of groups that exist already
 */
export function groupSizes(people: number, protocol: RoomProtocolName, existing = 0): number[] {
  const free = groupLimits.groupsMax - existing;
  const placed = Math.min(people, free * groupLimits.seatsMax);
  const wanted = Math.max(2 - existing, Math.ceil(placed / groupSizeOf(protocol)));
  const count = Math.min(placed, free, wanted);
  return Array.from({ length: count }, (_, i) => Math.ceil((placed - i) / count));
}

export const groupQuorum = (protocol: RoomProtocolName, seats: number): number =>
  protocolNamed(protocol).quorum(seats, defaultRoomSwitches(protocol));

export const groupLiarsTolerated = (protocol: RoomProtocolName, seats: number): number =>
  liarsTolerated(groupEpochRules(protocol), seats);

/** What all epochs of a group have in common. */
export const groupEpochRules = (
  protocol: RoomProtocolName,
): Pick<Genesis, 'protocol' | 'bug' | 'switches'> => ({
  protocol,
  bug: null,
  switches: defaultRoomSwitches(protocol),
});

export const groupDoor = (members: readonly MemberId[]): Door => ({
  ...initialOpenDoor,
  entry: 'locked',
  admitted: [...members],
});

/**
 * The config fields that a first member may set: those for epochs and bots, one that repeats the facilitator's
 * order, and `recorded`, which stored configs have set, and which has no effect in a group. All other fields must keep their initial values.
 */
const freeConfigFields = [
  'genesis',
  'seatNames',
  'next',
  'earlierClusters',
  'protocol',
  'profile',
  'switches',
  'autoSwitches',
  'bots',
  'changes',
  'lies',
  'recorded',
] as const satisfies (keyof RoomConfig)[];

/** The fields of a genesis that a first member may set. All others must be as the facilitator has ordered, or absent. */
const freeGenesisFields = [
  'version',
  'room',
  'epoch',
  'protocolVersion',
  'profile',
  'roster',
  'founder',
  'members',
  'deal',
  'carried',
  'createdAt',
] as const satisfies (keyof Genesis)[];

/** The default switches that a stored group of release 0.7.0 lacks. */
const laterSwitches: readonly string[] = ['skip-failed-leaders'];

const without = (fields: readonly string[], all: object): object =>
  Object.fromEntries(Object.entries(all).filter(([field]) => !fields.includes(field)));

/**
 * Whether a tab accepts this config for its group's room. The group's founder is untrusted: it may only start the
 * assigned protocol and add bots. So this lists what it may set, and a new field is refused until it is listed.
 */
export function isAllowedInGroup(
  { roomConfig, policy: { door, delegation } }: SignedRoomConfig,
  group: { readonly protocol: RoomProtocolName; readonly members: readonly MemberId[] },
): boolean {
  const { room, genesis, next, bots } = roomConfig;
  const ordered = { ...groupEpochRules(group.protocol), autoSwitches: [] };
  const stored = {
    ...ordered,
    switches: ordered.switches.filter((name) => !laterSwitches.includes(name)),
  };
  const isAsOrdered = (one: Genesis): boolean =>
    one.roster.length <= groupLimits.seatsMax &&
    automaticPaces.some((pace) => isSame(pace, one.profile)) &&
    [ordered, stored].some((rules) => isSame(without(freeGenesisFields, one), rules));
  return (
    isSame(
      without(freeConfigFields, roomConfig),
      without(freeConfigFields, initialRoomConfig(room)),
    ) &&
    (!genesis || isAsOrdered(genesis.genesis)) &&
    (!next ||
      (isAsOrdered(next.draft) &&
        isSame(without(['draft', 'seatNames', 'bots'], next), { toHall: [] }))) &&
    bots.every(({ id }) => !group.members.includes(id)) &&
    delegation.deputies.length === 0 &&
    (isSame(door, initialOpenDoor) || isSame(door, groupDoor(door.admitted)))
  );
}
