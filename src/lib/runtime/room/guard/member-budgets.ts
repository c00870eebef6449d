/**
 * T5: the budget of each peer. Messages within the table are free. Everything that this tab drops or refuses costs
 * milliseconds, and a peer earns one per millisecond. A peer that overspends is muted: this tab closes its link, refuses
 * new ones, and ignores what it sends by relay. Budgets belong to the key, so a new link does not refill them.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { schemaMismatchError } from '#runtime/host/wire.ts';
import { RateLimiter } from '#runtime/mesh/rate-limiter.ts';
import { meshLimits } from '#runtime/mesh/limits.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { MessageType } from './message-table.ts';

export const memberBudgetMs = 30_000;

/** What a refusal costs. A message that is dropped for its rate costs the time that it takes at that rate. */
export const refusalCostMs = {
  /** No honest tab sends this: unreadable, too large, or a false signature outside the protocol. */
  invalid: 2_000,
  /** An honest tab may send a few: an answer that came too late. */
  unasked: 250,
  /** Its sender never got the role. An honest tab may send some while this one has not heard of a new seat. */
  role: 20,
  /**
   * It does not match its schema. A liar can cause that in an honest tab's reports: under Raft it can raise the term
   * beyond every bound.
   */
  misfit: 10,
  /** A worker refused it, but the lies of the menu do that too, as fast as the cluster runs. */
  lie: 0.1,
} as const;
export type GuardRefusal = keyof typeof refusalCostMs;

/** The refusal for an error of decoding. */
export const refusalForDecodeError = (error: string): GuardRefusal =>
  error === schemaMismatchError ? 'misfit' : 'invalid';

/** The first time; each further time doubles it. */
export const firstMuteMs = 60_000;
const muteMsMax = 16 * firstMuteMs;

/** Why the link is closed, for the screens of both sides. */
export const mutedCloseReason =
  'too many messages came over the link, so it stays closed for a while';

interface Account {
  readonly budget: RateLimiter;
  /**
   * After a stall of the link or of this page, everything that waited comes at once. So each row may exceed its rate by
   * the time for which the peer was silent: `silentMs` in all, of which it has used `excusedMs`.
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
  /** `member` has overspent, and is muted for `ms`. */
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

  /** Something came over the link of `member`. */
  onTraffic(member: MemberId): void {
    const account = this.#accountOf(member);
    const now = this.#options.clock.now();
    const silentMs = now - account.receivedAt;
    account.receivedAt = now;
    if (silentMs >= meshLimits.suspectAfterMs && account.mutes === 0) account.silentMs += silentMs;
  }

  /** A message of `member` that takes `costMs` was above its rate. */
  exceed(member: MemberId, type: MessageType, costMs: number): void {
    const account = this.#accountOf(member);
    const { silentMs, excusedMs } = account;
    // No link survives a longer silence.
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
    return this.#accounts.ensure(member, () => ({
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
