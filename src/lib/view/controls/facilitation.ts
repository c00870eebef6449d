/** What a screen says about the facilitators, and about a room that waits for one of them. */
import type { MemberId } from '#protocols/contract/ids.ts';
import type { Visit } from '../../room/entry/room-entry.ts';
import type { RoomSession } from '../../room/session.ts';

/** All facilitators of a room are gone. */
export interface AbsenceView {
  /** Code of the big room if its facilitators are gone and this is a group's room; empty for the room on the screen. */
  readonly home: string;
  /** Their names, as far as this tab knows them. */
  readonly names: readonly string[];
  readonly goneMs: number;
  /** Whether they have been gone for so long that a freeze has ended, and people may move to a new room. */
  readonly isAbandoned: boolean;
}

export interface FacilitationView {
  readonly absences: readonly AbsenceView[];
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
  const { freeze, run, options } = session;
  const end = run && facilitator.agreedEnd(run);
  const away = home && absenceOf(home.session, home.code);
  const own = absenceOf(session, '');
  return {
    absences: [...(own ? [own] : []), ...(away ? [away] : [])],
    isBetweenEpochs: end !== null && options.clock.now() - end.heardAt >= saidAfterMs,
    frozenUntil: freeze.until,
    isByHand: freeze.isByHand,
  };
}

function absenceOf({ gossip, facilitators }: RoomSession, home: string): AbsenceView | null {
  const { goneMs, isAbandoned } = gossip.attendance;
  if (goneMs === null || goneMs < saidAfterMs) return null;
  const names = facilitators.flatMap((id) => gossip.members.get(id)?.name || []);
  return { home, names, goneMs, isAbandoned };
}

/** The facilitator whom a screen names: the one who conducts the lessons, unless only another one is here. */
export function leadingOf({ gossip, conductor, founder, facilitators }: RoomSession): MemberId {
  const first = conductor ?? founder;
  return [first, ...facilitators].find((id) => gossip.attendance.isHere(id)) ?? first;
}
