/// <reference lib="webworker" />
/** A dedicated worker for one replica. To crash the replica, the page terminates this worker. */
import { ReplicaProcess } from './replica-process.ts';
import type { FromReplicaWorker, ToReplicaWorker } from '../worker-messages.ts';
import { signingWorkerPlatform } from '#runtime/platform/browser-signing-worker.ts';

const scope = self as unknown as DedicatedWorkerGlobalScope;

const replica = new ReplicaProcess(signingWorkerPlatform, (message: FromReplicaWorker) =>
  scope.postMessage(message),
);
scope.onmessage = ({ data }: MessageEvent<ToReplicaWorker>) => replica.onMessage(data);
