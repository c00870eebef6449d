/** The program of the worker that checks histories for linearizability. */
import {
  checkLinearizability,
  operationsByKey,
  type HistoryVerdict,
} from '#protocols/shared/checking/linearizability/index.ts';
import type { FromHistoryWorker, ToHistoryWorker } from './history-worker-client.ts';

/** The step limit of the linearizability search for one key. It takes about a second. */
const stepsMax = 10_000_000;

export function checkHistory(
  data: ToHistoryWorker,
  post: (message: FromHistoryWorker) => void,
): void {
  const byKey = operationsByKey(data.operations);
  let open: HistoryVerdict | null = null;
  let checked = 0;
  // Keys are independent (locality), so each is checked alone.
  for (const operations of byKey.values()) {
    const verdict = checkLinearizability(operations, { stepsMax, initialStore: data.initial });
    if (verdict.verdict === 'violation')
      return post({ type: 'verdict', verdict, keys: byKey.size });
    if (verdict.verdict === 'unknown') open ??= verdict;
    post({ type: 'progress', checked: ++checked, keys: byKey.size });
  }
  post({ type: 'verdict', verdict: open ?? { verdict: 'ok' }, keys: byKey.size });
}
