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
import { clientAddressOf, type ProxyPredicate } from './client-address.ts';

export const connectionLimits = {
  /** 1,000 browsers of one hall open six connections each for files at once, beside all WebSockets of their address. */
  perAddressMax: 8_192,
  /**
   * While more than `crowded` are open in all, an address gets only this many: three addresses must not fill the
   * server.
   */
  crowdedPerAddressMax: 2_560,
  crowded: 12_000,
  /** Of all addresses together. Nearly every system lets a process open more files than that. */
  allMax: 25_000,
  /** A TLS handshake or a request that takes longer than this loses its connection. */
  requestMs: 10_000,
  /** How often that is checked. */
  checkEveryMs: 2_000,
  /** A connection that neither sends nor reads for this long is closed, unless it is a WebSocket. */
  idleMs: 30_000,
  /** Unanswered requests of one connection. Browsers send one at a time; one TCP read can hold thousands. */
  pipelinedMax: 4,
} as const;

/** For `createServer` of `node:http` and `node:https`. */
export const httpServerOptions = {
  handshakeTimeout: connectionLimits.requestMs,
  headersTimeout: connectionLimits.requestMs,
  requestTimeout: connectionLimits.requestMs,
  connectionsCheckingInterval: connectionLimits.checkEveryMs,
  // Node would answer requests without it by itself, past the limits below.
  requireHostHeader: false,
} as const;

/** Names a connection. With TLS, the `connection` event and the request have different sockets. */
const nameOf = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

interface Connection {
  readonly socket: Socket;
  /** The stream of its WebSocket, if it is one. */
  upgraded: Duplex | null;
}

/**
 * Bounds the connections of each address but a proxy's. For one more, the oldest that is no open WebSocket is closed:
 * if the new one were refused, one guest could keep a hall out.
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
    const name = nameOf(socket);
    const own = open.get(address) ?? new Map<string, Connection>();
    open.set(address, own.set(name, { socket, upgraded: null }));
    all++;
    socket.once('close', () => {
      all--;
      if (own.get(name)?.socket === socket) own.delete(name);
      if (own.size === 0 && open.get(address) === own) open.delete(address);
    });
    const { crowded, crowdedPerAddressMax } = connectionLimits;
    const allowed = all > crowded ? Math.min(perAddressMax, crowdedPerAddressMax) : perAddressMax;
    for (const [oldest, connection] of own) {
      if (own.size <= allowed) break;
      if (connection.upgraded?.writable) continue;
      own.delete(oldest);
      connection.socket.destroy();
    }
  });
  server.on('upgrade', ({ socket }: IncomingMessage, stream: Duplex) => {
    const connection = open.get(rateLimitKeyOfAddress(socket.remoteAddress))?.get(nameOf(socket));
    if (connection) connection.upgraded = stream;
  });
}

const forgetEveryMs = 20_000;

/**
 * Lets `answer` answer the requests of `server`. Beyond the budget of an address its requests wait for each other, and
 * none is refused. A connection is closed if it sends a body, which nothing here reads, or many requests at once.
 */
export function serveWithRateLimit(
  server: Server,
  isProxy: ProxyPredicate,
  answer: RequestListener,
): void {
  const rate = createAddressBuckets(signalingRates.requestsPerAddress);
  const forgetting = setInterval(
    () => pruneAddressBuckets(rate, performance.now()),
    forgetEveryMs,
  ).unref();
  server.once('close', () => clearInterval(forgetting));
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
    if (takeAddressToken(rate, address, performance.now())) return answer(request, response);
    const place = (delayed.get(address) ?? 0) + 1;
    if (place > connectionLimits.perAddressMax) return abort(socket);
    delayed.set(address, place);
    const answerLate = (): void => {
      const left = (delayed.get(address) ?? 1) - 1;
      if (left > 0) delayed.set(address, left);
      else delayed.delete(address);
      if (!socket.destroyed) answer(request, response);
    };
    setTimeout(answerLate, (1_000 * place) / signalingRates.requestsPerAddress.perSecond).unref();
  });
}

/** What Node's parser of HTTP takes as "read no further". */
const stopParsing = 2;

/** Closes a connection. Node would still parse all requests that it has read, and has no public way to stop that. */
function abort(socket: Socket & { parser?: { onIncoming: () => number } | null }): void {
  if (socket.parser) socket.parser.onIncoming = () => stopParsing;
  socket.destroy();
}
