/**
 * Accepts the signaling server's WebSockets, keeps them alive and closes them. Messages pass through `dispatch.ts` and
 * `room-service.ts` to the state machine in `directory.ts`.
 */
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { Registry } from 'prom-client';
import type { WebSocket } from 'ws';
import { ServerBudgets, workCostsInBytes } from './limits/budgets.ts';
import { MemoryBusHub, type BusStatus, type RoomBus } from './cluster/bus.ts';
import { registerCollectors, registerCounters } from './hosting/metrics.ts';
import { createRoomDirectory, roomDirectoryKey, findRoom } from './rules/directory.ts';
import {
  createConnectedClient,
  terminateClient,
  connectedClientLimits,
  sendToClient,
  type ConnectedClient,
  type JoinedMessage,
} from './server/connected-client.ts';
import { dispatchMessage, type ServerContext } from './server/dispatch.ts';
import { textLog, type ServerLog } from './hosting/log.ts';
import {
  roomCodeAlphabet,
  socketCloseCodes,
  signalingSocketPath,
  type IceServers,
  type MessageToTab,
} from './rules/messages.ts';
import { clientAddressOf, trustNoProxy, type ProxyPredicate } from './hosting/client-address.ts';
import { turnLimits } from './hosting/ice.ts';
import type { OriginRule } from './hosting/origin.ts';
import { readersToEvict, SocketOutbox, outboxBytesMax } from './limits/outbox.ts';
import { SocketQuota } from './limits/socket-quota.ts';
import {
  closeGraceMs,
  type SocketScheduler,
  type UpgradeRequest,
} from './limits/socket-scheduler.ts';
import {
  createAddressBuckets,
  pruneAddressBuckets,
  signalingRates,
} from './rules/token-bucket.ts';
import {
  guestsServedAt,
  isFacilitator,
  personIdAt,
  type ConnectionId,
} from './rules/room-state.ts';
import { RoomService } from './server/room-service.ts';
import { repeatEvery, nodePlatform, type ServerPlatform } from './platform.ts';

export interface SignalingServerOptions {
  /** The HTTP server whose upgrade requests for `/signal` are handled. */
  readonly server: Server;
  /** What to do with other upgrades: end them, or leave them to others on the same server (Vite's hot reload). */
  readonly otherUpgrades?: 'end' | 'leave';
  /** The STUN servers for the tab that sent `request`; none by default. */
  readonly iceServersFor?: (request: IncomingMessage) => IceServers;
  /** The TURN servers for a member of a room, with fresh credentials; none by default. */
  readonly turnFor?: (member: string) => IceServers;
  /** Which pages may connect; all by default. */
  readonly origins?: OriginRule;
  /** Connects this process to others; an in-memory bus by default. It is closed with the server. */
  readonly bus?: RoomBus;
  readonly log?: ServerLog;
  /** The proxies whose `X-Forwarded-For` is trusted; none by default. */
  readonly isProxy?: ProxyPredicate;
  /** The characters with which new room codes may begin; all by default. */
  readonly firstLetters?: string;
  readonly roomsMax?: number;
  /** The limit for all send queues together. */
  readonly waitingBytesMax?: number;
  /** Pause between pings, in ms. They keep middleboxes awake and find dead connections. */
  readonly pingEveryMs?: number;
  /** The idle timeout of a connection, in ms. It must allow for a phone that sleeps for two minutes. */
  readonly silenceMs?: number;
  /** The source of clocks, randomness and sockets; `nodePlatform` by default. */
  readonly platform?: ServerPlatform;
}

export interface SignalingServer {
  stats(): { rooms: number; connections: number; bus: BusStatus };
  readonly registry: Registry;
  /** Closes all sockets gracefully, and terminates those that are still open after one second. */
  close(): Promise<void>;
}

const defaults = { pingEveryMs: 20_000, silenceMs: 150_000 } as const;
const evictEveryMs = 1_000;

