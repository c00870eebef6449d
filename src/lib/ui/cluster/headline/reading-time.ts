/**
 * Keeps a headline long enough to be read. There is no queue: when its time is over, the newest headline follows, and
 * those in between are never shown.
 */
import { isSame } from '#protocols/shared/kit/same.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import type { Headline } from './headline.ts';
import { type HeadlineTopic, wordsOf } from './line.ts';

/** The assumed reading speed: about 250 words a minute. All times here are in ms. */
const msPerCharacter = 40;
export const readingMs = { min: 2_500, max: 5_000 } as const;
/** The time to read a title. Even an urgent headline waits this long, so a flapping fault causes no flicker. */
export const glanceMs = 1_200;

/** Topics that the user may have caused with a button. The user expects quick feedback when they start and end. */
const pressed: readonly HeadlineTopic[] = ['own fault', 'own lie', 'frozen', 'partition'];
const urgent: readonly HeadlineTopic[] = [
  ...pressed,
  'harm',
  'conviction',
  'no quorum',
  'standstill',
];
/** Topics that carry no important news, so their headlines may be replaced early. */
const fleeting: readonly HeadlineTopic[] = ['starting', 'calm'];

const buttonsOf = ({ offer, needsNewCluster, blamed = [] }: Headline) => [
  offer,
  needsNewCluster,
  blamed,
];

/** The total time for which the headline `shown` stays on screen before `next` may replace it, in ms. */
export function holdMsOf(shown: Headline, next: Headline): number {
  // The ring shows a new crown at once, and "The others need a new leader" must not stand above it.
  if (shown.isLeaderless && !next.isLeaderless) return 0;
  if (shown.faultsKey !== next.faultsKey) return glanceMs;
  const isOtherTopic = shown.topic !== next.topic;
  const isOtherCase = isOtherTopic || !isSame(shown.claims.canCommit, next.claims.canCommit);
  if (isOtherCase && (urgent.includes(next.topic) || pressed.includes(shown.topic)))
    return glanceMs;
  if (isOtherTopic && fleeting.includes(shown.topic)) return glanceMs;
  // The ring already shows that the leader has changed, so the headline must follow soon.
  if (shown.claims.leader !== next.claims.leader) return readingMs.min;
  return Math.min(readingMs.max, Math.max(readingMs.min, msPerCharacter * wordsOf(shown).length));
}

/** Delays a new headline until the shown one has been read. A timer runs only while a headline is waiting. */
export class HeadlineHolder {
  readonly #clock: Clock;
  readonly #show: (headline: Headline) => void;
  #shown: { readonly headline: Headline; readonly scene: string; readonly since: number } | null =
    null;
  #timer: TimerHandle | null = null;

  constructor(clock: Clock, show: (headline: Headline) => void) {
    this.#clock = clock;
    this.#show = show;
  }

  /**
   * Shows `newest` now, or when the shown headline has been read.
   * @param scene a key for what the screen shows. If it has changed or is `null`, `newest` is shown at once
   */
  update(newest: Headline, scene: string | null): void {
    this.close();
    const shown = this.#shown;
    const now = this.#clock.now();
    if (shown?.scene === scene) {
      const isSameWords = wordsOf(shown.headline) === wordsOf(newest);
      if (isSameWords && isSame(buttonsOf(shown.headline), buttonsOf(newest))) return;
      const leftMs = shown.since + holdMsOf(shown.headline, newest) - now;
      if (leftMs > 0) {
        this.#timer = this.#clock.setTimeout(() => this.#replace(newest, scene), leftMs);
        return;
      }
    }
    this.#replace(newest, scene);
  }

  /** Cancels the pending headline. */
  close(): void {
    if (this.#timer !== null) this.#clock.clear(this.#timer);
    this.#timer = null;
  }

  #replace(headline: Headline, scene: string | null): void {
    this.#timer = null;
    this.#shown = scene === null ? null : { headline, scene, since: this.#clock.now() };
    this.#show(headline);
  }
}
