/**
 * The sockets of the signaling server: accepts connections, keeps them alive and closes them. Messages go through
 * `dispatch.ts` and `rooms.ts` to `directory.ts`, which decides. It holds no log and orders nothing: a running room
 * survives its death.
 */
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import type { WebSocket } from 'ws';
import { ServerBudgets, costs } from './budgets.ts';
import { MemoryHub, type BusStatus, type RoomBus } from '../cluster/bus.ts';
import { increment, createCounts, metricsText, type Levels } from './counts.ts';
import { createDirectory, directoryKey, roomAt } from '../rules/directory.ts';
import {
  createGuest,
  terminateGuest,
  guestLimits,
  sendMessage,
  type Guest,
  type Joined,
} from './guests.ts';
import { dispatch, type ServerContext } from './dispatch.ts';
import { wordsLog, type ServerLog } from './log.ts';
import {
  codeAlphabet,
  closeReasons,
  signalingLimits,
  signalPath,
  type IceServers,
  type ToTab,
} from '../rules/messages.ts';
import { addressOf, noProxy, type IsProxy } from '../network/address.ts';
import { turnLimits } from '../network/ice.ts';
import type { OriginRule } from '../network/origin.ts';
import { fullest, SocketOutbox, waitingBytes, outboxBytesMax } from '../network/outbox.ts';
import { Places } from '../network/places.ts';
import { farewellMs, type Sockets, type Upgrade } from '../network/sockets.ts';
import { createAddressBuckets, forgetQuiet, rates } from '../rules/rate.ts';
import { isFacilitator, personAt, type ConnectionId } from '../rules/room-state.ts';
import { Rooms } from './rooms.ts';
import { every, nodePlatform, type ServerPlatform } from './platform.ts';

export interface SignalingServerOptions {
  /** The server whose upgrade requests for `/signal` it takes. */
  readonly server: Server;
  /** What to do with other upgrades: end them, or leave them to others on the same server (Vite's hot reload). */
  readonly otherUpgrades?: 'end' | 'leave';
  /** The STUN servers for a tab that reached us under the header `host`; none, if absent. */
  readonly iceServersFor?: (host: string | undefined) => IceServers;
  /** The TURN servers for a member of a room, with fresh credentials; none, if absent. */
  readonly turnFor?: (member: string) => IceServers;
  /** Which pages may connect; all, if absent. */
  readonly origins?: OriginRule;
  /** Joins this process with others; one of its own, if absent. Closed with the signaling server. */
  readonly bus?: RoomBus;
  readonly log?: ServerLog;
  /** The proxies that may name their clients; none, if absent. */
  readonly isProxy?: IsProxy;
  /** What the codes of rooms opened here begin with; any letter, if absent. */
  readonly firstLetters?: string;
  readonly roomsMax?: number;
  /** Bytes that may wait for all tabs together. */
  readonly waitingBytesMax?: number;
  /** Pause between pings, in ms. They keep middleboxes awake and find dead connections. */
  readonly pingEveryMs?: number;
  /** A connection silent for longer is ended, ms. A phone may sleep two minutes. */
  readonly silenceMs?: number;
  /** Node's, if absent. */
  readonly platform?: ServerPlatform;
}

export interface SignalingServer {
  stats(): { rooms: number; connections: number; relayedBytes: number; bus: BusStatus };
  /** For Prometheus. */
  metrics(): string;
  /** Closes all sockets, waits a second at most, and cuts the rest. */
  close(): Promise<void>;
}

const defaults = { pingEveryMs: 20_000, silenceMs: 150_000 } as const;
const shedEveryMs = 1_000;

