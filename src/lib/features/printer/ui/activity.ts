/** The printer's screens in a room. They load when the room config has a printer. */
import { printerActivity } from '#features/printer/activity.ts';
import type { PrinterConfig } from '#features/printer/device/messages.ts';
import type { ActivityUi } from '#ui/screens/room/activity-controller.svelte.ts';
import type { RoomPrinterModel } from './room-model.svelte.ts';
import PrinterButton from './PrinterButton.svelte';

export const printerUi: ActivityUi<PrinterConfig, RoomPrinterModel> = {
  activity: printerActivity,
  noun: 'the printer',
  keyOf: ({ tab, id }) => `${tab}/${id}`,
  StartButton: PrinterButton,
  async load() {
    const { RoomPrinterModel } = await import('./room-model.svelte.ts');
    return (controller, config) => new RoomPrinterModel(controller, config);
  },
  loadScreen: () => import('./PrinterRoom.svelte'),
};
