/** Finds a port, and listens on it. */
import type { Server } from 'node:http';
import { createServer } from 'node:net';

const defaultPort = 3000;
/** How many ports are tried, before the system chooses one. */
const portsTried = 50;
/** The length of the kernel's accept queue. With Node's default of 511, part of a large audience waits for seconds. */
const backlog = 4_096;

export interface ListenOptions {
  /** The port a person asked for; `undefined` lets us choose, from {@link defaultPort} upwards. 0: any free one. */
  readonly port: number | undefined;
  /** `undefined` listens on all interfaces, so that phones on the same network reach it. */
  readonly host: string | undefined;
  /** Reports each busy port that is skipped. */
  readonly print?: (line: string) => void;
}

/** Listens and gives back the port. Throws `EADDRINUSE` when the port asked for is busy. */
export async function listenOnPort(
  server: Server,
  { port, host, print }: ListenOptions,
): Promise<number> {
  if (port !== undefined) return bind(server, port, host);
  for (let next = defaultPort; next < defaultPort + portsTried; next += 1) {
    try {
      return await bind(server, next, host);
    } catch (error) {
      // Windows reserves whole ranges of ports for Hyper-V, WSL and Docker.
      if (errorCodeOf(error) === 'EACCES') break;
      if (!isPortBusy(error)) throw error;
      print?.(`Port ${next} is busy, trying ${next + 1}.`);
    }
  }
  return bind(server, 0, host);
}

export const errorCodeOf = (error: unknown): string =>
  error instanceof Error && 'code' in error ? String(error.code) : 'unknown';

export const isPortBusy = (error: unknown): boolean => errorCodeOf(error) === 'EADDRINUSE';

/**
 * macOS and Windows let us listen on all addresses although another program has the port at `localhost`. The address
 * that we print would then open that program.
 */
async function ensureFreeAtLocalhost(port: number): Promise<void> {
  for (const host of ['127.0.0.1', '::1']) {
    await new Promise((resolve, reject) => {
      const probe = createServer((socket) => socket.destroy());
      probe.listen({ port, host }, () => probe.close(resolve));
      // Only a busy port is a failure. Other errors, such as missing IPv6 support, are ignored.
      probe.once('error', (error) => (isPortBusy(error) ? reject(error) : resolve(undefined)));
    });
  }
}

async function bind(server: Server, port: number, host: string | undefined): Promise<number> {
  if (host === undefined && port !== 0) await ensureFreeAtLocalhost(port);
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen({ port, backlog, ...(host === undefined ? {} : { host }) }, () => {
      server.off('error', reject);
      const address = server.address();
      resolve(typeof address === 'object' && address ? address.port : port);
    });
  });
}