export function createSignalingServer(options: SignalingServerOptions): SignalingServer {
  const registry = new Registry();
  const context = createContext(options, registry);
  registerCollectors(registry, context, context.bus);
  const { directory, clients, platform } = context;
  const onUpgrade = (request: IncomingMessage, stream: Duplex, head: Buffer) => {
    if (request.url?.split('?')[0]?.endsWith(signalingSocketPath)) {
      handleUpgrade(context, { request, stream, head });
    } else if (options.otherUpgrades !== 'leave') stream.destroy();
  };
  options.server.on('upgrade', onUpgrade);
  const silenceMs = options.silenceMs ?? defaults.silenceMs;
  const heartbeat = () => onHeartbeat(context, silenceMs);
  const evictSlowReaders = () => {
    const bytesMax = options.waitingBytesMax ?? outboxBytesMax;
    for (const client of readersToEvict(clients.values(), bytesMax))
      terminateClient(client, 'not-reading');
  };
  const stops = [
    repeatEvery(platform, options.pingEveryMs ?? defaults.pingEveryMs, heartbeat),
    repeatEvery(platform, evictEveryMs, evictSlowReaders),
  ];
  return {
    stats: () => ({
      rooms: directory.rooms.size,
      connections: clients.size,
      bus: context.bus.status,
    }),
    registry,
    async close() {
      for (const stop of stops) stop();
      options.server.off('upgrade', onUpgrade);
      await closeAllClients(context);
      await context.bus.close();
    },
  };
}

function createContext(options: SignalingServerOptions, registry: Registry): SocketsContext {
  const { platform = nodePlatform } = options;
  const { now } = platform;
  const bus = options.bus ?? new MemoryBusHub().bus();
  const directory = createRoomDirectory(options.roomsMax, { hasHalls: true });
  const clients = new Map<ConnectionId, ConnectedClient>();
  const counters = registerCounters(registry);
  const firstLetters = options.firstLetters ?? roomCodeAlphabet;
  return {
    directory,
    clients,
    counters,
    bus,
    rooms: new RoomService({ directory, clients, bus, counters, firstLetters, platform }),
    log: options.log ?? textLog,
    options,
    platform,
    sockets: platform.createSockets(),
    quota: new SocketQuota<ConnectedClient>({
      isInRoom: ({ room }) => room !== null,
      evict: (client) => terminateClient(client, 'evicted'),
      now,
    }),
    budgets: new ServerBudgets(now, counters.waits),
    lastConnectionNumber: 0,
    guessRate: createAddressBuckets(signalingRates.guessesPerAddress),
    now,
  };
}

interface SocketsContext extends ServerContext {
  readonly bus: RoomBus;
  readonly log: ServerLog;
  readonly options: SignalingServerOptions;
  readonly platform: ServerPlatform;
  readonly sockets: Pick<SocketScheduler, 'accept' | 'refuse'>;
  readonly quota: SocketQuota<ConnectedClient>;
  readonly budgets: ServerBudgets;
  lastConnectionNumber: number;
}

function handleUpgrade(context: SocketsContext, upgrade: UpgradeRequest): void {
  const { options, sockets, quota, log } = context;
  const { host, origin } = upgrade.request.headers;
  const address = clientAddressOf(upgrade.request, options.isProxy ?? trustNoProxy);
  if (options.origins?.admits(origin, host) === false) {
    log.warn('Refused a page that ORIGINS does not name.', { origin: String(origin) });
    return refuseUpgrade(context, upgrade, { error: 'wrong-origin', close: 'strangeOrigin' });
  }
  if (!quota.makeSpace(address)) {
    return refuseUpgrade(context, upgrade, { error: 'too-fast', close: 'crowded' });
  }
  sockets.accept(upgrade, (socket) => {
    const client = addClient(context, socket, upgrade.stream, address);
    const iceServers = options.iceServersFor?.(upgrade.request) ?? [];
    const hasTurn = options.turnFor !== undefined;
    sendToClient(client, { type: 'welcome', nonce: client.nonce, iceServers, hasTurn });
    return client.meter;
  });
}

