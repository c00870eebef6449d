/** Two banks on one member's screen. In the tab that runs a group, it also starts that group's cluster (SH1). */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isolated } from '#protocols/shared/contract/words.ts';
import type { BanksConfig, BankGame } from '#features/banks/device/messages.ts';
import { RoomBanksDriver } from '#features/banks/in-room.ts';
import type { RoomHandle } from '#runtime/room/entry/room-entry.ts';
import { firstEpochChoice } from '#ui/panels/epoch/epoch-choice.ts';
import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
import type { ActivityInstance } from '#ui/screens/room/activity-controller.svelte.ts';
import type { BanksController } from './controller.ts';
import {
  bankProtocols,
  bankPhoneViewOf,
  changeBankScene,
  type BanksModel,
  type BanksView,
} from './view.ts';

/** A bank waits this long for its people, in ms. One who comes later has an account, but no seat. */
const gatherMs = 10_000;

export class RoomBanksModel implements BanksModel, ActivityInstance<BanksConfig> {
  readonly #controller: BanksController;
  readonly #handle: RoomHandle;
  readonly #home: RoomHandle;
  readonly #facilitatorActions: FacilitatorActions;
  readonly #banking: RoomBanksDriver;
  #config: BanksConfig;
  #changes = $state(0);
  /** When this tab began to wait for its group; `null` while it starts the cluster. */
  #waitsSince: number | null;

  constructor(controller: BanksController, config: BanksConfig) {
    const { handle, owner, facilitatorActions } = controller;
    this.#controller = controller;
    this.#handle = handle;
    this.#home = owner;
    this.#facilitatorActions = facilitatorActions;
    this.#config = config;
    this.#waitsSince = handle.session.options.clock.now();
    this.#banking = new RoomBanksDriver(handle, config, () => {
      this.#changes++;
      void this.#startBank();
    });
  }

  get view(): BanksView {
    void this.#changes;
    const { people, game, tab } = this.#config;
    const { board, phone, isHubSilent } = this.#banking;
    const { session } = this.#home;
    const nameOf = (id: string): string => isolated(session.moderation.nameOf(id as MemberId));
    const { offsetMs } = this.#handle.session.controls.device.clock;
    return {
      game,
      board,
      names: people.map(nameOf),
      phone: phone && bankPhoneViewOf(phone, people.indexOf(session.id), offsetMs),
      controlsGame: session.isFacilitator,
      isAlone: false,
      problem: isHubSilent
        ? `The tab of ${nameOf(tab)} connects the banks, and does not answer.`
        : '',
    };
  }

  /** Whether this tab runs bots of its bank. */
  get hasBots(): boolean {
    void this.#changes;
    const { group, session } = this.#handle;
    return !!group && session.isFacilitator && !!session.roomConfig?.bots.length;
  }

  /** A press of a clicker. */
  turn(direction: 'next' | 'back'): void {
    changeBankScene(this, direction);
  }

  readonly withPhone: BanksModel['withPhone'] = (action) => {
    if (this.#banking.phone) action(this.#banking.phone);
    this.#changes++;
  };

  readonly updateGame = (change: (game: BankGame) => BankGame): void =>
    void this.#controller.set((config) => config && { ...config, game: change(config.game) });

  /** Makes this tab the hub. It has another time, so the accounts begin anew. */
  readonly takeOver = (): void => {
    const { id, options } = this.#home.session;
    const here = { tab: id, startedAt: options.clock.wallClock() };
    void this.#controller.set(
      (config) =>
        config && { ...config, ...here, game: { ...config.game, ledger: config.game.ledger + 1 } },
    );
  };

  update(config: BanksConfig): void {
    this.#config = config;
    this.#banking.update(config);
    this.#changes++;
  }

  close(): void {
    this.#banking.close();
  }

  async #startBank(): Promise<void> {
    const { session, group } = this.#handle;
    const { roomConfig, options } = session;
    if (!group || !session.isFacilitator || !roomConfig || roomConfig.genesis) return;
    if (this.#waitsSince === null) return;
    const isPerson = (id: MemberId): boolean => !roomConfig.bots.some((bot) => bot.id === id);
    const people = firstEpochChoice(session).seats.filter(isPerson).length;
    const isLate = options.clock.now() - this.#waitsSince > gatherMs;
    if (people < group.group.members.length && !isLate) return;
    this.#waitsSince = null;
    const wanted = this.#config.protocols[group.number - 1];
    const protocol = bankProtocols.find((name) => name === wanted) ?? bankProtocols[0];
    await this.#facilitatorActions.chooseProtocol(protocol);
    await this.#facilitatorActions.chooseProfile(
      this.#home.session.roomConfig?.profile ?? roomConfig.profile,
    );
    await this.#facilitatorActions.start();
    this.#waitsSince = options.clock.now();
  }
}
