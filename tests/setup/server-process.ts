/** A Synod server or a PeerServer in its own process, which a test can kill without warning. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const require = createRequire(import.meta.url);
const root = fileURLToPath(new URL('../..', import.meta.url));
const readyMs = 20_000;
const pollMs = 50;

/** An unused port. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0);
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  if (typeof address !== 'object' || !address) throw new Error('a TCP server has a port');
  return address.port;
}

/** Environment variables for one server. */
export type ServerEnv = Readonly<Record<string, string>>;

interface SpawnedProcess {
  readonly child: ChildProcess;
  /** stdout and stderr together. */
  readonly output: string[];
}

/** Runs signaling/main.ts with `args`. */
export function spawnServer(args: readonly string[], settings: ServerEnv = {}): SpawnedProcess {
  return spawnNode(['signaling/main.ts', ...args], settings);
}

function spawnNode(command: readonly string[], settings: ServerEnv = {}): SpawnedProcess {
  const env = { ...process.env, PORT: '', ...settings };
  const child = spawn(process.execPath, command, { cwd: root, env, stdio: 'pipe' });
  const output: string[] = [];
  child.stdout.on('data', (chunk) => output.push(String(chunk)));
  child.stderr.on('data', (chunk) => output.push(String(chunk)));
  return { child, output };
}

export class ServerProcess {
  #child: ChildProcess | null = null;
  readonly port: number;
  readonly #spawnAt: (port: string) => SpawnedProcess;
  readonly #healthPath: string;

  private constructor(port: number, spawnAt: (port: string) => SpawnedProcess, healthPath: string) {
    this.port = port;
    this.#spawnAt = spawnAt;
    this.#healthPath = healthPath;
  }

  static async start(
    settings: ServerEnv = {},
    args: readonly string[] = [],
    port?: number,
  ): Promise<ServerProcess> {
    const spawnAt = (at: string) => spawnServer(['--port', at, ...args], settings);
    const server = new ServerProcess(port ?? (await freePort()), spawnAt, '/health');
    await server.restart();
    return server;
  }

  /** Runs the `peerjs` command of the package `peer`. */
  static async startPeerServer(): Promise<ServerProcess> {
    const command = join(require.resolve('peer'), '../bin/peerjs.js');
    // Its default host needs IPv6.
    const spawnAt = (port: string) => spawnNode([command, '--host', '127.0.0.1', '--port', port]);
    const server = new ServerProcess(await freePort(), spawnAt, '/');
    await server.restart();
    return server;
  }

  /** Without a final slash. */
  get url(): string {
    return `http://localhost:${this.port}`;
  }

  /** Of the current process. */
  get pid(): number {
    return this.#child?.pid ?? 0;
  }

  /** kill -9, without any goodbye. */
  async kill(): Promise<void> {
    await this.#end('SIGKILL');
  }

  /** Ends the server normally. */
  async stop(): Promise<void> {
    await this.#end('SIGTERM');
  }

  /** Starts it again on the same port, after {@link kill} or {@link stop}, or instead of the running one. */
  async restart(): Promise<void> {
    await this.kill();
    const { child, output } = this.#spawnAt(String(this.port));
    this.#child = child;
    const deadline = Date.now() + readyMs;
    while (!(await this.#isHealthy())) {
      if (child.exitCode !== null || Date.now() > deadline) {
        await this.kill();
        throw new Error(`the server did not start:\n${output.join('')}`);
      }
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  }

  async #isHealthy(): Promise<boolean> {
    try {
      return (await fetch(`http://127.0.0.1:${this.port}${this.#healthPath}`)).ok;
    } catch {
      return false;
    }
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    this.#child = null;
    if (!child || child.exitCode !== null || child.signalCode !== null) return;
    const exited = once(child, 'exit');
    child.kill(signal);
    await exited;
  }
}
