/** Gives seats to the tabs that this tab has opened: in the first cluster of a demo, or later in place of a bot. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { waitUntil } from '#runtime/room/wait-until.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';

/** A facilitator in a room. */
export interface SeatingHost {
  readonly session: ScreenSession;
  readonly facilitatorActions: FacilitatorActions;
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
/** The timeout for connecting to a tab and for a change of the cluster, in ms. */
const stepMsMax = 120_000;
/** The attempts to take over a bot's seat. If several tabs join at once, only one concurrent seat change succeeds. */
const seatTriesMax = 5;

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

/**
 * Gives `member` the seat of the bot `wanted`, or else of another bot. The cluster keeps its state. Does nothing if
 * `member` has a seat, if no bot is left, or during a lesson, which chooses its own seats.
 */
export async function replaceBot(
  { session, facilitatorActions }: SeatingHost,
  member: MemberId,
  wanted: MemberId | null,
): Promise<void> {
  const mayOrder = (): boolean => {
    const { roomConfig, run } = session;
    const isSettled =
      !roomConfig?.next && roomConfig?.genesis?.genesis.epoch === run?.genesis.epoch;
    return run !== null && isSettled && session.links.hasProvedKey(member);
  };
  for (let tries = 0; tries < seatTriesMax; tries++) {
    if (!(await waitUntil(session, stepMsMax, mayOrder)) || session.presenter) return;
    const voters = session.run?.membership.voters ?? [];
    const bots = voters.filter((id) => botIdsOf(session).includes(id));
    const bot = bots.find((id) => id === wanted) ?? bots[0];
    if (!bot || voters.includes(member)) return;
    await facilitatorActions.giveSeat({ person: { id: member }, bot: { id: bot }, by: null });
  }
}
