/** Routes commands between the banks, in the hub (SH2, SH5): which may pass, how many, and through which proxy. */
import {
  abortText,
  accountOf,
  accountText,
  bankOf,
  meaningOf,
  newestOf,
  openText,
  payerOf,
  versionsKept,
  type Account,
  type Bank,
} from '#features/banks/program/texts.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { silentMs } from './device.ts';
import { amount } from './game.ts';
import type { BankCondition, BankEpoch, BankingMessageOf, CarriedResult } from './messages.ts';

export const wayLimits = {
  /** In a second. A transfer needs about four. The rest is dropped, so one sender cannot use up the proxies. */
  commandsPerSender: 15,
  /** In a second. Otherwise many senders together could make the hub exceed its rate at a proxy, and be muted. */
  errandsPerCarrier: 60,
  /** A bank without a quorum answers nothing, so its proxies' clients would fill up. */
  openPerCarrier: 64,
  /** A proxy with a pending command of this age comes last. A program repeats its command after 4 s. */
  overdueMs: 2_000,
  /** After this long, a command no longer counts as pending. */
  openMs: 16_000,
} as const;

/** Whether `text` is what the teller of `sender` (SH7), or anybody who settles a hold (SH11), makes of `before`. */
function isNextStep(before: Account, text: string, sender: number | null): boolean {
  const after = accountOf(text);
  if (!after) return false;
  const follows = (change: Partial<Account>): boolean =>
    text === accountText({ ...before, ...change, revision: before.revision + 1 });
  if (!before.hold) {
    // The payer's account is in the sender's own bank, so only the payee's hold is forwarded.
    const { hold } = after;
    return hold?.amount === amount && payerOf(hold.transfer) === sender && follows({ hold });
  }
  const added = [newestOf(after)[0], newestOf(before)[1] + before.hold.amount] as const;
  const versions = [...before.versions, added].slice(-versionsKept);
  return follows({ hold: null }) || follows({ hold: null, versions });
}

/**
 * The bank to which `command` may be forwarded; `null` for none. A write must set the sender's own hold, settle a hold,
 * or abort an open record. So no forwarded command writes free text, sets a balance at will, or changes a decision.
 *
 * @param sender an account, or `null` for the hub's own programs
 */
export function destinationOf(
  command: ProgramCommand,
  ledger: { readonly number: number; readonly accounts: number },
  sender: number | null,
): Bank | null {
  const meaning = meaningOf(ledger.number, command.key);
  if (!meaning || meaning.account >= ledger.accounts) return null;
  const bank = bankOf(meaning.account);
  if (sender !== null && bank === bankOf(sender)) return null;
  if (command.op === 'get') return bank;
  const { expected, value } = command;
  if (meaning.transfer !== null) return expected === openText && value === abortText ? bank : null;
  const before = accountOf(expected);
  return before && isNextStep(before, value, sender) ? bank : null;
}

/** SH5: pairs of an account, and the last epoch in which its bank still had this ledger. */
export type KnownEpochs = readonly (readonly [account: number, epoch: number])[];

export interface WayOptions {
  readonly ledger: { readonly number: number; readonly accounts: number };
  readonly firstId: number;
  readonly now: () => number;
  /** The accounts whose phones are in `bank`, and send reports. */
  readonly carriersOf: (bank: Bank) => readonly number[];
  readonly say: (carrier: number, errand: BankingMessageOf<'bankErrand'>) => void;
  /** What `save` got for this ledger before the hub's tab loaded again. */
  readonly kept: KnownEpochs;
  readonly keep: (epochs: KnownEpochs) => void;
}

type Answer = (result: CarriedResult, epoch: BankEpoch) => void;

interface Errand {
  readonly carrier: number;
  readonly at: number;
  readonly answer: Answer;
}

export class Way {
  readonly #options: WayOptions;
  /** By id, the oldest first. */
  readonly #errands = new Map<number, Errand>();
  /** See {@link KnownEpochs}. */
  readonly #epochs: Map<number, number>;
  readonly #openedAt: number;
  /** The accounts that have said that their bank started empty. They are no longer proxies. */
  readonly #sawEmpty = new Set<number>();
  /** Once it has a bank, nothing is forwarded. */
  readonly #emptied = new Set<Bank>();
  /** When each bank was first asked after its last answer. */
  readonly #askedAt = new Map<Bank, number>();
  /** What each account has sent and forwarded in the present second. */
  #used = { second: 0, sent: [] as number[], carried: [] as number[] };
  #nextId: number;

