/** One simulated bank from the inside: its replicas, and the writes in its log, in words. */
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import {
  decodeAccount,
  parseLedgerKey,
  newestVersionOf,
  decodeTransferRecord,
} from '#features/banks/program/account-encoding.ts';
import type { ClientCall } from '#runtime/simulator/clients.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { formatSignedNumber } from './view.ts';

const linesMax = 6;

/** Describes a write to an account or a record in words. Returns an empty string for any other command. */
function describeWrite(command: Command, names: readonly string[]): string {
  if (command.op !== 'cas') return '';
  const parsedKey = parseLedgerKey(command.key);
  if (!parsedKey) return '';
  const name = names[parsedKey.account];
  const record = decodeTransferRecord(command.value);
  if (record) {
    const at = record.state === 'commit' ? `, with the timestamp ${seconds(record.timestamp)}` : '';
    return `Record of ${name}’s transfer: ${record.state}${at}`;
  }
  const account = decodeAccount(command.value);
  if (!account) return '';
  if (account.hold)
    return `Account of ${name}: a hold of ${formatSignedNumber(account.hold.amount)}`;
  return `Account of ${name}: no hold, and a balance of ${newestVersionOf(account)[1]}`;
}

export class BankLog {
  readonly #simulation: Simulation;
  /** The last writes that took effect, and those without an answer. */
  #writes: readonly ClientCall[] = [];

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** `committed`: the last index that the replica knows to be committed; `null` while it is down. */
  get replicas(): readonly { readonly isLeader: boolean; readonly committed: number | null }[] {
    const simulation = this.#simulation;
    return simulation.machines.map(({ isUp }, i) => ({
      isLeader: i === simulation.leader(),
      committed: isUp ? (simulation.summary(i)?.commitIndex ?? null) : null,
    }));
  }

  /** Describes the latest successful writes, in log order. */
  lines(names: readonly string[]): { index: number; text: string }[] {
    return this.#writes
      .flatMap(({ index, command, result }) =>
        result?.ok && index !== null ? { index, text: describeWrite(command, names) } : [],
      )
      .filter(({ text }) => text !== '')
      .sort((a, b) => a.index - b.index);
  }

  /** Takes the new writes from the clients' history, and clears that history so that it does not grow for ever. */
  collect(): void {
    const fresh = this.#simulation.clients.history.splice(0);
    const writes = [...this.#writes, ...fresh.filter(({ command }) => command.op === 'cas')];
    this.#writes = [
      ...writes.filter(({ result }) => result?.ok).slice(-linesMax),
      ...writes.filter(({ result }) => result === null),
    ];
  }
}
