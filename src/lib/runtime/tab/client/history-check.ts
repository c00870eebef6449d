/** The program of the worker that checks histories for linearizability. */
import {
  checkLinearizability,
  operationsByKey,
  type HistoryOperation,
  type HistoryVerdict,
} from '#protocols/shared/checking/linearizability/index.ts';

/** The step limit of the linearizability search for one key. It takes about a second. */
const stepsMax = 10_000_000;

export function checkHistory(history: readonly HistoryOperation[]): HistoryVerdict {
  let open: HistoryVerdict | null = null;
  // Keys are independent (locality), so each is checked alone.
  for (const operations of operationsByKey(history).values()) {
    const verdict = checkLinearizability(operations, { stepsMax });
    if (verdict.verdict === 'violation') return verdict;
    if (verdict.verdict === 'unknown') open ??= verdict;
  }
  return open ?? { verdict: 'ok' };
}
