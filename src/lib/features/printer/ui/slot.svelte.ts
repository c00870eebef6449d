/** Starts and ends a member's part in printing as the charter says. Only this file is loaded in a room without a printer. */
import type { Scene } from '#runtime/hall/scene.ts';
import type { PrinterOrder } from '#features/printer/device/messages.ts';
import type { RoomPrinting } from '#features/printer/in-room.ts';
import type { RoomSession } from '#runtime/room/session.ts';

export class PrintingSlot {
  /** `null` while the room has no printer. */
  order = $state.raw<PrinterOrder | null>(null);
  /** `null` also while its code loads. */
  printing = $state.raw<RoomPrinting | null>(null);
  /** Counts the moments at which `printing` may have changed. */
  changes = $state(0);
  hasFailed = $state(false);
  #hallSceneOf: ((session: RoomSession, slot: PrintingSlot) => Scene) | null = null;
  readonly #session: RoomSession;
  readonly #stopListening: () => void;

  constructor(session: RoomSession) {
    this.#session = session;
    this.#stopListening = session.listen(({ type }) => {
      if (type === 'charter') this.#follow(session.charter?.printer ?? null);
    });
    this.#follow(session.charter?.printer ?? null);
  }

  /** What the hall sees in the place of the seats; `null` without a printer. */
  get hallScene(): Scene | null {
    return (this.printing && this.#hallSceneOf?.(this.#session, this)) ?? null;
  }

  close(): void {
    this.#stopListening();
    this.#follow(null);
  }

  #follow(order: PrinterOrder | null): void {
    const isSamePrinter = (): boolean =>
      this.order?.id === order?.id && this.order?.tab === order?.tab;
    const wasRunning = isSamePrinter();
    this.order = order;
    if (wasRunning) return;
    this.printing?.close();
    this.printing = null;
    if (!order) return;
    const { load } = this.#session.options.platform;
    load(() =>
      Promise.all([import('#features/printer/in-room.ts'), import('./room-view.ts')]),
    ).then(
      ([{ RoomPrinting }, { hallSceneOf }]) => {
        this.#hallSceneOf = hallSceneOf;
        if (!isSamePrinter()) return;
        this.printing ??= new RoomPrinting(this.#session, order, () => this.changes++);
      },
      () => (this.hasFailed = true),
    );
  }
}
