/** Waits for the tabs that this tab has opened for the first cluster of a demo. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { waitUntil } from '#runtime/room/wait-until.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import type { Seater } from './seater.ts';

/** A facilitator in a room. */
export interface SeatingHost {
  readonly session: ScreenSession;
  readonly facilitatorActions: FacilitatorActions;
  readonly seater: Pick<Seater, 'seatOpenedTab'>;
  readonly seatChoice: { choose(wantsSeat: boolean): void };
}

/** A tab that the browser has opened for a demo. */
export interface AwaitedTab {
  /** The tab's member id; `null` until the tab has reported it. */
  member(): MemberId | null;
  /** Whether the person has closed the tab, or has navigated it to another page. */
  isGivenUp(): boolean;
}

const roundMs = 1_000;
/** Stop waiting after this many rounds in which no tab has connected. A stall of this tab counts as one round. */
const idleRoundsMax = 90;

const botIdsOf = ({ roomConfig }: ScreenSession): MemberId[] =>
  roomConfig?.bots.map(({ id }) => id) ?? [];

/**
 * Waits for the tabs of a demo and for the bots that it has, or until a deputy has started a cluster.
 *
 * @param onRound gets the number of tabs that are missing, about once a second
 * @returns the members of the tabs that have come
 */
export async function waitForTabs(
  session: ScreenSession,
  tabs: readonly AwaitedTab[],
  onRound: (awaited: number) => void,
): Promise<readonly MemberId[]> {
  const isLinked = (id: MemberId | null): id is MemberId =>
    id !== null && session.links.isReachable(id);
  const awaited = () => tabs.filter((tab) => !isLinked(tab.member()) && !tab.isGivenUp()).length;
  const isOver = () =>
    session.run !== null || (awaited() === 0 && botIdsOf(session).every(isLinked));
  let fewest = awaited();
  for (let idleRounds = 0; idleRounds < idleRoundsMax; idleRounds++) {
    if (await waitUntil(session, roundMs, isOver)) break;
    onRound(awaited());
    if (awaited() < fewest) idleRounds = 0;
    fewest = Math.min(fewest, awaited());
  }
  onRound(0);
  return tabs.map((tab) => tab.member()).filter(isLinked);
}
