/** Two banks in two simulated clusters, for one person who leads the game and holds every phone. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { bankIndices, type BankIndex } from '#features/banks/program/account-encoding.ts';
import {
  bankGameAtScene,
  initialBankGame,
  currentBankSceneOf,
  bankScenes,
} from '#features/banks/device/game.ts';
import type { BankGame } from '#features/banks/device/messages.ts';
import type { BankPhone } from '#features/banks/device/phone.ts';
import {
  SimulatedBanks,
  clusterWithoutFaults,
} from '#features/banks/simulation/simulated-banks.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { tabStorage } from '#runtime/tab/storage/site-data.ts';
import { simulatedMemberNames } from '#ui/screens/alone/scenarios.ts';
import { BankLog } from './bank-log.ts';
import { bankPhoneViewOf, type BanksModel, type BanksView } from './view.ts';

const accounts = 4;
/** Enough for PBFT. */
const nodes = 4;
/** By then each cluster has a leader. */
const headStartTicks = 4_000;

/** The scene outlasts a reload, and the choice of another protocol. */
const sceneStorageKey = 'synod-banks-scene';

function storedGame(): BankGame {
  const scene = bankScenes.findIndex(({ name }) => name === tabStorage.get(sceneStorageKey));
  return scene < 0
    ? initialBankGame
    : bankGameAtScene(initialBankGame, scene, Array(accounts).fill(true));
}

export class SimulatedBanksModel implements BanksModel {
  #person = 0;
  #game = storedGame();
  #changes = $state(0);
  readonly #banks: SimulatedBanks;
  readonly #logs: readonly BankLog[];

  constructor(harnesses: readonly [AnyHarness, AnyHarness], seed: number) {
    const network = { ...quietWorld.network, delayMin: 20, delayMean: 5 };
    const world = { ...quietWorld, nodes, clients: accounts / 2, pace: 'wifi', network } as const;
    const clusterOf = (bank: BankIndex) => {
      const options = { harness: harnesses[bank], world: { ...world, seed: seed + bank } };
      return clusterWithoutFaults(new Simulation({ ...options, checkers: 'off' }));
    };
    this.#banks = new SimulatedBanks([clusterOf(0), clusterOf(1)], { accounts, game: this.#game });
    this.#logs = bankIndices.map((bank) => new BankLog(this.#banks.simulationOf(bank)));
    for (const phone of this.#banks.phones.slice(1)) phone.isBot = true;
    this.pass(headStartTicks);
  }

  get view(): BanksView {
    void this.#changes;
    return {
      game: this.#game,
      board: this.#banks.hub.board,
      names: simulatedMemberNames.slice(0, accounts),
      phone: bankPhoneViewOf(this.#phone, this.#person, 0),
      controlsGame: true,
      isAlone: true,
      problem: '',
    };
  }

  get #phone(): BankPhone {
    return this.#banks.phones[this.#person] as BankPhone;
  }

  readonly withPhone: BanksModel['withPhone'] = (action) => {
    action(this.#phone);
    this.#changes++;
  };

  readonly updateGame: BanksModel['updateGame'] = (change: (game: BankGame) => BankGame) => {
    this.#game = change(this.#game);
    this.#banks.update(this.#game);
    tabStorage.set(sceneStorageKey, currentBankSceneOf(this.#game).name);
    if (currentBankSceneOf(this.#game).round !== null) {
      this.#person = 0;
      this.heal();
    }
    this.#changes++;
  };

  pass(ticks: number): void {
    this.#banks.pass(ticks);
    for (const log of this.#logs) log.collect();
    this.#changes++;
  }

  detailsOf(bank: BankIndex) {
    const { game, names } = this.view;
    const log = this.#logs[bank] as BankLog;
    return { replicas: log.replicas, lines: log.lines(game.ledger, names) };
  }

  show(person: number): void {
    this.#person = person;
    this.#changes++;
  }

  crashLeader(bank: BankIndex): void {
    const machine = this.#banks.simulationOf(bank).leader();
    if (machine >= 0) this.#banks.inject(bank, { type: 'crash', machine, write: 'lost' });
  }

  heal(): void {
    const core = Array.from({ length: nodes }, (_, machine) => machine);
    for (const bank of bankIndices) this.#banks.inject(bank, { type: 'heal', core });
  }
}
