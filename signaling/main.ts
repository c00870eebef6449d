/** `synod start` and `npm start`: the page and the signaling server in one process. Its options are in hosting/options.ts. */
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { isIPv4 } from 'node:net';
import { fileURLToPath } from 'node:url';
import { bannerOf } from './hosting/banner.ts';
import type { RoomBus } from './cluster/bus.ts';
import { createServerLog, openJsonLog, textLog, type ServerLog } from './hosting/log.ts';
import { addressChangedText, stunHostParameter } from './rules/lan-address.ts';
import type { IceServers } from './rules/messages.ts';
import { limitConnections, serveWithRateLimit, httpServerOptions } from './limits/connections.ts';
import { stunServersAt, turnServersFor } from './hosting/ice.ts';
import { errorCodeOf, isPortBusy, listenOnPort, type ListenOptions } from './hosting/listen.ts';
import {
  lanAddressesOf,
  localNameOf,
  serverUrlOf,
  watchAddresses,
  type AddressWatcher,
} from './hosting/lan-addresses.ts';
import {
  openLoopbackPort,
  respondWithoutAddresses,
  type AddressesHandler,
} from './hosting/loopback-port.ts';
import { createMonitoringHandler } from './hosting/monitoring.ts';
import { publicAddressOf } from './hosting/public-url.ts';
import { respondWithJson } from './hosting/respond.ts';
import { createSiteHandler } from './hosting/site.ts';
import { openStunServer, type StunServer } from './hosting/stun.ts';
import { createTlsServer } from './hosting/tls.ts';
import { parseServerOptions, serverUsage, type ServerOptions } from './hosting/options.ts';
import {
  createSignalingServer,
  type SignalingServer,
  type SignalingServerOptions,
} from './server.ts';

function fail(line: string): never {
  console.error(line);
  process.exit(1);
}

/** Prints the banner now, and again whenever its address has changed. */
function printBanners(addresses: AddressWatcher, banner: () => string): void {
  console.log(banner());
  addresses.onChange = () => {
    console.log(banner());
    if (addresses.current.length > 0) console.log(`\n  ${addressChangedText}`);
  };
}

async function openBus(url: string, log: ServerLog): Promise<RoomBus | null> {
  if (url === '') return null;
  const { RedisBus } = await import('./cluster/redis-bus.ts');
  return new RedisBus({ url, log });
}

async function startStunServer(
  { stunPort, host }: ServerOptions,
  log: ServerLog,
): Promise<StunServer | null> {
  if (stunPort === null) return null;
  const stun = await openStunServer(stunPort, host).catch(() => null);
  if (!stun) log.warn('UDP over IPv4 is not available: this server offers no STUN.');
  return stun;
}

type IceOptions = Pick<SignalingServerOptions, 'iceServersFor' | 'turnFor'>;

function iceOptionsOf(
  { ice, publicUrl }: ServerOptions,
  stun: StunServer | null,
  log: ServerLog,
): IceOptions {
  const iceServersFor = (request: IncomingMessage): IceServers => {
    const { host, origin } = request.headers;
    // A tunnel carries no UDP, so its host does not lead to our STUN server.
    if (!stun || (publicUrl && origin === publicUrl.origin)) return ice.stun;
    const named = new URLSearchParams(request.url?.split('?')[1]).get(stunHostParameter) ?? '';
    return [...stunServersAt(stun.port, host, isIPv4(named) ? named : undefined), ...ice.stun];
  };
  if (ice.turn.length === 0) return { iceServersFor };
  if (ice.secret === '') {
    log.warn('Anybody who opens a room can keep the TURN password. Use TURN_SECRET instead.');
  }
  return { iceServersFor, turnFor: (member) => turnServersFor(ice, member, Date.now()) };
}

/** @returns the port, or 0 without `--metrics-port` */
async function startMonitoring(
  { metrics }: ServerOptions,
  signaling: SignalingServer,
): Promise<number> {
  if (!metrics) return 0;
  const handler = createMonitoringHandler(signaling, metrics.host);
  return listenOrFail(createServer(httpServerOptions, handler), metrics);
}