  constructor(options: WayOptions) {
    this.#options = options;
    this.#nextId = options.firstId;
    this.#epochs = new Map(options.kept);
    this.#openedAt = options.now();
  }

  conditionOf(bank: Bank): BankCondition {
    if (this.#emptied.has(bank)) return 'emptied';
    const now = this.#options.now();
    return now - (this.#askedAt.get(bank) ?? now) > silentMs ? 'silent' : 'sound';
  }

  /** Calls `answer` at most once. `sender`: an account, or `null` for the hub's own programs. */
  carry(sender: number | null, command: ProgramCommand, answer: Answer): void {
    const { ledger, now, say } = this.#options;
    this.#forgetOld();
    const { sent, carried } = this.#used;
    if (sender !== null) {
      sent[sender] = (sent[sender] ?? 0) + 1;
      if (sent[sender] > wayLimits.commandsPerSender) return;
    }
    const bank = this.#emptied.size === 0 ? destinationOf(command, ledger, sender) : null;
    if (bank === null) return;
    if (!this.#askedAt.has(bank)) this.#askedAt.set(bank, now());
    const carrier = this.#carrierFor(bank);
    if (carrier === undefined) return;
    carried[carrier] = (carried[carrier] ?? 0) + 1;
    const id = this.#nextId++;
    this.#errands.set(id, { carrier, at: now(), answer });
    say(carrier, { type: 'bankErrand', ledger: ledger.number, id, command });
  }

  onAnswer(from: number, { id, result, epoch }: BankingMessageOf<'bankAnswer'>): void {
    const errand = this.#errands.get(id);
    if (errand?.carrier !== from) return;
    this.#errands.delete(id);
    this.onEpoch(from, epoch);
    if (this.#sawEmpty.has(from) || this.#emptied.size > 0) return;
    this.#askedAt.delete(bankOf(from));
    errand.answer(result, epoch);
  }

  /** SH5. A bank counts as empty only if most of its people say so. Otherwise one liar could end the step for all. */
  onEpoch(from: number, { number, isCarried }: BankEpoch): void {
    const known = this.#epochs.get(from);
    // An epoch that was not seen may have been empty.
    if (known !== undefined && number > known + (isCarried ? 1 : 0)) this.#sawEmpty.add(from);
    else if (known === undefined || number > known) {
      this.#epochs.set(from, number);
      this.#options.keep([...this.#epochs]);
    }
    const people = this.#peopleOf(bankOf(from));
    const agreeing = people.filter((account) => this.#sawEmpty.has(account));
    if (2 * agreeing.length > people.length) this.#emptied.add(bankOf(from));
  }

  /** After a reload, the first phone that reports again must not count as the whole bank. */
  #peopleOf(bank: Bank): number[] {
    const { carriersOf, kept, now } = this.#options;
    const awaited = now() - this.#openedAt < silentMs ? kept.map(([account]) => account) : [];
    return [...new Set([...carriersOf(bank), ...awaited.filter((one) => bankOf(one) === bank)])];
  }

  /**
   * The one with the fewest pending commands, among those that have none overdue. So a command that got no answer goes to
   * another member the next time, even if that one is busy.
   */
  #carrierFor(bank: Bank): number | undefined {
    const open: number[] = [];
    const late = new Set<number>();
    for (const { carrier, at } of this.#errands.values()) {
      open[carrier] = (open[carrier] ?? 0) + 1;
      if (this.#options.now() - at > wayLimits.overdueMs) late.add(carrier);
    }
    const lateness = (carrier: number): number => Number(late.has(carrier));
    const openAt = (carrier: number): number => open[carrier] ?? 0;
    const carriedBy = (carrier: number): number => this.#used.carried[carrier] ?? 0;
    return this.#options
      .carriersOf(bank)
      .filter((carrier) => !this.#sawEmpty.has(carrier))
      .filter((carrier) => openAt(carrier) < wayLimits.openPerCarrier)
      .filter((carrier) => carriedBy(carrier) < wayLimits.errandsPerCarrier)
      .sort(
        (a, b) => lateness(a) - lateness(b) || openAt(a) - openAt(b) || carriedBy(a) - carriedBy(b),
      )[0];
  }

  #forgetOld(): void {
    const now = this.#options.now();
    const second = Math.floor(now / 1_000);
    if (second !== this.#used.second) this.#used = { second, sent: [], carried: [] };
    for (const [id, { at }] of this.#errands) {
      if (now - at < wayLimits.openMs) return;
      this.#errands.delete(id);
    }
  }
}
