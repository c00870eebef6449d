/// <reference lib="webworker" />
/** A dedicated worker for one replica. To crash the replica, the page terminates this worker. */
import { ReplicaProcess } from './replica-process.ts';
import { transferable, type FromReplica, type ToReplica } from '../worker-messages.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';

const scope = self as unknown as DedicatedWorkerGlobalScope;

const replica = new ReplicaProcess(browserThread, (message: FromReplica) => {
  scope.postMessage(message, transferable(message));
});
scope.onmessage = ({ data }: MessageEvent<ToReplica>) => replica.onMessage(data);
