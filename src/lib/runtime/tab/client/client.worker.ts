/// <reference lib="webworker" />
/** A worker for the tab's client, so that it retries on time even if the tab is hidden or its replica has crashed. */
import { ClientProcess } from './client-process.ts';
import type { FromClientWorker, ToClientWorker } from '../worker-messages.ts';
import { signingWorkerPlatform } from '#runtime/platform/browser-signing-worker.ts';

const scope = self as unknown as DedicatedWorkerGlobalScope;

const client = new ClientProcess(signingWorkerPlatform, (message: FromClientWorker) =>
  scope.postMessage(message),
);
scope.onmessage = ({ data }: MessageEvent<ToClientWorker>) => client.onMessage(data);
