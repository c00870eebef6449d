/** A TURN server (coturn) with the configuration of signaling/hosting, on an address of this machine. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findProgram, missingPackages } from './programs.mjs';
import { readHostingConfig, startExternalServer } from './external-server.ts';
import { freePort, type ServerEnv } from './server-process.ts';

/** The missing packages; empty if coturn is installed. */
export const missingTurnPackages = missingPackages(['turn']);

export const turnSecret = 'for-tests-only-and-long-enough-to-pass';

export interface TurnServer {
  readonly port: number;
  /** For a Synod server that uses it. */
  readonly settings: ServerEnv;
  stop(): Promise<void>;
}

/** @param allowedPeers private addresses that it may relay to all the same */
export async function startTurnServer(
  address: string,
  allowedPeers: string[] = [],
): Promise<TurnServer> {
  const port = await freePort();
  const argumentsIn = (folder: string): string[] => {
    const lines = [
      readHostingConfig('turnserver.conf', { 'listening-port=3478': `listening-port=${port}` }),
      `static-auth-secret=${turnSecret}`,
      `listening-ip=${address}`,
      `relay-ip=${address}`,
      ...allowedPeers.map((peer) => `allowed-peer-ip=${peer}`),
      `pidfile=${join(folder, 'pid')}`,
      `userdb=${join(folder, 'users')}`,
    ];
    writeFileSync(join(folder, 'turnserver.conf'), `${lines.join('\n')}\n`);
    return ['-c', join(folder, 'turnserver.conf'), '--log-file', 'stdout'];
  };
  const stop = await startExternalServer({
    path: findProgram('turn') ?? '',
    argumentsIn,
    address,
    port,
  });
  const environment = readHostingConfig('synod.env', {
    'synod.example:3478': `${address}:${port}`,
  });
  const iceServers = /^ICE_SERVERS='(.*)'$/m.exec(environment)?.[1] ?? '';
  return { port, settings: { ICE_SERVERS: iceServers, TURN_SECRET: turnSecret }, stop };
}
