/** Tracks the members that report to the event log: their names, how far they are trusted, and their rate limits. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isCorroborated, type ClaimSource } from '#runtime/room/corroboration.ts';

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
  /** For each member, the time in ms at which its token bucket is full again. */
  readonly #fullAt = new Map<MemberId, number>();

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
    const now = this.#now();
    const lineMs = 1_000 / linesPerSecond;
    const fullAt = Math.max(now, this.#fullAt.get(id) ?? now) + lineMs;
    if (fullAt - now > linesAtOnceMax * lineMs) return false;
    this.#fullAt.set(id, fullAt);
    return true;
  }
}
