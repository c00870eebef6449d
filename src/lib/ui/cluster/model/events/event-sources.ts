/** The members whose reports become lines: their names, how far they are trusted, and their rate limits. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isCorroborated, type ClaimSource } from '#runtime/room/corroboration.ts';

/**
 * Lines of one member at once, and then per second. Honest members stay below that, and a flood of notes or reports
 * cannot scroll the lines of the others away.
 */
const linesAtOnceMax = 40;
const linesPerSecond = 2;

export class EventSources {
  readonly name: (id: MemberId) => string;
  readonly claimSource: (id: MemberId) => ClaimSource;
  readonly #now: () => number;
  /** By member: when it may send a whole burst again, in ms. */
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
