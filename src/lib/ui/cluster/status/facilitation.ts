/** What a screen says about the facilitators, and about a room that waits for one of them. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { policyLimits } from '#signaling/rules/signed-policy.ts';
import { stateAfterRemoval } from '#runtime/room/epoch/removed-seats.ts';
import type { Invitation } from '#runtime/room/invitations.ts';
import type { PairingState } from '#runtime/room/config/device-pairing.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import { memberNameTag } from '#runtime/room/moderation/text-tags.ts';

/** Describes the absence of all of a room's facilitators. */
export interface FacilitatorAbsenceView {
  /** The names of the absent facilitators, as far as this tab knows them. */
  readonly names: readonly string[];
  readonly goneMs: number;
  /** `connecting`: the server lists one, to whom this tab has no link yet. `silent`: only the device of one answers. */
  readonly state: 'connecting' | 'silent' | 'gone';
  /** Whether the facilitators have been gone for so long that the room counts as abandoned, which ends a freeze. */
  readonly isAbandoned: boolean;
  /** Whether the absent facilitators hosted bots, and whether they left the room frozen. */
  readonly hadBots: boolean;
  readonly hadFrozen: boolean;
}

/** Voting bots that disappeared with their host's tab, while a facilitator is still present. */
export interface GoneBotsView {
  readonly names: readonly string[];
  /** The names of the people whose tabs hosted the bots. */
  readonly hosts: readonly string[];
  /** Whether this device reaches no other person. If so, this device may be the disconnected one. */
  readonly isAlone: boolean;
  /** Whether a new cluster without these bots can keep the data, or must start empty. */
  readonly state: 'carried' | 'empty';
}

export interface FacilitatorView {
  readonly id: MemberId;
  readonly name: string;
  readonly role: 'founder' | 'deputy';
  readonly mine: boolean;
  readonly isHere: boolean;
}

/** The pairing code on the founder's screen, and the device that has entered it. */
export interface PairingOfferView {
  readonly step: 'offering';
  readonly code: string;
  /** The device that has sent the code; `null` unless exactly one has. */
  readonly only: { readonly name: string; readonly number: string } | null;
  /** Whether several devices have sent the code. */
  readonly isContested: boolean;
}

/** The progress of pairing a second device, as either of the two devices shows it. */
export type PairingView = PairingOfferView | Exclude<PairingState, { step: 'offering' }>;

export interface InvitationView extends Invitation {
  readonly from: MemberId;
  /** The sender's name. */
  readonly name: string;
}

export interface FacilitationView {
  /** The founder, then the deputies. */
  readonly facilitators: readonly FacilitatorView[];
  /** Whether this screen's user opened the room, and whether that user may add another deputy. */
  readonly isFounder: boolean;
  readonly mayAddDeputy: boolean;
  readonly pairing: PairingView;
  readonly absence: FacilitatorAbsenceView | null;
  readonly goneBots: GoneBotsView | null;
  /** Whether people may move to a new room. A group may not while its parent room can still call it back. */
  readonly mayMove: boolean;
  /** Invitations to other rooms. Empty while a facilitator is present. */
  readonly invitations: readonly InvitationView[];
  /** Whether the epoch has ended and no other has begun. */
  readonly isBetweenEpochs: boolean;
  /** When a freeze ends by itself, in ms since 1970; `null`: the room is not frozen. */
  readonly frozenUntil: number | null;
  /** Whether people take the steps of their replicas by hand during this freeze. */
  readonly isByHand: boolean;
  /** Whether a message that is held at a desk stops all clocks, and the names of those who stop them now. */
  readonly mayStopClocks: boolean;
  readonly clockHolders: readonly string[];
}

/** The actions for moving to a new room, once all facilitators of this one are gone. */
export interface RoomMoveActions {
  /** Leaves this room for a new one, and invites its people. */
  openNewRoom(): void;
  acceptInvitation(invitation: Invitation): void;
  declineInvitation(from: MemberId): void;
}

/** An absence or a gap between epochs is shown only after this many ms, so that a reload raises no alarm. */
const shownAfterMs = 5_000;

