/** Routes commands between the banks, in the hub (SH2, SH5): which may pass, how many, and through which proxy. */
import {
  encodedAbortRecord,
  decodeAccount,
  encodeAccount,
  bankOf,
  parseLedgerKey,
  newestVersionOf,
  encodedOpenRecord,
  payerOf,
  accountVersionsMax,
  type Account,
  type BankIndex,
} from '#features/banks/program/account-encoding.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { banksReportTimeoutMs } from './device.ts';
import { paymentAmount } from './game.ts';
import type {
  BankCondition,
  BankEpoch,
  BankingMessageOf,
  ForwardedBankResult,
} from './messages.ts';

export const shardRouterLimits = {
  /** In a second. A transfer needs about four. The rest is dropped, so one sender cannot use up the proxies. */
  commandsPerSender: 15,
  /** In a second. Otherwise many senders together could make the hub exceed its rate at a proxy, and be muted. */
  commandsPerProxy: 60,
  /** A bank without a quorum answers nothing, so its proxies' clients would fill up. */
  pendingPerProxy: 64,
  /** A proxy with a pending command of this age comes last. A program repeats its command after 4 s. */
  overdueMs: 2_000,
  /** After this long, a command no longer counts as pending. */
  openMs: 16_000,
} as const;

/** Whether `text` is what the teller of `sender` (SH7), or anybody who settles a hold (SH11), makes of `before`. */
function isNextStep(before: Account, text: string, sender: number | null): boolean {
  const after = decodeAccount(text);
  if (!after) return false;
  const follows = (change: Partial<Account>): boolean =>
    text === encodeAccount({ ...before, ...change, revision: before.revision + 1 });
  if (!before.hold) {
    // The payer's account is in the sender's own bank, so only the payee's hold is forwarded.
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
 * The bank to which `command` may be forwarded; `null` for none. A write must set the sender's own hold, settle a hold,
 * or abort an open record. So no forwarded command writes free text, sets a balance at will, or changes a decision.
 *
 * @param sender an account, or `null` for the hub's own programs
 */
export function destinationBankOf(
  command: ProgramCommand,
  ledger: { readonly number: number; readonly accounts: number },
  sender: number | null,
): BankIndex | null {
  const parsedKey = parseLedgerKey(ledger.number, command.key);
  if (!parsedKey || parsedKey.account >= ledger.accounts) return null;
  const bank = bankOf(parsedKey.account);
  if (sender !== null && bank === bankOf(sender)) return null;
  if (command.op === 'get') return bank;
  const { expected, value } = command;
  if (parsedKey.transfer !== null)
    return expected === encodedOpenRecord && value === encodedAbortRecord ? bank : null;
  const before = decodeAccount(expected);
  return before && isNextStep(before, value, sender) ? bank : null;
}

/** SH5: pairs of an account, and the last epoch in which its bank still had this ledger. */
export type EpochsByAccount = readonly (readonly [account: number, epoch: number])[];

export interface ShardRouterOptions {
  readonly ledger: { readonly number: number; readonly accounts: number };
  readonly firstId: number;
  readonly now: () => number;
  /** The accounts whose phones are in `bank`, and send reports. */
  readonly proxiesOf: (bank: BankIndex) => readonly number[];
  readonly send: (proxy: number, forwarded: BankingMessageOf<'bankRouted'>) => void;
  /** What `save` got for this ledger before the hub's tab loaded again. */
  readonly stored: EpochsByAccount;
  readonly save: (epochs: EpochsByAccount) => void;
}

type Answer = (result: ForwardedBankResult, epoch: BankEpoch) => void;

interface PendingCommand {
  readonly proxy: number;
  readonly at: number;
  readonly answer: Answer;
}

export class ShardRouter {
  readonly #options: ShardRouterOptions;
  /** By id, the oldest first. */
  readonly #forwardedCommands = new Map<number, PendingCommand>();
  /** See {@link EpochsByAccount}. */
  readonly #epochs: Map<number, number>;
  readonly #openedAt: number;
  /** The accounts that have said that their bank started empty. They are no longer proxies. */
  readonly #sawEmpty = new Set<number>();
  /** Once it has a bank, nothing is forwarded. */
  readonly #emptied = new Set<BankIndex>();
  /** When each bank was first asked after its last answer. */
  readonly #askedAt = new Map<BankIndex, number>();
  /** What each account has sent and forwarded in the present second. */
  #used = { second: 0, sent: [] as number[], forwardedCount: [] as number[] };
  #nextId: number;

  constructor(options: ShardRouterOptions) {
    this.#options = options;
    this.#nextId = options.firstId;
    this.#epochs = new Map(options.stored);
    this.#openedAt = options.now();
  }

  conditionOf(bank: BankIndex): BankCondition {
    if (this.#emptied.has(bank)) return 'emptied';
    const now = this.#options.now();
    return now - (this.#askedAt.get(bank) ?? now) > banksReportTimeoutMs ? 'silent' : 'sound';
  }

  /** Calls `answer` at most once. `sender`: an account, or `null` for the hub's own programs. */
  forward(sender: number | null, command: ProgramCommand, answer: Answer): void {
    const { ledger, now, send } = this.#options;
    this.#pruneExpired();
    const { sent, forwardedCount } = this.#used;
    if (sender !== null) {
      sent[sender] = (sent[sender] ?? 0) + 1;
      if (sent[sender] > shardRouterLimits.commandsPerSender) return;
    }
    const bank = this.#emptied.size === 0 ? destinationBankOf(command, ledger, sender) : null;
    if (bank === null) return;
    if (!this.#askedAt.has(bank)) this.#askedAt.set(bank, now());
    const proxy = this.#proxyFor(bank);
    if (proxy === undefined) return;
    forwardedCount[proxy] = (forwardedCount[proxy] ?? 0) + 1;
    const id = this.#nextId++;
    this.#forwardedCommands.set(id, { proxy, at: now(), answer });
    send(proxy, { type: 'bankRouted', ledger: ledger.number, id, command });
  }

  onAnswer(from: number, { id, result, epoch }: BankingMessageOf<'bankAnswer'>): void {
    const forwarded = this.#forwardedCommands.get(id);
    if (forwarded?.proxy !== from) return;
    this.#forwardedCommands.delete(id);
    this.onEpoch(from, epoch);
    if (this.#sawEmpty.has(from) || this.#emptied.size > 0) return;
    this.#askedAt.delete(bankOf(from));
    forwarded.answer(result, epoch);
  }

  /** SH5. A bank counts as empty only if most of its people say so. Otherwise one liar could end the step for all. */
  onEpoch(from: number, { number, isCarried }: BankEpoch): void {
    const known = this.#epochs.get(from);
    // An epoch that was not seen may have been empty.
    if (known !== undefined && number > known + (isCarried ? 1 : 0)) this.#sawEmpty.add(from);
    else if (known === undefined || number > known) {
      this.#epochs.set(from, number);
      this.#options.save([...this.#epochs]);
    }
    const people = this.#peopleOf(bankOf(from));
    const agreeing = people.filter((account) => this.#sawEmpty.has(account));
    if (2 * agreeing.length > people.length) this.#emptied.add(bankOf(from));
  }

  /** After a reload, the first phone that reports again must not count as the whole bank. */
  #peopleOf(bank: BankIndex): number[] {
    const { proxiesOf, stored, now } = this.#options;
    const awaited =
      now() - this.#openedAt < banksReportTimeoutMs ? stored.map(([account]) => account) : [];
    return [...new Set([...proxiesOf(bank), ...awaited.filter((one) => bankOf(one) === bank)])];
  }

  /**
   * The one with the fewest pending commands, among those that have none overdue. So a command that got no answer goes to
   * another member the next time, even if that one is busy.
   */
  #proxyFor(bank: BankIndex): number | undefined {
    const open: number[] = [];
    const late = new Set<number>();
    for (const { proxy, at } of this.#forwardedCommands.values()) {
      open[proxy] = (open[proxy] ?? 0) + 1;
      if (this.#options.now() - at > shardRouterLimits.overdueMs) late.add(proxy);
    }
    const lateness = (proxy: number): number => Number(late.has(proxy));
    const openAt = (proxy: number): number => open[proxy] ?? 0;
    const forwardedBy = (proxy: number): number => this.#used.forwardedCount[proxy] ?? 0;
    return this.#options
      .proxiesOf(bank)
      .filter((proxy) => !this.#sawEmpty.has(proxy))
      .filter((proxy) => openAt(proxy) < shardRouterLimits.pendingPerProxy)
      .filter((proxy) => forwardedBy(proxy) < shardRouterLimits.commandsPerProxy)
      .sort(
        (a, b) =>
          lateness(a) - lateness(b) || openAt(a) - openAt(b) || forwardedBy(a) - forwardedBy(b),
      )[0];
  }

  #pruneExpired(): void {
    const now = this.#options.now();
    const second = Math.floor(now / 1_000);
    if (second !== this.#used.second) this.#used = { second, sent: [], forwardedCount: [] };
    for (const [id, { at }] of this.#forwardedCommands) {
      if (now - at < shardRouterLimits.openMs) return;
      this.#forwardedCommands.delete(id);
    }
  }
}
