/** `npm start`: the page and the signaling server in one process. Its options are in options.ts. */
import { createServer, type Server } from 'node:http';
import { fileURLToPath } from 'node:url';
import { renderUnicodeCompact } from 'uqr';
import { MemoryHub, type RoomBus } from './cluster/bus.ts';
import { openJsonLog, wordsLog, type ServerLog } from './server/log.ts';
import type { IceServers } from './rules/messages.ts';
import { boundConnections, serveConnections, serverOptions } from './network/connections.ts';
import { stunAt, turnFor } from './network/ice.ts';
import { codeOf, isBusy, listen, urlsOf, type ListenOptions } from './network/listen.ts';
import { mountPeerServer } from './network/peer-server.ts';
import { createSite } from './network/site.ts';
import { openStun, type Stun } from './network/stun.ts';
import { createTlsServer } from './network/tls.ts';
import { optionsOf, usage, type ServerOptions } from './options.ts';
import { createSignaling, type SignalingServerOptions } from './server/server.ts';

function fail(line: string): never {
  console.error(line);
  process.exit(1);
}

function introduce({ local, lan }: ReturnType<typeof urlsOf>): void {
  const say = (line: string): void => console.log(line);
  say('');
  say(`  Synod is open on this machine:  ${local}`);
  for (const url of lan) say(`  and on this network:            ${url}`);
  const [first] = lan;
  if (first === undefined) {
    say('  No network address found: phones cannot come in.');
  } else {
    say('');
    say(renderUnicodeCompact(first, { border: 2 }));
  }
  say('');
  say('  Ctrl+C stops it. Running rooms go on without it.');
}

async function openBus(url: string, log: ServerLog): Promise<RoomBus> {
  if (url === '') return new MemoryHub().bus();
  const { RedisBus } = await import('./cluster/redis-bus.ts');
  return new RedisBus({ url, log });
}

async function stunOf({ stunPort, host }: ServerOptions, log: ServerLog): Promise<Stun | null> {
  if (stunPort === null) return null;
  const stun = await openStun(stunPort, host).catch(() => null);
  if (!stun) log.warn('UDP over IPv4 is not available: this server offers no STUN.');
  return stun;
}

type IceOptions = Pick<SignalingServerOptions, 'iceServersFor' | 'turnFor'>;

function iceOptionsOf({ ice, host }: ServerOptions, stun: Stun | null, log: ServerLog): IceOptions {
  const iceServersFor = (name: string | undefined): IceServers => {
    const [lan] = urlsOf(0, host).lan.map((url) => new URL(url).hostname);
    return stun ? [...stunAt(stun.port, name, lan), ...ice.stun] : ice.stun;
  };
  if (ice.turn.length === 0) return { iceServersFor };
  if (ice.secret === '') {
    log.warn('Anybody who opens a room can keep the TURN password. Use TURN_SECRET instead.');
  }
  return { iceServersFor, turnFor: (member) => turnFor(ice, member, Date.now()) };
}

async function main(): Promise<void> {
  const args = process.argv.slice(2);
  if (args.includes('--help') || args.includes('-h')) return console.log(usage);
  const options = optionsOf(args, process.env);
  if (typeof options === 'string') fail(options);
  // Small buffers share blocks of 8 KiB. A frame's header would keep its whole block while a tab does not read it.
  Buffer.poolSize = 0;
  const { host, tls, origins, isProxy, firstLetters } = options;
  const log = options.json ? await openJsonLog() : wordsLog;
  const server = tls ? createTlsServer(tls, log) : createServer(serverOptions);
  if (typeof server === 'string') fail(server);
  boundConnections(server, isProxy);
  const stun = await stunOf(options, log);
  const bus = await openBus(options.bus, log);
  const signaling = createSignaling({
    server,
    bus,
    log,
    origins,
    isProxy,
    firstLetters,
    otherUpgrades: options.peerjs ? 'leave' : 'end',
    ...iceOptionsOf(options, stun, log),
  });
  const peers = options.peerjs ? await mountPeerServer({ server, origins, isProxy }) : null;
  const folder = fileURLToPath(new URL('../build', import.meta.url));
  const urlsAt = (port: number) => urlsOf(port, host, tls ? 'https' : 'http');
  serveConnections(
    server,
    isProxy,
    createSite({ folder, ...signaling, lanUrls: (port) => urlsAt(port).lan }),
  );
  let stopping = false;
  const stop = async () => {
    // npm forwards a Ctrl+C that the terminal has already sent us. Stopping takes two seconds at most.
    if (stopping) return;
    stopping = true;
    log.info('stopping', { connections: signaling.stats().connections });
    server.close();
    stun?.close();
    peers?.close();
    await signaling.close();
    server.closeAllConnections();
    log.info('stopped');
    process.exit(0);
  };
  // Before the server listens: a signal may come at once after that.
  process.on('SIGINT', () => void stop());
  process.on('SIGTERM', () => void stop());
  const port = await listenOrFail(server, { port: options.port, host, say: log.warn });
  // The last resort: a mistake that one request finds must not end all rooms. Rejections come here too.
  process.on('uncaughtException', (error) =>
    log.error('The server goes on after an error:', error),
  );
  if (!options.json) introduce(urlsAt(port));
  log.info('listening', { port, stunPort: stun?.port ?? 0, bus: bus.status.kind });
}

async function listenOrFail(server: Server, options: ListenOptions): Promise<number> {
  const { port: asked = '', host = 'this machine' } = options;
  try {
    return await listen(server, options);
  } catch (error) {
    if (isBusy(error)) fail(`Port ${asked} is busy. Choose another one, or none at all.`);
    fail(`Cannot listen on ${host}, port ${asked}: ${codeOf(error)}.`);
  }
}

await main();
