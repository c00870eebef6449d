/** The page's interface to the worker that checks histories. */
import type {
  HistoryOperation,
  HistoryVerdict,
} from '#protocols/shared/checking/linearizability/index.ts';
import type { MemberPlatform } from '../member-platform.ts';

/** @param operations the store is empty before the first of them */
export function checkHistoryInWorker(
  platform: Pick<MemberPlatform, 'startWorker'>,
  operations: readonly HistoryOperation[],
  signal?: AbortSignal,
): Promise<HistoryVerdict> {
  signal?.throwIfAborted();
  const worker = platform.startWorker('history');
  return new Promise<HistoryVerdict>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<HistoryVerdict>) => resolve(data);
    worker.onerror = (event) => reject(new Error(event.message));
    signal?.addEventListener('abort', () => reject(new Error('The check was cancelled.')));
    worker.postMessage(operations);
  }).finally(() => worker.terminate());
}
