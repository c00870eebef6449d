/** The printer's model for one member's screen. Its getters are reactive. */
import type { PrintClient } from '#features/printer/device/print-client.ts';
import type { PrinterStatusBoard, PrinterConfig } from '#features/printer/device/messages.ts';
import { RoomPrinterDriver } from '#features/printer/in-room.ts';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import type { ActivityInstance } from '#ui/screens/room/activity-controller.svelte.ts';
import type { PrinterController } from './controller.ts';
import { printerHallSceneOf } from './room-view.ts';

export class RoomPrinterModel implements ActivityInstance {
  readonly #controller: PrinterController;
  readonly #printing: RoomPrinterDriver;
  #changes = $state(0);

  constructor(controller: PrinterController, config: PrinterConfig) {
    this.#controller = controller;
    this.#printing = new RoomPrinterDriver(controller.room, config, () => this.refresh());
  }

  /** The latest status board from the printer; `null` until one arrives. */
  get board(): PrinterStatusBoard | null {
    return this.#tracked.board;
  }

  /** This member's print client; `null` before the first epoch, and under a protocol without a log. */
  get printClient(): PrintClient | null {
    return this.#tracked.printClient;
  }

  get isPrinterSilent(): boolean {
    return this.#tracked.isPrinterSilent;
  }

  /** Updates the screen immediately, without waiting for the next tick. */
  refresh(): void {
    this.#changes++;
  }

  hallScene(): ClusterScene {
    return printerHallSceneOf(this.#controller);
  }

  close(): void {
    this.#printing.close();
  }

  get #tracked(): RoomPrinterDriver {
    void this.#changes;
    return this.#printing;
  }
}
