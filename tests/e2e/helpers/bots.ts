/** A real room in one tab: Ana, and bots in the other seats. */
import type { Page } from '@playwright/test';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import { openDetails } from './details.ts';
import { expect } from './expect.ts';
import {
  chooseProtocol,
  fillUpWithBots,
  press,
  startEpoch,
  startRoom,
  type RoomOptions,
} from './room.ts';
import { quorumLine } from './screen.ts';

/** Ana opens a room, and starts it with bots. Resolves to its code when all replicas run. */
export async function startWithBots(
  page: Page,
  seats: number,
  { protocol = 'raft', profile = 'wifi', keepWriting = false }: Omit<RoomOptions, 'url'> = {},
): Promise<string> {
  const code = await startRoom(page, 'Ana', '', { keepWriting });
  await expect(page.getByRole('heading', { name: 'Ana is here.' })).toBeVisible();
  await page.evaluate(
    (pace) => globalThis.synod.screen?.facilitatorActions.chooseProfile(pace),
    profile,
  );
  if (protocol !== 'raft') await chooseProtocol(page, protocol);
  await fillUpWithBots(page, seats);
  await startEpoch({ tabs: [{ name: 'Ana', page }] });
  await expect(quorumLine(page)).toContainText(`${seats} reachable`);
  return code;
}

/** Shows the screen of a member of this tab. */
export async function showScreenOf(page: Page, name: string): Promise<void> {
  const details = await openDetails(page, 'Replica');
  await press(details.getByRole('radio', { name, exact: true }));
  await expect(page).toHaveTitle(new RegExp(`^${name} (·|in room)`));
}

/** Acts on the replica or the client of the member of this tab that has the seat `place`, without its screen. */
export function performActionAtSeat(
  page: Page,
  place: number,
  action: ReplicaAction,
): Promise<void> {
  return page.evaluate(
    ([index, act]) => {
      const id = synod.screen?.view?.seats[index]?.id;
      const member = synod.screens.members.find(({ session }) => session.id === id);
      if (!member) throw new Error(`no member of this tab has seat ${index}`);
      member.session.controls.perform(act);
    },
    [place, action] as const,
  );
}

/** The client of the seat `place` sends `put key = value`. */
export const putAtSeat = (page: Page, place: number, key: string, value: string): Promise<void> =>
  performActionAtSeat(page, place, { type: 'send', command: { op: 'put', key, value } });

/** A member of this tab whose screen is not shown writes, and waits for the answer. */
export const writeAsBackgroundMember = (page: Page, key: string, value: string): Promise<void> =>
  page.evaluate(
    (pair) => {
      const { members, chosen } = globalThis.synod.screens;
      const session = members.find((_, index) => index !== chosen)?.session;
      if (!session?.run) throw new Error('this tab has no other member that runs');
      const id = session.run.submit({ op: 'put', ...pair });
      return new Promise<void>((resolve) => {
        session.listen((event) => event.type === 'settled' && event.id === id && resolve());
      });
    },
    { key, value },
  );
