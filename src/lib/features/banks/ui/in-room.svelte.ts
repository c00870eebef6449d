/** Two banks on one member's screen. In the tab that runs a group, it also starts that group's cluster (SH1). */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isolated } from '#protocols/shared/contract/words.ts';
import { seatsEnough } from '#protocols/registry.ts';
import type { BanksOrder, BankGame } from '#features/banks/device/messages.ts';
import { RoomBanking } from '#features/banks/in-room.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { firstChoice } from '#ui/panels/epoch/choice.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/orders.ts';
import type { ActivityInstance } from '#ui/screens/room/activity.svelte.ts';
import type { BanksController } from './controller.ts';
import { offered, phoneViewOf, turnScene, type BanksTable, type BanksView } from './view.ts';

/** A bank waits this long for its people, in ms. One who comes later has an account, but no seat. */
const gatherMs = 10_000;

export class BanksInRoom implements BanksTable, ActivityInstance<BanksOrder> {
  readonly #controller: BanksController;
  readonly #visit: RoomHandle;
  readonly #home: RoomHandle;
  readonly #orders: FacilitatorActions;
  readonly #banking: RoomBanking;
  #order: BanksOrder;
  #changes = $state(0);
  /** When this tab began to wait for its group; `null` while it starts the cluster. */
  #waitsSince: number | null;

  constructor(controller: BanksController, order: BanksOrder) {
    const { visit, owner, orders } = controller;
    this.#controller = controller;
    this.#visit = visit;
    this.#home = owner;
    this.#orders = orders;
    this.#order = order;
    this.#waitsSince = visit.session.options.clock.now();
    this.#banking = new RoomBanking(visit, order, () => {
      this.#changes++;
      void this.#startBank();
    });
  }

  get view(): BanksView {
    void this.#changes;
    const { people, game, tab } = this.#order;
    const { board, phone, isHubSilent } = this.#banking;
    const { session } = this.#home;
    const nameOf = (id: string): string => isolated(session.moderation.nameOf(id as MemberId));
    const { offsetMs } = this.#visit.session.controls.device.clock;
    return {
      game,
      board,
      names: people.map(nameOf),
      phone: phone && phoneViewOf(phone, people.indexOf(session.id), offsetMs),
      leads: session.isFacilitator,
      isAlone: false,
      problem: isHubSilent
        ? `The tab of ${nameOf(tab)} connects the banks, and does not answer.`
        : '',
    };
  }

  /** Whether this tab runs bots of its bank. */
  get hasBots(): boolean {
    void this.#changes;
    const { group, session } = this.#visit;
    return !!group && session.isFacilitator && !!session.roomConfig?.bots.length;
  }

  /** A press of a clicker. */
  turn(way: 'next' | 'back'): void {
    turnScene(this, way);
  }

  readonly press: BanksTable['press'] = (action) => {
    if (this.#banking.phone) action(this.#banking.phone);
    this.#changes++;
  };

  readonly lead = (change: (game: BankGame) => BankGame): void =>
    void this.#controller.set((order) => order && { ...order, game: change(order.game) });

  /** Makes this tab the hub. It has another time, so the accounts begin anew. */
  readonly takeOver = (): void => {
    const { id, options } = this.#home.session;
    const here = { tab: id, startedAt: options.clock.wallClock() };
    void this.#controller.set(
      (order) =>
        order && { ...order, ...here, game: { ...order.game, ledger: order.game.ledger + 1 } },
    );
  };

  update(order: BanksOrder): void {
    this.#order = order;
    this.#banking.follow(order);
    this.#changes++;
  }

  close(): void {
    this.#banking.close();
  }

  async #startBank(): Promise<void> {
    const { session, group } = this.#visit;
    const { roomConfig, options } = session;
    if (!group || !session.isFacilitator || !roomConfig || roomConfig.genesis) return;
    if (this.#waitsSince === null) return;
    const isPerson = (id: MemberId): boolean => !roomConfig.bots.some((bot) => bot.id === id);
    const people = firstChoice(session).seats.filter(isPerson).length;
    const isLate = options.clock.now() - this.#waitsSince > gatherMs;
    if (people < group.group.members.length && !isLate) return;
    this.#waitsSince = null;
    const wanted = this.#order.protocols[group.number - 1];
    const protocol = offered.find((name) => name === wanted) ?? offered[0];
    await this.#orders.chooseProtocol(protocol);
    await this.#orders.chooseProfile(this.#home.session.roomConfig?.profile ?? roomConfig.profile);
    const missing = seatsEnough(protocol) - people - roomConfig.bots.length;
    if (missing > 0) await this.#orders.addBots(missing);
    // A new bot needs a moment for its links. The next call finds it, or tries again.
    if (firstChoice(session).seats.length >= seatsEnough(protocol)) await this.#orders.start();
    this.#waitsSince = missing > 0 ? -Infinity : options.clock.now();
  }
}
