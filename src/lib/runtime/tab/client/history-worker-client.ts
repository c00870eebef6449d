/** The page's interface to the worker that checks histories. */
import type {
  HistoryOperation,
  HistoryVerdict,
} from '#protocols/shared/checking/linearizability/index.ts';
import type { MemberPlatform } from '../member-platform.ts';

export interface ToHistoryWorker {
  readonly operations: readonly HistoryOperation[];
  /** Contents of the store before the first operation. */
  readonly initial: ReadonlyMap<string, string>;
}

export type FromHistoryWorker =
  | { readonly type: 'progress'; readonly checked: number; readonly keys: number }
  | { readonly type: 'verdict'; readonly verdict: HistoryVerdict; readonly keys: number };

/** Resolves to the verdict and the number of keys. `onProgress` gets the number of finished keys. */
export function checkHistoryInWorker(
  platform: Pick<MemberPlatform, 'startWorker'>,
  request: ToHistoryWorker,
  onProgress: (checked: number, keys: number) => void,
): Promise<{ readonly verdict: HistoryVerdict; readonly keys: number }> {
  const worker = platform.startWorker('history');
  return new Promise((resolve, reject) => {
    const settle = (end: () => void): void => {
      worker.terminate();
      end();
    };
    worker.onmessage = ({ data }: MessageEvent<FromHistoryWorker>) => {
      if (data.type === 'progress') onProgress(data.checked, data.keys);
      else settle(() => resolve(data));
    };
    worker.onerror = (event) => settle(() => reject(new Error(event.message)));
    worker.postMessage(request);
  });
}
