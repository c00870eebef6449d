/// <reference lib="webworker" />
/** A worker that checks histories for linearizability. This may take seconds and would freeze the page. */
import type { HistoryOperation } from '#protocols/shared/checking/linearizability/index.ts';
import { checkHistory } from './history-check.ts';

const scope = self as unknown as DedicatedWorkerGlobalScope;

scope.onmessage = ({ data }: MessageEvent<readonly HistoryOperation[]>) =>
  scope.postMessage(checkHistory(data));
