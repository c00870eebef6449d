/** Tracks the members that report to the event log: their names, how far they are trusted, and their rate limits. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { RateLimiter } from '#runtime/platform/rate-limiter.ts';
import { isCorroborated, type ClaimSource } from '#runtime/membership/corroboration.ts';

/**
 * The rate limit for one member's lines: the burst size, then the rate per second. Honest members stay below it, and a
 * flood from one member cannot scroll the others' lines away.
 */
const linesAtOnceMax = 40;
const linesPerSecond = 2;

export class EventSources {
  readonly name: (id: MemberId) => string;
  readonly claimSource: (id: MemberId) => ClaimSource;
  readonly #now: () => number;
  readonly #limiters = new MemberMap<RateLimiter>();

  constructor(
    name: EventSources['name'],
    claimSource: EventSources['claimSource'],
    now: () => number,
  ) {
    this.name = name;
    this.claimSource = claimSource;
    this.#now = now;
  }

  /** Whether `id` may add a line now. If so, the line is counted. */
  mayLog(id: MemberId): boolean {
    if (isCorroborated([this.claimSource(id)])) return true;
    const lineMs = 1_000 / linesPerSecond;
    // Before the last line of a burst, the others are already spent.
    const create = (): RateLimiter => new RateLimiter((linesAtOnceMax - 1) * lineMs + 1);
    return this.#limiters.getOrCreate(id, create).trySpend(lineMs, this.#now());
  }
}
