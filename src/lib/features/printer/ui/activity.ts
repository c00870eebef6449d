/** The printer's screens in a room. They load when the room config has a printer. */
import { printerActivity } from '#features/printer/activity.ts';
import type { PrinterOrder } from '#features/printer/device/messages.ts';
import type { ActivityUi } from '#ui/screens/room/activity.svelte.ts';
import type { PrinterInRoom } from './in-room.svelte.ts';
import PrinterButton from './PrinterButton.svelte';

export const printerUi: ActivityUi<PrinterOrder, PrinterInRoom> = {
  activity: printerActivity,
  noun: 'the printer',
  keyOf: ({ tab, id }) => `${tab}/${id}`,
  StartButton: PrinterButton,
  async load() {
    const { PrinterInRoom } = await import('./in-room.svelte.ts');
    return (controller, order) => new PrinterInRoom(controller, order);
  },
  loadScreen: () => import('./PrinterRoom.svelte'),
};
