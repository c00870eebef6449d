/**
 * The second bank of a lesson: three replicas of Raft with a log of their own, in the simulator. Its virtual time passes
 * only while it works on a command. So it needs no timer, and is the same in a presenter's tab and in a lesson alone.
 */
import {
  accountVersionsMax,
  bankOf,
  decodeAccount,
  encodeAccount,
  newestVersionOf,
  parseLedgerKey,
  payerOf,
  paymentAmount,
  type Account,
} from '#features/banks/program/account-encoding.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { hillBankReplicas, lessonAccounts } from './bank-client-report.ts';
import type { HillBankResult } from './messages.ts';

/** Whether `text` is a legal successor of `before`: `sender` sets a hold (SH7), or anybody settles one (SH11). */
function isNextStep(before: Account, text: string, sender: number): boolean {
  const after = decodeAccount(text);
  if (!after) return false;
  const follows = (change: Partial<Account>): boolean =>
    text === encodeAccount({ ...before, ...change, revision: before.revision + 1 });
  if (!before.hold) {
    const { hold } = after;
    return hold?.amount === paymentAmount && payerOf(hold.transfer) === sender && follows({ hold });
  }
  const added = [
    newestVersionOf(after)[0],
    newestVersionOf(before)[1] + before.hold.amount,
  ] as const;
  const versions = [...before.versions, added].slice(-accountVersionsMax);
  return follows({ hold: null }) || follows({ hold: null, versions });
}

/**
 * Whether Hill Bank accepts `command` (SH2). In a lesson, only River Bank's customers pay, so Hill Bank has just two
 * account keys. A write must set the sender's own hold on a payee, or settle a hold. It cannot store arbitrary text or
 * an arbitrary balance.
 */
function isAllowed(command: ProgramCommand, sender: number): boolean {
  const key = parseLedgerKey(command.key);
  if (key?.transfer !== null || key.account >= lessonAccounts || bankOf(key.account) !== 1)
    return false;
  if (command.op === 'get') return true;
  const before = decodeAccount(command.expected);
  return before !== null && isNextStep(before, command.value, sender);
}

/** The timeout for one command. It is far longer than the first election takes. */
const commandTicksMax = 60_000;

export class HillBank {
  readonly simulation: Simulation;

  /** @param raft the harness of Raft */
  constructor(raft: AnyHarness) {
    const snapshots = { every: 100, kept: 10 };
    const world = { ...quietWorld, nodes: hillBankReplicas, snapshots };
    this.simulation = new Simulation({ harness: raft, world, checkers: 'off' });
    this.simulation.start();
  }

  /**
   * Returns once the replicas have committed and executed `command`; `null` if it is not allowed.
   *
   * @param sender an account
   */
  execute(command: ProgramCommand, sender: number): HillBankResult | null {
    if (!isAllowed(command, sender)) return null;
    const { clients, queue } = this.simulation;
    const results: Result[] = [];
    clients.call(0, command, (result) => results.push(result));
    const end = queue.now + commandTicksMax;
    while (results.length === 0 && queue.next <= end) this.simulation.runNext();
    // Clear the history, which would otherwise grow for the whole lesson.
    clients.history.length = 0;
    const [result] = results;
    if (result?.ok) return { ok: true, value: result.value };
    return result?.error === 'cas-mismatch'
      ? { ok: false, error: result.error, value: result.value }
      : null;
  }
}
