/** Gives seats to the tabs that this tab has opened: in the first cluster of a demo, or later in place of a bot. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { defaultRoomSwitches, type RoomProtocolName } from '#protocols/registry.ts';
import { hasProvedKeyOverLink } from '#runtime/room/entry/guest-list.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';

/** A facilitator in a room. */
export interface SeatingHost {
  readonly session: RoomSession;
  readonly facilitatorActions: FacilitatorActions;
  readonly seatChoice: { choose(wantsSeat: boolean): void };
}

/** How long the first cluster waits for tabs that the browser has opened, in ms. Then bots take their seats. */
const tabWaitMsMax = 6_000;
/** For the link to a bot or a late tab, and for a change of the cluster, in ms. */
const stepMsMax = 120_000;
/** Of orders that were given at the same moment, one holds. So each tab that comes at that moment may cost one try. */
const seatTriesMax = 5;

/** Resolves to `true` as soon as `holds()`, or to `false` after `msMax`. It also works in a hidden tab. */
function waitUntil(session: RoomSession, msMax: number, holds: () => boolean): Promise<boolean> {
  if (holds()) return Promise.resolve(true);
  const { clock } = session.options;
  return new Promise((resolve) => {
    const end = (hasHeld: boolean): void => {
      stopListening();
      clock.clear(deadline);
      resolve(hasHeld);
    };
    const stopListening = session.listen(() => holds() && end(true));
    const deadline = clock.setTimeout(() => end(false), msMax);
  });
}

export const botIdsOf = ({ roomConfig }: RoomSession): MemberId[] =>
  roomConfig?.bots.map(({ id }) => id) ?? [];

/**
 * Starts the first cluster with the founder, its tabs and its bots. Nobody else gets a seat. Does nothing if a deputy has
 * started a cluster meanwhile.
 *
 * @param tabs the member of each tab that the browser has opened; `null` until that tab has said it
 */
export async function startDemoCluster(
  { session, facilitatorActions }: SeatingHost,
  protocol: RoomProtocolName,
  tabs: readonly { readonly member: MemberId | null }[],
): Promise<void> {
  const isLinked = (id: MemberId | null): id is MemberId =>
    id !== null && hasProvedKeyOverLink(session, id);
  const linkedTabs = () => tabs.map(({ member }) => member).filter(isLinked);
  await waitUntil(session, tabWaitMsMax, () => linkedTabs().length === tabs.length);
  if (session.roomConfig?.genesis) return;
  const people = [session.id, ...linkedTabs()];
  const late = 1 + tabs.length - people.length;
  if (late > 0) await facilitatorActions.addBots(late);
  await waitUntil(session, stepMsMax, () => botIdsOf(session).every(isLinked));
  if (session.roomConfig?.genesis) return;
  await facilitatorActions.newEpoch({
    protocol,
    // The first commit would take ten seconds with Lecture, and busy tabs elect without end with Fast.
    profile: 'wifi',
    seats: [...people, ...botIdsOf(session)],
    state: 'empty',
    bug: null,
    switches: defaultRoomSwitches(protocol),
  });
}

/**
 * Gives `member` the seat of the bot `wanted`, or else of another bot. The cluster keeps its state. Does nothing if
 * `member` has a seat in the first cluster, if no bot is left, or during a lesson, which chooses its own seats.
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
    return run !== null && isSettled && hasProvedKeyOverLink(session, member);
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
