/** Starts and ends a tab's part in two banks as the big room's charter says. It loads the game only then. */
import type { BanksOrder } from '#features/banks/device/messages.ts';
import type { Visit } from '#runtime/room/entry/room-entry.ts';
import type { Orders } from '#ui/panels/facilitator/orders.ts';
import type { BanksInRoom } from './in-room.svelte.ts';

export class BanksSlot {
  /** `null` while the room does not play. */
  order = $state.raw<BanksOrder | null>(null);
  /** `null` also while its code loads. */
  game = $state.raw<BanksInRoom | null>(null);
  hasFailed = $state(false);
  readonly #open: (code: typeof BanksInRoom, order: BanksOrder) => BanksInRoom;
  readonly #load: () => Promise<typeof import('./in-room.svelte.ts')>;
  readonly #stopListening: () => void;

  constructor(visit: Visit, orders: Orders) {
    const { session } = visit.home ?? visit;
    const ordered = (): BanksOrder | null => session.charter?.banks ?? null;
    this.#load = () => session.options.platform.load(() => import('./in-room.svelte.ts'));
    this.#open = (Code, order) => new Code(visit, orders, order);
    this.#stopListening = session.listen(({ type }) => {
      if (type === 'charter') this.#follow(ordered());
    });
    this.#follow(ordered());
  }

  close(): void {
    this.#stopListening();
    this.#follow(null);
  }

  #follow(order: BanksOrder | null): void {
    const isSame = order?.startedAt === this.order?.startedAt && order?.tab === this.order?.tab;
    this.order = order;
    if (isSame) return order ? this.game?.follow(order) : undefined;
    this.game?.close();
    this.game = null;
    if (!order) return;
    this.#load().then(
      ({ BanksInRoom }) => {
        if (this.order) this.game ??= this.#open(BanksInRoom, this.order);
      },
      () => (this.hasFailed = true),
    );
  }
}