function addClient(
  context: SocketsContext,
  socket: WebSocket,
  stream: Duplex,
  address: string,
): ConnectedClient {
  const { clients, quota, budgets, counters, bus } = context;
  const client: ConnectedClient = createConnectedClient(socket, {
    id: `${bus.process}.${++context.lastConnectionNumber}`,
    meter: budgets.open(address),
    outbox: new SocketOutbox(socket, stream, (bytes) => counters.sentBytes.inc(bytes)),
    counters,
    onJoined: (joined) => onJoined(context, client, joined),
    platform: context.platform,
  });
  clients.set(client.id, client);
  quota.add(client);
  counters.connections.inc();
  socket.on('pong', () => (client.receivedAt = context.now()));
  socket.on('message', (data, isBinary) =>
    closeOnError(context, client, () => dispatchMessage(context, client, data, isBinary)),
  );
  socket.on('close', () => {
    clients.delete(client.id);
    quota.remove(client);
    closeOnError(context, client, () => context.rooms.publishEvent(client, { type: 'disconnect' }));
  });
  return client;
}

function onJoined(context: SocketsContext, client: ConnectedClient, joined: JoinedMessage): void {
  const room = findRoom(context.directory, joined);
  const id = room && personIdAt(room, client.id);
  if (!room || id === undefined) return;
  if (joined.type === 'inHall') return client.meter.enterHall(roomDirectoryKey(room), id);
  client.meter.enter(roomDirectoryKey(room), id, () => guestsServedAt(room, client.id));
  // Charge for the fan-out: every member is notified, and a joining facilitator receives the list of guests.
  const guests = isFacilitator(room, id) ? room.hall.size : 0;
  client.meter.charge(
    joined.members.length * workCostsInBytes.text + guests * workCostsInBytes.frame,
  );
  sendTurnCredentials(context, client, id);
}

function sendTurnCredentials(
  { options, now }: SocketsContext,
  client: ConnectedClient,
  member: string,
): void {
  client.turnIssuedAt = now();
  if (options.turnFor) sendToClient(client, { type: 'turn', iceServers: options.turnFor(member) });
}

interface Refusal {
  readonly error: 'too-fast' | 'wrong-origin';
  readonly close: 'crowded' | 'strangeOrigin';
}

/** Refuses a connection before it becomes a client. */
function refuseUpgrade(
  { sockets, counters }: SocketsContext,
  upgrade: UpgradeRequest,
  why: Refusal,
): void {
  counters.refusals.inc({ reason: why.error });
  counters.hangUps.inc({ reason: why.close });
  sockets.refuse(upgrade, (socket) => {
    socket.send(JSON.stringify({ type: 'error', error: why.error } satisfies MessageToTab));
    socket.close(socketCloseCodes[why.close]);
  });
}

/** If a message triggers an internal error, only its connection is closed. */
function closeOnError({ log }: SocketsContext, client: ConnectedClient, act: () => void): void {
  try {
    act();
  } catch (error) {
    log.error('Closed a connection after an internal error:', error);
    terminateClient(client, 'our-mistake');
  }
}

/** Runs at each heartbeat: pings all, cuts silent connections, renews credentials, forgets unused rooms and addresses. */
function onHeartbeat(context: SocketsContext, silenceMs: number): void {
  const now = context.now();
  for (const client of context.clients.values()) {
    if (now - client.receivedAt > silenceMs) terminateClient(client, 'silent');
    else if (
      client.room === null &&
      now - client.connectedAt > connectedClientLimits.enterWithinMs
    ) {
      terminateClient(client, 'never-entered');
    } else if (client.socket.readyState === client.socket.OPEN) client.socket.ping(() => undefined);
    const member = context.rooms.memberOf(client);
    if (member !== null && now - client.turnIssuedAt >= turnLimits.renewEveryMs) {
      sendTurnCredentials(context, client, member);
    }
  }
  context.rooms.expire();
  context.budgets.pruneUnused();
  pruneAddressBuckets(context.guessRate, now);
}

async function closeAllClients({ clients, platform }: SocketsContext): Promise<void> {
  const closed = [...clients.values()].map(({ socket }) => {
    socket.close(socketCloseCodes.goingAway);
    return new Promise<void>((resolve) => socket.once('close', () => resolve()));
  });
  const timeout = new Promise<void>((resolve) => platform.after(closeGraceMs, resolve));
  await Promise.race([Promise.all(closed), timeout]);
  for (const { socket } of clients.values()) socket.terminate();
}
