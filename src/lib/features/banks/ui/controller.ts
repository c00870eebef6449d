/** How a screen opens two banks. */
import type { BanksConfig } from '#features/banks/device/messages.ts';
import type { GroupMember } from '#runtime/room/epoch/group-split.ts';
import type { ActivityController } from '#ui/screens/room/activity-controller.svelte.ts';
import type { RoomBanksModel } from './room-model.svelte.ts';

export type BanksController = ActivityController<BanksConfig, RoomBanksModel>;

/** Splits the room into two banks, with this tab as their hub. Accounts alternate between the banks; at least four. */
export function openBanks(
  controller: BanksController,
  owners: readonly GroupMember[],
  plan: Pick<BanksConfig, 'protocols' | 'game'>,
): Promise<void> {
  const { id: tab, options } = controller.owner.session;
  const groups = [0, 1].map((bank) => owners.filter((_, account) => account % 2 === bank));
  const people = owners.map(({ id }) => id);
  const config = { ...plan, people, tab, startedAt: options.clock.wallClock() };
  return controller.set(() => config, groups);
}
