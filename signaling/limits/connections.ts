/** Limits on TCP connections and on HTTP requests. */
import type { IncomingMessage, RequestListener, Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import {
  rateLimitKeyOfAddress,
  createAddressBuckets,
  pruneAddressBuckets,
  signalingRates,
  takeAddressToken,
} from '../rules/token-bucket.ts';
import { clientAddressOf, type ProxyPredicate } from '../hosting/client-address.ts';

export const connectionLimits = {
  /** Allows 1,000 browsers behind one NAT six HTTP connections each, plus their WebSockets. */
  perAddressMax: 8_192,
  /** The per-address limit while over `crowded` connections are open, so three addresses cannot fill the server. */
  crowdedPerAddressMax: 2_560,
  crowded: 12_000,
  /** The connection limit for all addresses together. It is below nearly every system's file descriptor limit. */
  allMax: 25_000,
  /** A TLS handshake or a request that takes longer than this loses its connection. */
  requestMs: 10_000,
  /** How often Node checks `requestMs`. */
  checkEveryMs: 2_000,
  /** A connection that neither sends nor reads for this long is closed, unless it is a WebSocket. */
  idleMs: 30_000,
  /** The limit on pipelined requests per connection. Browsers send one at a time; one TCP read can hold thousands. */
  pipelinedMax: 4,
} as const;

/** The options to pass to `createServer` of `node:http` and `node:https`. */
export const httpServerOptions = {
  handshakeTimeout: connectionLimits.requestMs,
  headersTimeout: connectionLimits.requestMs,
  requestTimeout: connectionLimits.requestMs,
  connectionsCheckingInterval: connectionLimits.checkEveryMs,
  // Otherwise Node itself answers requests without `Host`, which bypasses our rate limit.
  requireHostHeader: false,
} as const;

/** Identifies a connection by address and port. With TLS, a request and the `connection` event have different sockets. */
const connectionKeyOf = ({ remoteAddress, remotePort }: Socket): string =>
  `${remoteAddress} ${remotePort}`;

interface Connection {
  readonly socket: Socket;
  /** Set once the connection has been upgraded to a WebSocket. */
  upgraded: Duplex | null;
}

/**
 * Limits the connections per address, except for trusted proxies. At the limit, it closes the oldest connection that is
 * not a WebSocket. Refusing the new one would let one attacker lock out everybody behind the same NAT.
 */
export function limitConnections(
  server: Server,
  isProxy: ProxyPredicate,
  perAddressMax: number = connectionLimits.perAddressMax,
): void {
  server.maxConnections = connectionLimits.allMax;
  server.timeout = connectionLimits.idleMs;
  const open = new Map<string, Map<string, Connection>>();
  let all = 0;
  server.on('connection', (socket: Socket) => {
    if (isProxy(socket.remoteAddress)) return;
    const address = rateLimitKeyOfAddress(socket.remoteAddress);
    const name = connectionKeyOf(socket);
    const ofAddress = open.get(address) ?? new Map<string, Connection>();
    open.set(address, ofAddress.set(name, { socket, upgraded: null }));
    all++;
    socket.once('close', () => {
      all--;
      if (ofAddress.get(name)?.socket === socket) ofAddress.delete(name);
      if (ofAddress.size === 0 && open.get(address) === ofAddress) open.delete(address);
    });
    const { crowded, crowdedPerAddressMax } = connectionLimits;
    const allowed = all > crowded ? Math.min(perAddressMax, crowdedPerAddressMax) : perAddressMax;
    for (const [oldest, connection] of ofAddress) {
      if (ofAddress.size <= allowed) break;
      if (connection.upgraded?.writable) continue;
      ofAddress.delete(oldest);
      connection.socket.destroy();
    }
  });
  server.on('upgrade', ({ socket }: IncomingMessage, stream: Duplex) => {
    const connection = open
      .get(rateLimitKeyOfAddress(socket.remoteAddress))
      ?.get(connectionKeyOf(socket));
    if (connection) connection.upgraded = stream;
  });
}

const pruneEveryMs = 20_000;

/**
 * Passes the requests of `server` to `handler`, and delays those that exceed their address's rate limit. Closes a
 * connection that sends a body, pipelines too many requests, or finds its address's queue full.
 */
export function serveWithRateLimit(
  server: Server,
  isProxy: ProxyPredicate,
  handler: RequestListener,
): void {
  const rate = createAddressBuckets(signalingRates.requestsPerAddress);
  const pruneTimer = setInterval(
    () => pruneAddressBuckets(rate, performance.now()),
    pruneEveryMs,
  ).unref();
  server.once('close', () => clearInterval(pruneTimer));
  const unanswered = new WeakMap<Socket, number>();
  const delayed = new Map<string, number>();
  server.on('checkExpectation', ({ socket }: IncomingMessage) => abort(socket));
  server.on('request', (request, response) => {
    const { socket, headers } = request;
    const hasBody = 'transfer-encoding' in headers || Number(headers['content-length']) > 0;
    const before = unanswered.get(socket) ?? 0;
    if (hasBody || before >= connectionLimits.pipelinedMax) return abort(socket);
    unanswered.set(socket, before + 1);
    response.once('finish', () => unanswered.set(socket, (unanswered.get(socket) ?? 1) - 1));
    const address = clientAddressOf(request, isProxy);
    if (takeAddressToken(rate, address, performance.now())) return handler(request, response);
    const queuePosition = (delayed.get(address) ?? 0) + 1;
    if (queuePosition > connectionLimits.perAddressMax) return abort(socket);
    delayed.set(address, queuePosition);
    const answerLate = (): void => {
      const left = (delayed.get(address) ?? 1) - 1;
      if (left > 0) delayed.set(address, left);
      else delayed.delete(address);
      if (!socket.destroyed) handler(request, response);
    };
    setTimeout(
      answerLate,
      (1_000 * queuePosition) / signalingRates.requestsPerAddress.perSecond,
    ).unref();
  });
}

/** The return value of `onIncoming` that stops Node's HTTP parser. */
const stopParsing = 2;

/** Closes a connection. Node would still parse all requests that it has read, and has no public way to stop that. */
function abort(socket: Socket & { parser?: { onIncoming: () => number } | null }): void {
  if (socket.parser) socket.parser.onIncoming = () => stopParsing;
  socket.destroy();
}