async function addressesHandlerOf(
  server: Server,
  { publicUrl, tls }: ServerOptions,
  log: ServerLog,
): Promise<AddressesHandler> {
  if (publicUrl) return (_, response) => respondWithJson(response, [publicAddressOf(publicUrl)]);
  // The page's server has the same files, and reports all about them.
  const silentLog = createServerLog(() => undefined);
  const tlsServer = tls ? createTlsServer(tls, httpServerOptions, silentLog) : undefined;
  if (typeof tlsServer === 'string') fail(tlsServer);
  return openLoopbackPort(server, tlsServer).catch(() => {
    log.warn('Cannot listen on 127.0.0.1. To invite others, open the page at its network address.');
    return respondWithoutAddresses;
  });
}

async function main(): Promise<void> {
  const args = process.argv.slice(2);
  if (args.includes('--help') || args.includes('-h')) return console.log(serverUsage);
  const options = parseServerOptions(args, process.env);
  if (typeof options === 'string') fail(options);
  // Node pools small buffers in blocks of 8 KiB. One queued frame header would keep its whole block in memory.
  Buffer.poolSize = 0;
  const { host, publicUrl, tls, origins, isProxy, firstLetters } = options;
  const log = options.json ? await openJsonLog() : textLog;
  const server = tls
    ? createTlsServer(tls, httpServerOptions, log)
    : createServer(httpServerOptions);
  if (typeof server === 'string') fail(server);
  limitConnections(server, isProxy);
  const stun = await startStunServer(options, log);
  const addresses = await watchAddresses(host);
  const bus = await openBus(options.bus, log);
  const signaling = createSignalingServer({
    server,
    bus,
    log,
    origins,
    isProxy,
    firstLetters,
    ...iceOptionsOf(options, stun, log),
  });
  const folder = fileURLToPath(new URL('../build', import.meta.url));
  let stopping = false;
  const stop = async () => {
    // Ctrl+C arrives twice, from the terminal and from npm. Ignore repeats: stopping takes two seconds at most.
    if (stopping) return;
    stopping = true;
    log.info('stopping', { connections: signaling.stats().connections });
    server.close();
    stun?.close();
    await signaling.close();
    server.closeAllConnections();
    log.info('stopped');
    process.exit(0);
  };
  // Register these before listening, because a signal may arrive immediately afterwards.
  process.on('SIGINT', () => void stop());
  process.on('SIGTERM', () => void stop());
  const metricsPort = await startMonitoring(options, signaling);
  const port = await listenOrFail(server, { port: options.port, host, print: log.warn });
  const answerAddresses = await addressesHandlerOf(server, options, log);
  serveWithRateLimit(server, isProxy, createSiteHandler({ folder, answerAddresses }));
  // A bug that one request triggers must not take down all rooms. This also catches unhandled rejections.
  process.on('uncaughtException', (error) =>
    log.error('The server goes on after an error:', error),
  );
  const scheme = tls ? 'https' : 'http';
  const local = serverUrlOf(scheme, localNameOf(host), port);
  const lanAddresses = () => lanAddressesOf(addresses.current, scheme, port);
  if (!options.json) {
    if (publicUrl) console.log(bannerOf(local, [publicAddressOf(publicUrl)]));
    else printBanners(addresses, () => bannerOf(local, lanAddresses()));
  }
  const stunPort = stun?.port ?? 0;
  log.info('listening', { port, stunPort, metricsPort, bus: bus?.status.kind ?? 'none' });
}

async function listenOrFail(server: Server, options: ListenOptions): Promise<number> {
  const { port: asked = '', host = 'this machine' } = options;
  try {
    return await listenOnPort(server, options);
  } catch (error) {
    if (isPortBusy(error)) fail(`Port ${asked} is busy. Choose another one, or none at all.`);
    fail(`Cannot listen on ${host}, port ${asked}: ${errorCodeOf(error)}.`);
  }
}

await main();
