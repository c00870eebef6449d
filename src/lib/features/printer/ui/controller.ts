/** How screens and lessons open a printer. */
import type { PrinterGuard, PrinterOrder } from '#features/printer/device/messages.ts';
import type { ActivityController } from '#ui/screens/room/activity.svelte.ts';
import type { PrinterInRoom } from './in-room.svelte.ts';

export type PrinterController = ActivityController<PrinterOrder, PrinterInRoom>;

/** Puts a new printer into this tab, in the place of any other. */
export function openPrinter(controller: PrinterController, guard: PrinterGuard): Promise<void> {
  const { id: tab, options } = controller.visit.session;
  const order = { tab, id: options.clock.wallClock(), guard, waitsAtRandom: true };
  return controller.set(() => order);
}