export function createSignaling(options: SignalingServerOptions): SignalingServer {
  const context = createContext(options);
  const { directory, guests, counts, platform } = context;
  const onUpgrade = (request: IncomingMessage, stream: Duplex, head: Buffer) => {
    if (request.url?.split('?')[0]?.endsWith(signalPath)) {
      receive(context, { request, stream, head });
    } else if (options.otherUpgrades !== 'leave') stream.destroy();
  };
  options.server.on('upgrade', onUpgrade);
  const silenceMs = options.silenceMs ?? defaults.silenceMs;
  const heartbeat = () => onHeartbeat(context, silenceMs);
  const shed = () => {
    const bytesMax = options.waitingBytesMax ?? outboxBytesMax;
    for (const guest of fullest(guests.values(), bytesMax)) terminateGuest(guest, 'not-reading');
  };
  const stops = [
    every(platform, options.pingEveryMs ?? defaults.pingEveryMs, heartbeat),
    every(platform, shedEveryMs, shed),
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
      for (const stop of stops) stop();
      options.server.off('upgrade', onUpgrade);
      await sayGoodbye(context);
      await context.bus.close();
    },
  };
}

function createContext(options: SignalingServerOptions): SocketsContext {
  const { platform = nodePlatform } = options;
  const { now } = platform;
  const bus = options.bus ?? new MemoryHub().bus();
  const directory = createDirectory(options.roomsMax, { hasHalls: true });
  const guests = new Map<ConnectionId, Guest>();
  const counts = createCounts();
  const firstLetters = options.firstLetters ?? codeAlphabet;
  return {
    directory,
    guests,
    counts,
    bus,
    rooms: new Rooms({ directory, guests, bus, counts, firstLetters, platform }),
    log: options.log ?? wordsLog,
    options,
    platform,
    sockets: platform.createSockets(signalingLimits.messageBytesMax),
    places: new Places<Guest>({
      isInRoom: ({ room }) => room !== null,
      evict: (guest) => terminateGuest(guest, 'evicted'),
      now,
    }),
    budgets: new ServerBudgets(now, counts.waits),
    guessRate: createAddressBuckets(rates.guessesPerAddress),
    now,
  };
}

interface SocketsContext extends ServerContext {
  readonly bus: RoomBus;
  readonly log: ServerLog;
  readonly options: SignalingServerOptions;
  readonly platform: ServerPlatform;
  readonly sockets: Pick<Sockets, 'accept' | 'refuse'>;
  readonly places: Places<Guest>;
  readonly budgets: ServerBudgets;
}

function levelsOf({ directory, guests, bus }: SocketsContext): Levels {
  let members = 0;
  let hallGuests = 0;
  for (const { present, hall } of directory.rooms.values()) {
    members += present.size;
    hallGuests += hall.size;
  }
  return {
    rooms: directory.rooms.size,
    members,
    hallGuests,
    sockets: guests.size,
    waitingBytes: waitingBytes(guests.values()),
    bus: bus.status,
  };
}

function receive(context: SocketsContext, upgrade: Upgrade): void {
  const { options, sockets, places, log } = context;
  const { host, origin } = upgrade.request.headers;
  const address = addressOf(upgrade.request, options.isProxy ?? noProxy);
  if (options.origins?.admits(origin, host) === false) {
    log.warn('Refused a page that ORIGINS does not name.', { origin: String(origin) });
    return refuseUpgrade(context, upgrade, { error: 'wrong-origin', close: 'strangeOrigin' });
  }
  if (!places.makeSpace(address)) {
    return refuseUpgrade(context, upgrade, { error: 'too-fast', close: 'crowded' });
  }
  sockets.accept(upgrade, (socket) => {
    const guest = addGuest(context, socket, upgrade.stream, address);
    const iceServers = options.iceServersFor?.(host) ?? [];
    const hasTurn = options.turnFor !== undefined;
    sendMessage(guest, { type: 'welcome', nonce: guest.nonce, iceServers, hasTurn });
    return guest.meter;
  });
}

