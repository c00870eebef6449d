/** How many seats a cluster gets, and who takes them: people first, then guests of the hall, then bots. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { votersMinOf } from '#protocols/shared/contract/switches.ts';
import { protocolNamed, seatsForOneFault, type RoomProtocolName } from '#protocols/registry.ts';
import { botsMax } from '#runtime/membership/room-size.ts';

/** By default, guests from the hall fill the cluster up to this many seats. */
const seatsBesideHall = 5;

export interface SeatRequest {
  readonly protocol: RoomProtocolName;
  readonly switches: readonly string[];
  /** The number of seats that the facilitator has asked for; `null`: the fewest that tolerate a fault. */
  readonly wanted: number | null;
  /** The people who get a seat, up to the protocol's maximum. */
  readonly people: readonly MemberId[];
  /** The bots that already run. They are seated after the people, up to the protocol's maximum. */
  readonly bots: readonly MemberId[];
  /** The guests of the hall, who take the remaining seats in this order. */
  readonly inHall: readonly MemberId[];
}

export interface SeatPlan {
  /** All seats: those of `people`, `bots` and `fromHall`, and `missingBots`. */
  readonly size: number;
  /** The minimum and maximum number of seats that the facilitator can choose. */
  readonly sizeMin: number;
  readonly sizeMax: number;
  readonly people: readonly MemberId[];
  readonly bots: readonly MemberId[];
  readonly fromHall: readonly MemberId[];
  /** The seats that are still free. The start adds a bot for each. */
  readonly missingBots: number;
}

export function planSeats(request: SeatRequest): SeatPlan {
  const { protocol, switches, wanted, inHall } = request;
  const { votersMax } = protocolNamed(protocol);
  const people = request.people.slice(0, votersMax);
  const bots = request.bots.slice(0, votersMax - people.length);
  const taken = people.length + bots.length;
  const sizeMin = Math.max(votersMinOf(protocolNamed(protocol), switches), people.length);
  const sizeMax = Math.min(votersMax, people.length + inHall.length + botsMax);
  const withHall = Math.min(seatsBesideHall, taken + inHall.length);
  const usual = Math.max(seatsForOneFault(protocol, switches), withHall);
  const size = Math.min(sizeMax, Math.max(sizeMin, taken, wanted ?? usual));
  const fromHall = inHall.slice(0, size - taken);
  const missingBots = size - taken - fromHall.length;
  return { size, sizeMin, sizeMax, people, bots, fromHall, missingBots };
}
