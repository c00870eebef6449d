/** Two quiet simulated clusters with four phones, under their checker. Ana and Cleo are in one bank, Ben and Dan in the other. */
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import type { BankRules } from '#features/banks/program/rules.ts';
import type { TellerStep } from '#features/banks/program/teller.ts';
import { banks, newestOf, type Bank } from '#features/banks/program/texts.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { firstGame } from '#features/banks/device/game.ts';
import type { BankSwitches } from '#features/banks/device/messages.ts';
import type { Phone } from '#features/banks/device/phone.ts';
import { withoutFaults, type BanksOptions } from '#features/banks/simulation/banks.ts';
import { CheckedBanks } from '#features/banks/simulation/checked.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';

export const [ana, ben, cleo, dan] = [0, 1, 2, 3] as const;

export interface TownOptions extends Partial<BankSwitches>, Pick<BanksOptions, 'delaysOf'> {
  readonly protocols?: readonly [ProtocolName, ProtocolName];
  readonly rules?: BankRules;
}

export class Town extends CheckedBanks {
  /** Both banks have a leader by the end of this. */
  constructor({ protocols = ['raft', 'raft'], rules, delaysOf, ...switches }: TownOptions = {}) {
    const clusterOf = (bank: Bank) => {
      const nodes = protocols[bank] === 'raft' ? 3 : 4;
      const world = { ...quietWorld, pace: 'wifi', seed: 1 + bank, nodes, clients: 2 } as const;
      return withoutFaults(new Simulation({ harness: harnessOf(protocols[bank]), world }));
    };
    super([clusterOf(0), clusterOf(1)], {
      accounts: 4,
      game: { ...firstGame, switches: { ...firstGame.switches, ...switches } },
      ...(rules && { rules }),
      ...(delaysOf && { delaysOf }),
    });
    this.until(() => this.banks.phones.every(({ isReady }) => isReady));
    present(this.readAll());
  }

  phone(account: number): Phone {
    return present(this.banks.phones[account]);
  }

  until(isThere: () => boolean, ticksMax = 60_000): void {
    if (!this.banks.runUntil(isThere, ticksMax)) throw new Error(`not there: ${isThere}`);
  }

  /** Starts a transfer, and runs until its teller has stopped before `step`. */
  payUntil(from: number, to: number, step: TellerStep): void {
    this.phone(from).pay(to);
    const { runner } = present(this.phone(from).transfer);
    runner.stopBefore((effect) => effect.type === 'output' && effect.output.step === step);
    this.until(() => runner.isStopped);
  }

  /** Lets the teller of `from` run to its end, and returns its last progress. */
  finish(from: number) {
    const transfer = present(this.phone(from).transfer);
    transfer.runner.goOn();
    this.until(() => transfer.runner.hasEnded);
    return present(transfer.progress);
  }

  pay(from: number, to: number) {
    this.phone(from).pay(to);
    return this.finish(from);
  }

  /** Such as `90 110* 100 100`; a star is a hold. */
  get balances(): string {
    const accounts = present(this.readAll()).map((account) => present(account));
    return accounts.map((one) => `${newestOf(one)[1]}${one.hold ? '*' : ''}`).join(' ');
  }

  /** The number of commands that have changed a store. */
  get writes(): number {
    const history = banks.flatMap((bank) => this.banks.simulationOf(bank).clients.history);
    return history.filter(({ command, result }) => command.op !== 'get' && result?.ok).length;
  }

  /** Lets all come to rest, and names the invariants that are broken. */
  violated(): string[] {
    const isSettled = this.comeToRest();
    if (!isSettled) throw new Error('a bank does not answer');
    return this.judge({ isSettled, trustsClocks: true }).map(({ id }) => id);
  }
}
