/**
 * Rate-limits all work that the host does for individual guests, so that Sybil identities can use only a fixed part of
 * the wall's thread. Half of the budget goes to guests within their own quota, in order of arrival, so later identities
 * cannot delay them. The rest is shared round-robin, so no guest starves.
 */
import { signalingLimits } from '#signaling/rules/messages.ts';
import {
  createTokenBucket,
  spendWithDebt,
  type TokenBucket,
} from '#signaling/rules/token-bucket.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';

/** The cost of each kind of work, in units of about 80 µs on a slow laptop. */
export const hallWorkCosts = {
  /** Decrypting and handling one frame, or encrypting and sending one. */
  frame: 1,
  /** The X25519 key agreement, which runs once for each guest. */
  keyAgreement: 6,
  /** The cost of sending one KiB of a state or a board to one guest. */
  stateKiB: 1,
} as const;

/** The cost, in units, of sending one guest a frame of `bytes` bytes. */
export const hallFrameCost = (bytes: number): number =>
  hallWorkCosts.frame + Math.floor(bytes / 1_024) * hallWorkCosts.stateKiB;

/** The rate limit for the whole hall, in units of work. The burst lets a full hall vote at once. */
export const hallWorkRate = { burst: 3_000, perSecond: 800 } as const;

/** One guest's quota: half the total rate, divided equally. The burst is enough to enter and vote a few times. */
const shareRate = {
  burst: 24,
  perSecond: hallWorkRate.perSecond / 2 / signalingLimits.hallGuestsMax,
} as const;

/** The work limit of one task, and the interval between tasks. The wall draws between two tasks. */
const taskUnitsMax = 200;
const taskEveryMs = 50;

export interface BudgetedGuest {
  /** The guest's position in the order of arrival; earlier guests have lower numbers. */
  readonly place: number;
  readonly hasWork: boolean;
}

export class HallWorkBudget<Guest extends BudgetedGuest> {
  readonly #clock: Clock;
  readonly #serve: (guest: Guest) => number;
  readonly #total: TokenBucket;
  readonly #shares = new WeakMap<Guest, TokenBucket>();
  /** The guests with pending work, the longest waiting first. */
  readonly #waiting = new Set<Guest>();
  #timer: TimerHandle | null = null;
  #ranAt = -Infinity;

  /** @param serve does one turn of a guest's work, and returns its cost in units */
  constructor(clock: Clock, serve: (guest: Guest) => number) {
    this.#clock = clock;
    this.#serve = serve;
    this.#total = createTokenBucket(hallWorkRate, clock.now());
  }

  /** Queues `guest`. Later tasks serve it until it has no work left. */
  request(guest: Guest): void {
    this.#waiting.add(guest);
    this.#schedule();
  }

  close(): void {
    this.#waiting.clear();
    if (this.#timer !== null) this.#clock.clear(this.#timer);
  }

  #schedule(): void {
    if (this.#timer !== null) return;
    const waitMs = Math.max(0, this.#ranAt + taskEveryMs - this.#clock.now());
    this.#timer = this.#clock.setTimeout(() => this.#run(), waitMs);
  }

  #run(): void {
    const now = this.#clock.now();
    this.#timer = null;
    this.#ranAt = now;
    spendWithDebt(this.#total, hallWorkRate, now, 0);
    const allowed = Math.min(taskUnitsMax, this.#total.tokens);
    let spent = 0;
    const withinShare = [...this.#waiting].filter((guest) => this.#charge(guest, now, 0));
    for (const guest of withinShare.sort((a, b) => a.place - b.place)) {
      if (spent >= allowed / 2) break;
      const cost = this.#turn(guest);
      this.#charge(guest, now, cost);
      spent += cost;
    }
    for (const guest of [...this.#waiting]) {
      if (spent >= allowed) break;
      spent += this.#turn(guest);
    }
    spendWithDebt(this.#total, hallWorkRate, now, spent);
    if (this.#waiting.size > 0) this.#schedule();
  }

  #turn(guest: Guest): number {
    const cost = this.#serve(guest);
    this.#waiting.delete(guest);
    if (guest.hasWork) this.#waiting.add(guest);
    return cost;
  }

  /** Takes `cost` from the guest's quota. Returns whether the guest is still within it. */
  #charge(guest: Guest, now: number, cost: number): boolean {
    const share = this.#shares.get(guest) ?? createTokenBucket(shareRate, now);
    this.#shares.set(guest, share);
    return spendWithDebt(share, shareRate, now, cost) === 0;
  }
}