export function facilitationOf({
  session,
  group,
  facilitator,
  bots,
}: Pick<JoinedRoom, 'session' | 'group' | 'facilitator' | 'bots'>): FacilitationView {
  const { presence, freeze, run, clock } = session;
  const end = run && facilitator.epochs.agreedEnd(run);
  // A group does not count as lacking a facilitator while its coordinator is present.
  const own = group?.isCoordinatorHere() ? null : absenceOf(session);
  const isFounder = session.id === session.founder && !group;
  const mayMove = own?.isAbandoned === true;
  return {
    facilitators: session.facilitators.map((id) => ({
      id,
      name: memberNameTag(id),
      role: id === session.founder ? 'founder' : 'deputy',
      mine: id === session.id,
      isHere: presence.facilitators.isHere(id),
    })),
    isFounder,
    mayAddDeputy: isFounder && session.facilitators.length <= policyLimits.deputiesMax,
    pairing: pairingOf(session),
    mayMove,
    invitations: presence.invitations.shown.map((one) => ({
      ...one,
      name: memberNameTag(one.from),
    })),
    absence: own,
    // Do not report missing bots while the room is split into groups: nobody can change a cluster manually then.
    goneBots: own || group || session.roomConfig?.split ? null : goneBotsOf({ session, bots }),
    isBetweenEpochs: end !== null && clock.now() - end.receivedAt >= shownAfterMs,
    frozenUntil: freeze.until,
    isByHand: freeze.isByHand,
    mayStopClocks: session.clockStop.isAllowed,
    clockHolders: session.clockStop.holders.map((id) => memberNameTag(id)),
  };
}

function pairingOf(session: ScreenSession): PairingView {
  const { state } = session.config.pairing;
  if (state.step !== 'offering') return state;
  const { step, code, devices } = state;
  const [first] = devices;
  const isContested = devices.length > 1;
  const only =
    first && !isContested ? { name: memberNameTag(first.id), number: first.number } : null;
  return { step, code, only, isContested };
}

/** The voting bots whose tabs are gone. `null` if there are none, or in a lesson, which chooses its own seats. */
function goneBotsOf({ session, bots }: Pick<JoinedRoom, 'session' | 'bots'>): GoneBotsView | null {
  const { run, members, presenter } = session;
  const gone = bots.gone.filter(({ id }) => run?.membership.voters.includes(id));
  if (gone.length === 0 || presenter) return null;
  const isAbsent = (id: MemberId): boolean =>
    !members.get(id)?.present || gone.some((bot) => bot.id === id);
  return {
    names: gone.map(({ id }) => memberNameTag(id)),
    hosts: [...new Set(gone.map(({ tab }) => tab))].map((id) => memberNameTag(id)),
    isAlone: members.present().every(({ id }) => bots.isInTab(id)),
    state: stateAfterRemoval(session, isAbsent) ?? 'carried',
  };
}

function absenceOf(session: ScreenSession): FacilitatorAbsenceView | null {
  const { presence, moderation, facilitators, roomConfig } = session;
  const { goneMs, isAbandoned } = presence.facilitators;
  if (goneMs === null || goneMs < shownAfterMs) return null;
  const names = facilitators.flatMap((id) => (moderation.names.has(id) ? memberNameTag(id) : []));
  const hadBots = roomConfig?.bots.some(({ tab }) => facilitators.includes(tab)) ?? false;
  const isSilent = session.links
    .all()
    .some(({ peer, deviceAnswers }) => deviceAnswers && facilitators.includes(peer));
  const state = presence.facilitators.isConnecting ? 'connecting' : isSilent ? 'silent' : 'gone';
  return { names, goneMs, state, isAbandoned, hadBots, hadFrozen: Boolean(roomConfig?.frozen) };
}

/** The facilitator to name on screen: the presenter or founder or, if that one is absent, another who is present. */
export function displayedFacilitatorOf({
  presence,
  presenter,
  founder,
  facilitators,
}: ScreenSession): MemberId {
  const first = presenter ?? founder;
  return [first, ...facilitators].find((id) => presence.facilitators.isHere(id)) ?? first;
}
