/** Mounts the hub and its middleware on an HTTP server, for main.ts, Vite's dev server and the tests. */
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { Registry } from 'prom-client';
import type { BusStatus, RoomBus } from './cluster/bus.ts';
import { shareRooms } from './cluster/share-rooms.ts';
import { clientAddressOf, trustNoProxy, type ProxyPredicate } from './hosting/client-address.ts';
import { issueTurnCredentials } from './hosting/ice.ts';
import { logInternalErrors, textLog, type ServerLog } from './hosting/log.ts';
import { countTraffic, registerCollectors, registerCounters } from './hosting/metrics.ts';
import type { OriginRule } from './hosting/origin.ts';
import { Hub, type HubOptions } from './hub.ts';
import { Limits, type LimitsOptions } from './limits/limits.ts';
import { signalingSocketPath, type IceServers } from './rules/messages.ts';

export interface SignalingServerOptions extends Omit<HubOptions, 'name'>, LimitsOptions {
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
  /** Connects this process to others; none by default. It is closed with the server. */
  readonly bus?: RoomBus | null;
  readonly log?: ServerLog;
  /** The proxies whose `X-Forwarded-For` is trusted; none by default. */
  readonly isProxy?: ProxyPredicate;
}

export interface SignalingServer {
  stats(): { rooms: number; connections: number; bus: BusStatus | null };
  readonly registry: Registry;
  close(): Promise<void>;
}

export function createSignalingServer(options: SignalingServerOptions): SignalingServer {
  const { server, bus, turnFor, log = textLog, isProxy = trustNoProxy } = options;
  const registry = new Registry();
  const counters = registerCounters(registry);

  const hub = new Hub({ ...options, name: bus?.process });
  // The limits are innermost: they write to the sockets, and must see the rooms that come from other processes.
  const limits = new Limits(hub, counters, options);
  if (bus) hub.use(shareRooms(bus, registry));
  if (turnFor) hub.use(issueTurnCredentials(turnFor));
  hub.use(countTraffic(counters));
  hub.use(logInternalErrors(log));
  registerCollectors(registry, hub, () => limits.waitingBytes);

  const onUpgrade = (request: IncomingMessage, stream: Duplex, head: Buffer): void => {
    const upgrade = { request, stream, head };
    const { host, origin } = request.headers;
    if (!request.url?.split('?')[0]?.endsWith(signalingSocketPath)) {
      if (options.otherUpgrades !== 'leave') stream.destroy();
    } else if (options.origins?.admits(origin, host) === false) {
      log.warn('Refused a page that ORIGINS does not name.', { origin: String(origin) });
      limits.refuse(upgrade, 'wrong-origin', 'strangeOrigin');
    } else {
      limits.accept(upgrade, clientAddressOf(request, isProxy), options.iceServersFor?.(request));
    }
  };
  server.on('upgrade', onUpgrade);

  return {
    stats: () => ({
      rooms: hub.directory.rooms.size,
      connections: hub.tabs.size,
      bus: bus?.status ?? null,
    }),
    registry,
    async close() {
      server.off('upgrade', onUpgrade);
      limits.stop();
      await hub.stop();
      await bus?.close();
    },
  };
}
