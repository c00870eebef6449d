/** Builds the view of a room's bots, and of the seat transfers that a facilitator can make, with their effects. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { keepsPace } from '#runtime/room/epoch/automatic-pace.ts';
import type { Bots } from '#runtime/room/seats/bots.ts';
import { botsMax } from '#runtime/membership/room-size.ts';
import type { Membership } from '#runtime/membership/membership.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { LobbyMember } from '#ui/cluster/model/members.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';

export interface NamedMember {
  readonly id: MemberId;
  readonly name: string;
}

/** The bots of a room, and how many more there can be. */
export interface BotsView {
  /** The room's bots, in the order in which they were added. */
  readonly bots: readonly NamedMember[];
  /** Why no bot can be added; `null` if one can. */
  readonly fullBecause: string | null;
}

/** A person without a seat, and the bot that can give up its seat for them. */
export interface SeatTransfer {
  readonly person: NamedMember;
  readonly bot: NamedMember;
  /** A sentence that predicts the effect of the transfer on the room. */
  readonly forecast: string;
  /**
   * The leader that makes the membership change, if it runs in this tab and supports one. `null`: a new epoch is
   * needed.
   */
  readonly by: MemberId | null;
}

/**
 * Lists the room's bots and the possible seat transfers.
 * @param own this tab's bots; `null` if this screen offers no transfers
 */
export function botSeatsOf(
  session: ScreenSession,
  seats: readonly SeatView[],
  own: Bots | null,
): { readonly bots: BotsView; readonly seatTransfers: readonly SeatTransfer[] } {
  const here = new Set(own?.sessions.map(({ id }) => id));
  return {
    bots: botsView(session),
    seatTransfers: own ? seatTransfersOf(session, seats, here) : [],
  };
}

function botsView({ roomConfig, members }: ScreenSession): BotsView {
  const configured = roomConfig?.bots ?? [];
  const taken = members.present().filter(({ wantsSeat }) => wantsSeat).length;
  return {
    bots: configured.map(({ id }) => ({ id, name: memberNameTag(id) })),
    fullBecause:
      taken >= limits.votersMax
        ? `A cluster has at most ${limits.votersMax} replicas.`
        : configured.length >= botsMax
          ? `A tab can run at most ${botsMax} bots.`
          : null,
  };
}

/** Offers a bot's seat to each latecomer who wants a seat. It prefers a bot that is not the leader. */
function seatTransfersOf(
  session: ScreenSession,
  seats: readonly SeatView[],
  here: ReadonlySet<MemberId>,
): readonly SeatTransfer[] {
  const { run, roomConfig, members } = session;
  const bot = botToReplace(seats);
  if (!run || !bot) return [];
  const placed = new Set([...seats, ...(roomConfig?.bots ?? [])].map(({ id }) => id));
  const waiting = members
    .present()
    .filter(({ id, wantsSeat }) => wantsSeat && !placed.has(id))
    .map(({ id }) => ({ id, name: memberNameTag(id) }));
  const mayAdmit = protocolNamed(run.setting.protocol).operations.includes('changeMembership');
  const leader = seats.find((seat) => mayAdmit && leads(seat) && here.has(seat.id));
  return waiting.map(({ id, name }) => {
    const by = keepsPace(session, [...run.membership.voters, id]) ? leader : undefined;
    return {
      person: { id, name },
      bot,
      forecast: by
        ? `${by.name} leads and admits ${name} while the cluster runs; then ${bot.name} leaves.`
        : `A new cluster begins with the same keys and values, and ${name} replaces ${bot.name}.`,
      by: by?.id ?? null,
    };
  });
}

/**
 * The members that get no vote in the next epoch by default: all who want no seat (`screens`), and as many bots as must
 * make room for newcomers.
 */
export function defaultNonVoters(
  members: readonly LobbyMember[],
  votes: (id: MemberId) => boolean,
): readonly MemberId[] {
  const newcomers = members.filter(
    ({ id, wantsSeat, bot }) => wantsSeat && bot === '' && !votes(id),
  );
  const bots = members.filter(({ id, bot }) => bot !== '' && votes(id));
  const screens = members.filter(({ wantsSeat }) => !wantsSeat);
  const missing = newcomers.length - screens.filter(({ id }) => votes(id)).length;
  const replaced = missing > 0 ? bots.slice(-missing) : [];
  return [...screens, ...replaced].map(({ id }) => id);
}

/** The order of the seats of an epoch. If only the first seat gives inputs, a person gets it. */
export function seatOrder(
  protocol: RoomProtocolName,
  seats: readonly MemberId[],
  bots: readonly { readonly id: string }[],
): readonly MemberId[] {
  const person = seats.find((seat) => bots.every(({ id }) => id !== seat));
  if (!person || protocolNamed(protocol).instances?.inputs !== 'first') return seats;
  return [person, ...seats.filter((id) => id !== person)];
}

const leads = ({ summary, stale, condition }: SeatView): boolean =>
  !stale && condition === 'running' && summary?.role === 'leader';

/** The bot that gives up its seat: the last voting bot, but the leader only if there is no other. */
export function botToReplace(seats: readonly SeatView[]): NamedMember | null {
  const bots = seats.filter(({ bot, membership }) => bot !== '' && membership === 'voter');
  const found = bots.findLast((seat) => !leads(seat)) ?? bots.at(-1);
  return found ? { id: found.id, name: found.name } : null;
}

/** Gives `person` the seat of `bot`, in one membership change, so that the number of voters stays the same. */
export function seatTransferRequest(
  { voters, learners }: Pick<Membership, 'voters' | 'learners'>,
  { person, bot }: { readonly person: MemberId; readonly bot: MemberId },
): OperatorRequest {
  return {
    type: 'changeMembership',
    voters: voters.map((id) => (id === bot ? person : id)),
    learners: learners.filter((id) => id !== person),
  };
}
