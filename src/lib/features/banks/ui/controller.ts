/** How a screen opens two banks. */
import type { BanksOrder } from '#features/banks/device/messages.ts';
import type { Drawn } from '#runtime/room/epoch/split.ts';
import type { ActivityController } from '#ui/screens/room/activity.svelte.ts';
import type { BanksInRoom } from './in-room.svelte.ts';

export type BanksController = ActivityController<BanksOrder, BanksInRoom>;

/** Splits the room into two banks, with this tab as their hub. Accounts alternate between the banks; at least four. */
export function openBanks(
  controller: BanksController,
  owners: readonly Drawn[],
  plan: Pick<BanksOrder, 'protocols' | 'game'>,
): Promise<void> {
  const { id: tab, options } = controller.owner.session;
  const groups = [0, 1].map((bank) => owners.filter((_, account) => account % 2 === bank));
  const people = owners.map(({ id }) => id);
  const order = { ...plan, people, tab, startedAt: options.clock.wallClock() };
  return controller.set(() => order, groups);
}
