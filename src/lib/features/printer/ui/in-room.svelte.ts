/** The printer on one member's screen. A `$derived` that reads it follows it. */
import type { PrintingDesk } from '#features/printer/device/desk.ts';
import type { PrinterBoard, PrinterOrder } from '#features/printer/device/messages.ts';
import { RoomPrinting } from '#features/printer/in-room.ts';
import type { Scene } from '#runtime/hall/scene.ts';
import type { ActivityInstance } from '#ui/screens/room/activity.svelte.ts';
import type { PrinterController } from './controller.ts';
import { hallSceneOf } from './room-view.ts';

export class PrinterInRoom implements ActivityInstance<PrinterOrder> {
  readonly #controller: PrinterController;
  readonly #printing: RoomPrinting;
  #changes = $state(0);

  constructor(controller: PrinterController, order: PrinterOrder) {
    this.#controller = controller;
    this.#printing = new RoomPrinting(controller.visit.session, order, () => this.refresh());
  }

  /** `null` before the first. */
  get board(): PrinterBoard | null {
    return this.#tracked.board;
  }

  /** `null` before the first epoch, and under a protocol without a log. */
  get desk(): PrintingDesk | null {
    return this.#tracked.desk;
  }

  get isPrinterSilent(): boolean {
    return this.#tracked.isPrinterSilent;
  }

  /** Shows a change at once, and not only with the next tick. */
  refresh(): void {
    this.#changes++;
  }

  hallScene(): Scene {
    return hallSceneOf(this.#controller);
  }

  close(): void {
    this.#printing.close();
  }

  get #tracked(): RoomPrinting {
    void this.#changes;
    return this.#printing;
  }
}
