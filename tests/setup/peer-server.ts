/** A PeerServer in its own process, for tests in a browser, which cannot start one. */
import type { TestProject } from 'vitest/node';
import { ServerProcess } from './server-process.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** Its address for PeerJS. */
    readonly peerServer: string;
  }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const server = await ServerProcess.startPeerServer();
  project.provide('peerServer', `${server.url}/`);
  return () => server.kill();
}
