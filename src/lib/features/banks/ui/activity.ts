/** The screens of two banks in a room. They load when the big room's config has the game. */
import { banksActivity } from '#features/banks/activity.ts';
import type { BanksOrder } from '#features/banks/device/messages.ts';
import type { ActivityUi } from '#ui/screens/room/activity.svelte.ts';
import BanksButton from './BanksButton.svelte';
import type { BanksInRoom } from './in-room.svelte.ts';

export const banksUi: ActivityUi<BanksOrder, BanksInRoom> = {
  activity: banksActivity,
  noun: 'the banks',
  keyOf: ({ tab, startedAt }) => `${tab}/${startedAt}`,
  StartButton: BanksButton,
  async load() {
    const { BanksInRoom } = await import('./in-room.svelte.ts');
    return (controller, order) => new BanksInRoom(controller, order);
  },
  loadScreen: () => import('./BanksScreen.svelte'),
};
