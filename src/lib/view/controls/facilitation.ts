/** What a screen says about an absent facilitator: who is gone, who may take over, and when. */
import type { Visit } from '../../room/entry/room-entry.ts';
import type { RoomSession } from '../../room/session.ts';

/** The facilitator of a room is gone. */
export interface AbsenceView {
  /** Code of the big room if its facilitator is gone and this is a group's room; empty for the room on the screen. */
  readonly home: string;
  /** The name; empty if nobody here knows it. */
  readonly facilitator: string;
  readonly goneMs: number;
  /** Everybody who may take the room over now. If nobody may yet, the first who will. */
  readonly heirs: readonly Heir[];
}

export interface Heir {
  readonly name: string;
  readonly mine: boolean;
  /** In how many ms; 0: now. */
  readonly inMs: number;
}

export interface FacilitationView {
  readonly absences: readonly AbsenceView[];
  /** Whether this screen's person ran the room before, and may take it back. */
  readonly mayTakeBack: boolean;
  /** Whether the epoch has ended and no other has begun. */
  readonly isBetweenEpochs: boolean;
  /** When a freeze ends by itself, in ms since 1970; `null`: the room is not frozen. */
  readonly frozenUntil: number | null;
  /** Whether people take the steps of their replicas by hand during this freeze. */
  readonly isByHand: boolean;
}

/** Shorter absences and gaps between epochs are not shown, in ms: a reload and a new epoch take a moment. */
const saidAfterMs = 5_000;

export function facilitationOf({
  session,
  home,
  facilitator,
}: Pick<Visit, 'session' | 'home' | 'facilitator'>): FacilitationView {
  const { gossip, freeze, run, options } = session;
  const end = run && facilitator.agreedEnd(run);
  const away = home && absenceOf(home.session, home.code);
  const own = absenceOf(session, '');
  return {
    absences: [...(own ? [own] : []), ...(away ? [away] : [])],
    mayTakeBack: gossip.keeper.mayTakeBack,
    isBetweenEpochs: end !== null && options.clock.now() - end.heardAt >= saidAfterMs,
    frozenUntil: freeze.until,
    isByHand: freeze.isByHand,
  };
}

function absenceOf(
  { gossip, facilitator, id: self }: RoomSession,
  home: string,
): AbsenceView | null {
  const { attendance, keeper, members } = gossip;
  const { goneMs } = attendance;
  if (goneMs === null || goneMs < saidAfterMs) return null;
  const { turns } = keeper;
  const ready = turns.filter(({ afterMs }) => afterMs <= goneMs);
  return {
    home,
    facilitator: members.get(facilitator)?.name ?? '',
    goneMs,
    heirs: (ready.length > 0 ? ready : turns.slice(0, 1)).map(({ id, afterMs }) => ({
      name: members.get(id)?.name ?? '',
      mine: id === self,
      inMs: Math.max(0, afterMs - goneMs),
    })),
  };
}
