/** How screens and lessons open a printer. */
import type { PrinterGuard, PrinterConfig } from '#features/printer/device/messages.ts';
import type { ActivityController } from '#ui/screens/room/activity-controller.svelte.ts';
import type { RoomPrinterModel } from './room-model.svelte.ts';

export type PrinterController = ActivityController<PrinterConfig, RoomPrinterModel>;

/** Starts a new printer that this tab hosts. It replaces the room's current printer, if there is one. */
export function openPrinter(controller: PrinterController, guard: PrinterGuard): Promise<void> {
  const { id: tab, clock } = controller.room;
  const config = { tab, id: clock.wallClock(), guard, waitsAtRandom: true };
  return controller.set(() => config);
}
