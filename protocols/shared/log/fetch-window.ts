/** K24: how much history a replica asks for at a time, from a source that it trusts (`kit/answer-sizes.ts`). */
import { firstAnswerSize } from '#protocols/shared/kit/answer-sizes.ts';

export interface FetchWindow {
  /** The size that a new question asks for. */
  size: number;
  /** Timeouts since the last useful answer. */
  timeouts: number;
  /** The fewest timeouts that an answer has taken; `null` before the first. They show the link's delay, not its bandwidth. */
  timeoutsMin: number | null;
}

/** A repeated question asks for this little, since the answer to the first one may still be arriving. */
const repeatSize = 2_000;
/** A message rarely holds more. */
const sizeMax = 16 * firstAnswerSize;

export function initialWindow(): FetchWindow {
  return { size: firstAnswerSize, timeouts: 0, timeoutsMin: null };
}

export function sizeToAsk({ size, timeouts }: FetchWindow): number {
  return timeouts > 0 ? repeatSize : size;
}

/**
 * A useful answer of the size `answered` has come. The window doubles, unless the answer took longer than an earlier one.
 * Then it halves if the answer is large. A small one answers the repeated question, so the first was only lost.
 */
export function resizeWindow(fetchWindow: FetchWindow, answered: number): void {
  const { size, timeouts } = fetchWindow;
  const timeoutsMin = Math.min(timeouts, fetchWindow.timeoutsMin ?? timeouts);
  if (timeouts === timeoutsMin) fetchWindow.size = Math.min(2 * size, sizeMax);
  else if (answered > firstAnswerSize) fetchWindow.size = Math.max(size / 2, firstAnswerSize);
  fetchWindow.timeouts = 0;
  fetchWindow.timeoutsMin = timeoutsMin;
}
