/** Rate-limits each sender's negotiation messages, which arrive through a server before any link exists. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import { meshLimits } from '../limits.ts';

const rates = {
  offer: { burst: meshLimits.offersBurst, everyMs: meshLimits.offerEveryMs },
  signal: { burst: meshLimits.signalsBurst, everyMs: meshLimits.signalEveryMs },
};

export class OfferRateLimiter {
  readonly #limiters = {
    offer: new MemberMap<RateLimiter>(),
    signal: new MemberMap<RateLimiter>(),
  };
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether to accept another offer or dial request of `from`. */
  allowOffer(from: MemberId): boolean {
    return this.#allow('offer', from);
  }

  /** Applies the rate limit on all signals of `from`. Returns whether to read the next one. */
  takeSignal(from: MemberId): boolean {
    return this.#allow('signal', from);
  }

  #allow(what: keyof typeof rates, from: MemberId): boolean {
    const { burst, everyMs } = rates[what];
    // Allows exactly `burst` uses at once: before the last one, `burst - 1` intervals are already spent.
    const create = (): RateLimiter => new RateLimiter((burst - 1) * everyMs + 1);
    return this.#limiters[what].getOrCreate(from, create).trySpend(everyMs, this.#clock.now());
  }
}
