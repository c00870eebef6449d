/// <reference lib="webworker" />
/** A worker for the tab's client, so that it retries on time even if the tab is hidden or its replica has crashed. */
import { ClientProcess } from './client-process.ts';
import type { FromClient, ToClient } from '../worker-messages.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';

const scope = self as unknown as DedicatedWorkerGlobalScope;

const client = new ClientProcess(browserThread, (message: FromClient) =>
  scope.postMessage(message),
);
scope.onmessage = ({ data }: MessageEvent<ToClient>) => client.onMessage(data);
