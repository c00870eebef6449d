/**
 * The sockets of the signaling server: accepts connections, keeps them alive and closes them. Messages go through
 * `hear.ts` and `rooms.ts` to `directory.ts`, which decides. It holds no log and orders nothing: a running room
 * survives its death.
 */
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { MemoryHub, type BusStatus, type RoomBus } from './cluster/bus.ts';
import { addressOf } from './connections.ts';
import { createCounts, metricsText, type Levels } from './counts.ts';
import { createDirectory } from './directory.ts';
import { createGuest, cut, guestLimits, hangUp, sendError } from './guests.ts';
import { sendMessage, shed, waitingBytes, type Guest } from './guests.ts';
import { hear, type Context } from './hear.ts';
import { wordsLog, type Log } from './log.ts';
import {
  codeAlphabet,
  closeReasons,
  signalingLimits,
  signalPath,
  type IceServers,
} from './messages.ts';
import type { OriginRule } from './network/origin.ts';
import { createAddressBuckets, createBucket, forgetQuiet, rates, takeFor } from './rate.ts';
import type { ConnectionId } from './room.ts';
import { Rooms } from './rooms.ts';

export interface SignalingOptions {
  /** The server whose upgrade requests for `/signal` it takes. */
  readonly server: Server;
  /** What to do with other upgrades: end them, or leave them to others on the same server (Vite's hot reload). */
  readonly otherUpgrades?: 'end' | 'leave';
  /** The STUN and TURN servers for a tab that reached us under the header `host`; none, if absent. */
  readonly iceServersFor?: (host: string | undefined) => IceServers;
  /** Which pages may connect; all, if absent. */
  readonly origins?: OriginRule;
  /** Joins this process with others; one of its own, if absent. Closed with the signaling server. */
  readonly bus?: RoomBus;
  readonly log?: Log;
  /** Whether all clients come through a proxy, which names them. */
  readonly behindProxy?: boolean;
  /** What the codes of rooms opened here begin with; any letter, if absent. */
  readonly firstLetters?: string;
  readonly roomsMax?: number;
  /** Bytes that may wait for all tabs together. */
  readonly waitingBytesMax?: number;
  /** Pause between pings, in ms. They keep middleboxes awake and find dead connections. */
  readonly pingEveryMs?: number;
  /** A connection silent for longer is ended, ms. A phone may sleep two minutes. */
  readonly silenceMs?: number;
  /** Monotonic, in milliseconds. */
  readonly now?: () => number;
}

export interface Signaling {
  stats(): { rooms: number; connections: number; relayedBytes: number; bus: BusStatus };
  /** For Prometheus. */
  metrics(): string;
  /** Says goodbye to all, waits a second at most, and cuts the rest. */
  close(): Promise<void>;
}

const defaults = { pingEveryMs: 20_000, silenceMs: 150_000 } as const;
/** No honest room has more sockets from one address. More than this in all are refused, before memory runs out. */
const socketsPerAddressMax = 512;
const socketsMax = 20_000;
const farewellMs = 1_000;
const shedEveryMs = 1_000;
/** Characters of a foreign origin in the log: the header may be of any length. */
const originCharactersMax = 120;

export function createSignaling(options: SignalingOptions): Signaling {
  const context = createContext(options);
  const { directory, guests, counts } = context;
  const sockets = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: signalingLimits.messageBytesMax,
    perMessageDeflate: false,
  });
  const onUpgrade = (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    if (!request.url?.split('?')[0]?.endsWith(signalPath)) {
      if (options.otherUpgrades !== 'leave') socket.destroy();
      return;
    }
    sockets.handleUpgrade(request, socket, head, (webSocket) =>
      receive(context, webSocket, arrivalOf(request, options)),
    );
  };
  options.server.on('upgrade', onUpgrade);
  const silenceMs = options.silenceMs ?? defaults.silenceMs;
  const round = () => makeRound(context, silenceMs);
  const waitingBytesMax = options.waitingBytesMax ?? guestLimits.sendBuffersBytesMax;
  const timers = [
    setInterval(round, options.pingEveryMs ?? defaults.pingEveryMs).unref(),
    setInterval(() => shed(guests.values(), waitingBytesMax), shedEveryMs).unref(),
  ];
  return {
    stats: () => ({
      rooms: directory.rooms.size,
      connections: guests.size,
      relayedBytes: counts.relayedBytes,
      bus: context.bus.status,
    }),
    metrics: () => metricsText(counts, levelsOf(context)),
    async close() {
      for (const timer of timers) clearInterval(timer);
      options.server.off('upgrade', onUpgrade);
      await sayGoodbye(guests);
      await context.bus.close();
    },
  };
}

function createContext(options: SignalingOptions): ServerContext {
  // Monotonic: a change of the system clock must not disconnect everybody.
  const now = options.now ?? (() => performance.now());
  const bus = options.bus ?? new MemoryHub().bus();
  const directory = createDirectory(options.roomsMax);
  const guests = new Map<ConnectionId, Guest>();
  const counts = createCounts();
  const firstLetters = options.firstLetters ?? codeAlphabet;
  return {
    directory,
    guests,
    counts,
    bus,
    rooms: new Rooms({ directory, guests, bus, counts, firstLetters, now }),
    log: options.log ?? wordsLog,
    socketsOf: new Map(),
    connectionRate: createAddressBuckets(rates.connectionsPerAddress),
    entryRate: createAddressBuckets(rates.entriesPerAddress),
    guessRate: createAddressBuckets(rates.guessesPerAddress),
    messageRate: createAddressBuckets(rates.messagesPerAddress),
    relayRate: createBucket(rates.relayBytesOfServer, now()),
    now,
  };
}

