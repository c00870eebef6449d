/** How screens and lessons open a printer. */
import type { PrinterGuard, PrinterConfig } from '#features/printer/device/messages.ts';
import type { ActivityController } from '#ui/screens/room/activity-controller.svelte.ts';
import type { RoomPrinterModel } from './room-model.svelte.ts';

export type PrinterController = ActivityController<PrinterConfig, RoomPrinterModel>;

/** Puts a new printer into this tab, in the place of any other. */
export function openPrinter(controller: PrinterController, guard: PrinterGuard): Promise<void> {
  const { id: tab, clock } = controller.room;
  const config = { tab, id: clock.wallClock(), guard, waitsAtRandom: true };
  return controller.set(() => config);
}