function addGuest(
  context: SocketsContext,
  socket: WebSocket,
  stream: Duplex,
  address: string,
): Guest {
  const { guests, places, budgets, counts, bus } = context;
  const guest: Guest = createGuest(socket, {
    id: `${bus.process}.${++counts.connections}`,
    meter: budgets.open(address),
    outbox: new SocketOutbox(socket, stream, (bytes) => (counts.sentBytes += bytes)),
    counts,
    onJoined: (joined) => onJoined(context, guest, joined),
    platform: context.platform,
  });
  guests.set(guest.id, guest);
  places.add(guest);
  socket.on('pong', () => (guest.heardAt = context.now()));
  socket.on('message', (data, isBinary) =>
    guarded(context, guest, () => dispatch(context, guest, data, isBinary)),
  );
  socket.on('close', () => {
    guests.delete(guest.id);
    places.remove(guest);
    guarded(context, guest, () => context.rooms.act(guest, { type: 'disconnect' }));
  });
  return guest;
}

function onJoined(context: SocketsContext, guest: Guest, joined: Joined): void {
  const room = roomAt(context.directory, joined);
  const id = room && personAt(room, guest.id);
  if (!room || id === undefined) return;
  if (joined.type === 'inHall') return guest.meter.enterHall(directoryKey(room), id);
  guest.meter.enter(directoryKey(room), id);
  // Every member is notified of it, and a facilitator of every guest.
  const guests = isFacilitator(room, id) ? room.hall.size : 0;
  guest.meter.charge(joined.members.length * costs.text + guests * costs.frame);
  giveTurn(context, guest, id);
}

function giveTurn({ options, now }: SocketsContext, guest: Guest, member: string): void {
  guest.turnAt = now();
  if (options.turnFor) sendMessage(guest, { type: 'turn', iceServers: options.turnFor(member) });
}

interface Refusal {
  readonly error: 'too-fast' | 'wrong-origin';
  readonly close: 'crowded' | 'strangeOrigin';
}

/** Refuses a connection before it becomes a client. */
function refuseUpgrade({ sockets, counts }: SocketsContext, upgrade: Upgrade, why: Refusal): void {
  increment(counts.refusals, why.error);
  increment(counts.hangUps, why.close);
  sockets.refuse(upgrade, (socket) => {
    socket.send(JSON.stringify({ type: 'error', error: why.error } satisfies ToTab));
    socket.close(closeReasons[why.close]);
  });
}

/** If a message triggers an internal error, only its connection is closed. */
function guarded({ log }: SocketsContext, guest: Guest, act: () => void): void {
  try {
    act();
  } catch (error) {
    log.error('Closed a connection after an internal error:', error);
    terminateGuest(guest, 'our-mistake');
  }
}

/** Runs at each heartbeat: pings all, cuts silent connections, renews credentials, forgets unused rooms and addresses. */
function onHeartbeat(context: SocketsContext, silenceMs: number): void {
  const now = context.now();
  for (const guest of context.guests.values()) {
    if (now - guest.heardAt > silenceMs) terminateGuest(guest, 'silent');
    else if (guest.room === null && now - guest.since > guestLimits.enterWithinMs) {
      terminateGuest(guest, 'never-entered');
    } else if (guest.socket.readyState === guest.socket.OPEN) guest.socket.ping(() => undefined);
    const member = context.rooms.memberOf(guest);
    if (member !== null && now - guest.turnAt >= turnLimits.renewEveryMs) {
      giveTurn(context, guest, member);
    }
  }
  context.rooms.expire();
  context.budgets.forgetUnused();
  forgetQuiet(context.guessRate, now);
}

async function sayGoodbye({ guests, platform }: SocketsContext): Promise<void> {
  const closed = [...guests.values()].map(({ socket }) => {
    socket.close(closeReasons.goingAway);
    return new Promise<void>((resolve) => socket.once('close', () => resolve()));
  });
  const patience = new Promise<void>((resolve) => platform.after(farewellMs, resolve));
  await Promise.race([Promise.all(closed), patience]);
  for (const { socket } of guests.values()) socket.terminate();
}
