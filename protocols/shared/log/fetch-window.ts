/** How much history a replica asks for at a time, from a source that it trusts (`kit/answer-sizes.ts`; K24). */
import { firstAnswerSize } from '#protocols/shared/kit/answer-sizes.ts';

export interface FetchWindow {
  /** The size that a new request asks for. */
  size: number;
  /** Timeouts since the last useful answer. */
  timeouts: number;
  /** The fewest timeouts that passed before a reply; `null` until the first reply. It measures latency, not bandwidth. */
  timeoutsMin: number | null;
}

/** The size that a retry asks for. It is small, since the reply to the first request may still be arriving. */
const retrySize = 2_000;
/** The largest window. One message rarely holds more. */
const windowSizeMax = 16 * firstAnswerSize;

export function initialWindow(): FetchWindow {
  return { size: firstAnswerSize, timeouts: 0, timeoutsMin: null };
}

export function sizeToAsk({ size, timeouts }: FetchWindow): number {
  return timeouts > 0 ? retrySize : size;
}

/**
 * Adapts the window after a useful reply. It doubles, unless the reply took longer than an earlier one. A late, large
 * reply halves it. A late, small reply answers a retry: the first reply was only lost, so the window stays.
 */
export function resizeWindow(fetchWindow: FetchWindow, answerSize: number): void {
  const { size, timeouts } = fetchWindow;
  const timeoutsMin = Math.min(timeouts, fetchWindow.timeoutsMin ?? timeouts);
  if (timeouts === timeoutsMin) fetchWindow.size = Math.min(2 * size, windowSizeMax);
  else if (answerSize > firstAnswerSize) fetchWindow.size = Math.max(size / 2, firstAnswerSize);
  fetchWindow.timeouts = 0;
  fetchWindow.timeoutsMin = timeoutsMin;
}
