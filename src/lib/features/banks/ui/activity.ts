/** The screens of two banks in a room. They load when the big room's config has the game. */
import { banksActivity } from '#features/banks/activity.ts';
import type { BanksConfig } from '#features/banks/device/messages.ts';
import type { ActivityUi } from '#ui/screens/room/activity-controller.svelte.ts';
import BanksButton from './BanksButton.svelte';
import type { RoomBanksModel } from './room-model.svelte.ts';

export const banksUi: ActivityUi<BanksConfig, RoomBanksModel> = {
  activity: banksActivity,
  noun: 'the banks',
  keyOf: ({ tab, startedAt }) => `${tab}/${startedAt}`,
  StartButton: BanksButton,
  async load() {
    const { RoomBanksModel } = await import('./room-model.svelte.ts');
    return (controller, config) => new RoomBanksModel(controller, config);
  },
  loadScreen: () => import('./BanksScreen.svelte'),
};
