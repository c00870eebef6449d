/** What an epoch begins with: protocol, timing profile, switches and seats. The pickers in this folder choose them. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { PaceChoice } from '#protocols/shared/contract/timing.ts';
import {
  type RoomProtocolName,
  defaultProtocol,
  protocolNamed,
  seatsEnough,
} from '#protocols/registry.ts';
import { rosterProblem } from '#runtime/room/epoch/genesis.ts';
import type { MemberInfo } from '#runtime/room/member-directory.ts';
import { hasProvedKeyOverLink } from '#runtime/room/entry/guest-list.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { HallStatus } from '#ui/cluster/status/hall-status.ts';

/** The size of a first epoch for which a hall fills the seats. */
const seatsBesideHall = 5;

/** The facilitator's choices for the next epoch. */
export interface EpochChoice {
  readonly protocol: RoomProtocolName;
  readonly profile: PaceChoice;
  /** The future voters, in the order of the roster. */
  readonly seats: readonly MemberId[];
  readonly state: 'carried' | 'empty';
  /** The name of a bug that all its replicas get, which makes the epoch a lab; `null`: none. */
  readonly bug: string | null;
  /** Names of the protocol's switches that will be on. */
  readonly switches: readonly string[];
}

/**
 * Who gets a seat in the first epoch. Nobody without a link does, or one silent socket could block the start. If there
 * are too many, people come before bots, then the earliest first.
 */
export function firstEpochSeats(session: RoomSession): readonly MemberInfo[] {
  const { members, roomConfig } = session;
  const { votersMax } = protocolNamed(roomConfig?.protocol ?? defaultProtocol);
  const bots = new Set(roomConfig?.bots.map(({ id }) => id));
  const willing = members
    .present()
    .filter(({ id, wantsSeat }) => wantsSeat && hasProvedKeyOverLink(session, id));
  const first = [
    ...willing.filter(({ id }) => !bots.has(id)),
    ...willing.filter(({ id }) => bots.has(id)),
  ];
  return first.slice(0, votersMax);
}

/** The guests of an open hall who get the free seats of the first epoch: raised hands, then the earliest. */
export function firstEpochGuests(session: RoomSession, hall: HallStatus): readonly MemberId[] {
  if (!hall.isOpen || session.run) return [];
  const { protocol = defaultProtocol, switches } = session.roomConfig ?? {};
  const wanted = Math.max(seatsBesideHall, seatsEnough(protocol, switches));
  const free =
    Math.min(wanted, protocolNamed(protocol).votersMax) - firstEpochSeats(session).length;
  const people = hall.guests.filter(({ isPresent, isWatching }) => isPresent && !isWatching);
  return [...new Set([...hall.hands, ...people.map(({ id }) => id)])].slice(0, Math.max(0, free));
}

/** The first epoch, as chosen in the lobby. */
export function firstEpochChoice(session: RoomSession): EpochChoice {
  const { roomConfig } = session;
  return {
    protocol: roomConfig?.protocol ?? defaultProtocol,
    profile: roomConfig?.profile ?? 'wifi',
    seats: firstEpochSeats(session).map(({ id }) => id),
    state: 'empty',
    bug: null,
    switches: roomConfig?.switches ?? [],
  };
}

/** Why the first epoch cannot start now; `null` if it can. */
export function startDisabledReason(session: RoomSession, hall: HallStatus): string | null {
  const { roomConfig } = session;
  const seats = [...firstEpochSeats(session), ...firstEpochGuests(session, hall)];
  return rosterProblem(roomConfig?.protocol ?? defaultProtocol, seats.length, roomConfig?.switches);
}
