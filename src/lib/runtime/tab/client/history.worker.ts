/// <reference lib="webworker" />
/** A worker that checks histories for linearizability. This may take seconds and would freeze the page. */
import { checkHistory } from './history-check.ts';
import type { ToHistoryWorker } from './history-worker-client.ts';

const scope = self as unknown as DedicatedWorkerGlobalScope;

scope.onmessage = ({ data }: MessageEvent<ToHistoryWorker>) =>
  checkHistory(data, (message) => scope.postMessage(message));
