/**
 * Each peer's budget for violations (T5). Messages within the table's limits are free. Each message that this tab drops
 * or rejects costs some milliseconds of budget, which refills in real time. A peer that exhausts it is muted: this tab
 * closes its link, refuses new ones, and ignores its relayed messages. Budgets belong to the key, so a new link does
 * not refill them.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { schemaMismatchError } from '#runtime/host/wire/wire.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { MessageType } from './message-table.ts';

export const memberBudgetMs = 30_000;

/**
 * The charge to the sender's budget for each kind of refusal, in ms. A message above its rate limit is instead
 * charged the time that it takes at that rate.
 */
export const refusalCostMs = {
  /** The message is unreadable, too large, or has a bad signature outside the protocol. No honest tab sends one. */
  invalid: 2_000,
  /** An answer without an open request. An honest tab may send a few, when it answers too late. */
  unasked: 250,
  /** The sender never had the required role. An honest new seat may cause this before this tab learns of the seat. */
  role: 20,
  /**
   * The message does not match its schema. A Byzantine replica can cause that in an honest tab's reports: under Raft it
   * can raise the term beyond every bound.
   */
  misfit: 10,
  /** A worker rejected the message. This is cheap, because the built-in lies cause it as fast as the cluster runs. */
  lie: 0.1,
} as const;
export type GuardRefusal = keyof typeof refusalCostMs;

/** The refusal for an error of decoding. */
export const refusalForDecodeError = (error: string): GuardRefusal =>
  error === schemaMismatchError ? 'misfit' : 'invalid';

/** The length of a peer's first mute. Each further mute lasts twice as long. */
export const firstMuteMs = 60_000;
const muteMsMax = 16 * firstMuteMs;

/** The reason that both peers see when their link is closed because one has muted the other. */
export const mutedCloseReason =
  'too many messages came over the link, so it stays closed for a while';

interface Account {
  readonly budget: RateLimiter;
  /**
   * The total time for which the peer was silent. After a stall of the link or this page, the backlog arrives at once,
   * so each message type may exceed its rate by this much. `excusedMs` is how much of it each type has used.
   */
  silentMs: number;
  readonly excusedMs: Partial<Record<MessageType, number>>;
  receivedAt: number;
  mutedUntil: number;
  mutes: number;
  refusals: number;
}

export interface MemberBudgetsOptions {
  readonly clock: Clock;
  /** Called when `member` has exceeded its budget, and is muted for `ms`. */
  readonly muted: (member: MemberId, ms: number) => void;
  /** The number of refusals has changed. Called at most once a second. */
  readonly changed: () => void;
}

export class MemberBudgets {
  readonly #options: MemberBudgetsOptions;
  readonly #accounts = new MemberMap<Account>();
  #isChangeDue = false;

  constructor(options: MemberBudgetsOptions) {
    this.#options = options;
  }

  /** The number of refused frames and messages, by member. */
  get refused(): ReadonlyMap<MemberId, number> {
    const counts = [...this.#accounts].map(([id, { refusals }]) => [id, refusals] as const);
    return new Map(counts.filter(([, refusals]) => refusals > 0));
  }

  isMuted(member: MemberId): boolean {
    const until = this.#accounts.get(member)?.mutedUntil;
    return until !== undefined && until > this.#options.clock.now();
  }

  /** Records traffic from `member`. A long silence earns it credit for a later burst, unless it has been muted. */
  onTraffic(member: MemberId): void {
    const account = this.#accountOf(member);
    const now = this.#options.clock.now();
    const silentMs = now - account.receivedAt;
    account.receivedAt = now;
    if (silentMs >= meshLimits.suspectAfterMs && account.mutes === 0) account.silentMs += silentMs;
  }

  /** Charges `member` `costMs` for a message above its rate limit, unless credit from earlier silences covers it. */
  exceed(member: MemberId, type: MessageType, costMs: number): void {
    const account = this.#accountOf(member);
    const { silentMs, excusedMs } = account;
    // The credit is capped at `asleepMsMax`, because no link survives a longer silence.
    const usedMs = Math.max(excusedMs[type] ?? 0, silentMs - meshLimits.asleepMsMax) + costMs;
    if (usedMs <= silentMs) excusedMs[type] = usedMs;
    else this.#charge(member, account, costMs);
  }

  refuse(member: MemberId, refusal: GuardRefusal): void {
    const account = this.#accountOf(member);
    account.refusals++;
    this.#charge(member, account, refusalCostMs[refusal]);
    if (this.#isChangeDue) return;
    this.#isChangeDue = true;
    this.#options.clock.setTimeout(() => {
      this.#isChangeDue = false;
      this.#options.changed();
    }, 1_000);
  }

  #charge(member: MemberId, account: Account, costMs: number): void {
    const now = this.#options.clock.now();
    if (account.mutedUntil > now || account.budget.trySpend(costMs, now)) return;
    const ms = Math.min(firstMuteMs * 2 ** account.mutes, muteMsMax);
    account.mutes++;
    account.mutedUntil = now + ms;
    this.#options.muted(member, ms);
  }

  #accountOf(member: MemberId): Account {
    return this.#accounts.getOrCreate(member, () => ({
      budget: new RateLimiter(memberBudgetMs),
      silentMs: 0,
      excusedMs: {},
      receivedAt: this.#options.clock.now(),
      mutedUntil: -Infinity,
      mutes: 0,
      refusals: 0,
    }));
  }
}