interface ServerContext extends Context {
  readonly bus: RoomBus;
  readonly log: Log;
}

function levelsOf({ directory, guests, bus }: ServerContext): Levels {
  let members = 0;
  for (const { present } of directory.rooms.values()) members += present.size;
  return {
    rooms: directory.rooms.size,
    members,
    sockets: guests.size,
    waitingBytes: waitingBytes(guests.values()),
    bus: bus.status,
  };
}

interface Arrival {
  readonly address: string;
  readonly iceServers: IceServers;
  /** The origin of its page if that is not allowed; `null` if it is. */
  readonly strangeOrigin: string | null;
}

function arrivalOf(request: IncomingMessage, options: SignalingOptions): Arrival {
  const { host, origin } = request.headers;
  return {
    address: addressOf(request, options.behindProxy ?? false),
    iceServers: options.iceServersFor?.(host) ?? [],
    strangeOrigin: options.origins?.admits(origin, host) === false ? String(origin) : null,
  };
}

function receive(context: ServerContext, socket: WebSocket, arrival: Arrival): void {
  const { guests, socketsOf, counts, bus } = context;
  const { address, iceServers } = arrival;
  const id = `${bus.process}.${++counts.connections}`;
  const guest = createGuest(socket, { id, address, counts, now: context.now() });
  // Without a listener, an unreadable frame would end the process. The close event follows.
  socket.on('error', () => undefined);
  const why = whyNot(context, arrival);
  if (why) return turnAway(context, guest, why);
  guests.set(guest.id, guest);
  socketsOf.set(address, (socketsOf.get(address) ?? 0) + 1);
  socket.on('pong', () => (guest.heardAt = context.now()));
  socket.on('message', (data, isBinary) =>
    guarded(context, guest, () => hear(context, guest, data, isBinary)),
  );
  socket.on('close', () => {
    guests.delete(guest.id);
    const left = (socketsOf.get(address) ?? 1) - 1;
    if (left > 0) socketsOf.set(address, left);
    else socketsOf.delete(address);
    guarded(context, guest, () => context.rooms.order(guest, { type: 'disconnect' }));
  });
  sendMessage(guest, { type: 'welcome', nonce: guest.nonce, iceServers });
}

interface Refusal {
  readonly error: 'too-fast' | 'wrong-origin';
  readonly close: 'crowded' | 'strangeOrigin';
}

function whyNot(context: ServerContext, { address, strangeOrigin }: Arrival): Refusal | null {
  const { guests, socketsOf, connectionRate, log } = context;
  const isCrowded =
    (socketsOf.get(address) ?? 0) >= socketsPerAddressMax || guests.size >= socketsMax;
  if (isCrowded || !takeFor(connectionRate, address, context.now())) {
    return { error: 'too-fast', close: 'crowded' };
  }
  if (strangeOrigin === null) return null;
  const origin = strangeOrigin.slice(0, originCharactersMax);
  log.warn(`Refused a page of ${origin}: ORIGINS does not name it.`, { origin });
  return { error: 'wrong-origin', close: 'strangeOrigin' };
}

/** Refuses a connection before it becomes a guest. */
function turnAway(context: ServerContext, guest: Guest, { error, close }: Refusal): void {
  sendError(guest, error);
  hangUp(guest, close);
  setTimeout(() => guest.socket.terminate(), farewellMs).unref();
}

/** If a message triggers an internal error, only its connection is closed. */
function guarded({ log }: ServerContext, guest: Guest, act: () => void): void {
  try {
    act();
  } catch (error) {
    log.error('Closed a connection after an internal error:', error);
    cut(guest, 'our-mistake');
  }
}

/** Runs at each heartbeat: pings all, cuts silent connections, forgets unused rooms and addresses. */
function makeRound(context: Context, silenceMs: number): void {
  const now = context.now();
  for (const guest of context.guests.values()) {
    if (now - guest.heardAt > silenceMs) cut(guest, 'silent');
    else if (guest.code === null && now - guest.since > guestLimits.enterWithinMs) {
      cut(guest, 'never-entered');
    } else if (guest.socket.readyState === guest.socket.OPEN) guest.socket.ping(() => undefined);
  }
  context.rooms.expire();
  const { connectionRate, entryRate, guessRate, messageRate } = context;
  for (const rate of [connectionRate, entryRate, guessRate, messageRate]) forgetQuiet(rate, now);
}

async function sayGoodbye(guests: ReadonlyMap<ConnectionId, Guest>): Promise<void> {
  const closed = [...guests.values()].map(({ socket }) => {
    socket.close(closeReasons.goingAway);
    return new Promise<void>((resolve) => socket.once('close', () => resolve()));
  });
  let timer: NodeJS.Timeout | undefined;
  const patience = new Promise<void>((resolve) => (timer = setTimeout(resolve, farewellMs)));
  await Promise.race([Promise.all(closed), patience]);
  clearTimeout(timer);
  for (const { socket } of guests.values()) socket.terminate();
}
