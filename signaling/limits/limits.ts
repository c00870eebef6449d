/** Puts all limits on WebSockets around a hub. README.md has their table. */
import type { ServerCounters } from '../hosting/metrics.ts';
import type { Hub, Tab } from '../hub.ts';
import { repeatEvery } from '../platform.ts';
import {
  signalingLimits,
  socketCloseCodes,
  type IceServers,
  type MessageToTab,
  type SignalingError,
} from '../rules/messages.ts';
import { ServerBudgets } from './budgets.ts';
import { ConnectedClient, connectedClientLimits } from './connected-client.ts';
import { limitEntries, limitTraffic } from './middleware.ts';
import { outboxBytesMax, readersToEvict, SocketOutbox, totalWaitingBytes } from './outbox.ts';
import { limitRooms } from './room-quota.ts';
import { SocketQuota } from './socket-quota.ts';
import { SocketScheduler, type UpgradeRequest } from './socket-scheduler.ts';

/** Turns upgrade requests into WebSockets. The room simulation has its own. */
export type SocketSource = Pick<SocketScheduler, 'accept' | 'refuse'>;

export interface LimitsOptions {
  readonly roomsMax?: number;
  /** The limit for all send queues together. */
  readonly waitingBytesMax?: number;
  readonly sockets?: SocketSource;
}

const evictEveryMs = 1_000;

export class Limits {
  /** Stops the timer that evicts slow readers. */
  readonly stop: () => void;
  readonly #clients = new WeakMap<Tab, ConnectedClient>();
  readonly #sockets: SocketSource;
  readonly #budgets: ServerBudgets;
  readonly #quota: SocketQuota<ConnectedClient>;
  private readonly hub: Hub;
  private readonly counters: ServerCounters;

  constructor(hub: Hub, counters: ServerCounters, options: LimitsOptions) {
    this.hub = hub;
    this.counters = counters;
    const { roomsMax = signalingLimits.roomsMax, waitingBytesMax = outboxBytesMax } = options;
    const { now } = hub.platform;
    this.#sockets = options.sockets ?? new SocketScheduler();
    this.#budgets = new ServerBudgets(now, counters.waits);
    this.#quota = new SocketQuota<ConnectedClient>({
      isInRoom: ({ tab }) => tab.room !== null,
      evict: ({ tab }) => hub.steps.close(tab, 'evicted'),
      now,
    });
    hub.use(limitTraffic(this.#clientOf, counters));
    hub.use(limitEntries(this.#clientOf));
    hub.use(limitRooms(roomsMax, (tab) => this.#clientOf(tab).address));
    hub.use((next) => ({
      heartbeat: () => {
        this.#prune();
        next.heartbeat();
      },
    }));
    this.stop = repeatEvery(hub.platform, evictEveryMs, () => {
      for (const { tab } of readersToEvict(this.#openClients(), waitingBytesMax))
        hub.steps.close(tab, 'not-reading');
    });
  }

  get waitingBytes(): number {
    return totalWaitingBytes(this.#openClients());
  }

  /** Opens a rate-limited WebSocket and gives it to the hub, unless `address` has too many. */
  accept(upgrade: UpgradeRequest, address: string, iceServers?: IceServers): void {
    if (!this.#quota.makeSpace(address)) return this.refuse(upgrade, 'too-fast', 'crowded');
    const { hub, counters } = this;
    this.#sockets.accept(upgrade, (socket) => {
      const meter = this.#budgets.open(address);
      const outbox = new SocketOutbox(socket, upgrade.stream, (bytes) =>
        counters.sentBytes.inc(bytes),
      );
      const tab = hub.accept(socket, iceServers);
      const client = new ConnectedClient({ hub, counters }, tab, meter, outbox);
      this.#clients.set(tab, client);
      this.#quota.add(client);
      socket.on('close', () => this.#quota.remove(client));
      counters.connections.inc();
      return meter;
    });
  }

  /** Tells a client why it gets no connection. The hub never sees it. */
  refuse(
    upgrade: UpgradeRequest,
    error: SignalingError,
    reason: keyof typeof socketCloseCodes,
  ): void {
    this.counters.refusals.inc({ reason: error });
    this.counters.hangUps.inc({ reason });
    this.#sockets.refuse(upgrade, (socket) => {
      socket.send(JSON.stringify({ type: 'error', error } satisfies MessageToTab));
      socket.close(socketCloseCodes[reason]);
    });
  }

  readonly #clientOf = (tab: Tab): ConnectedClient => {
    const client = this.#clients.get(tab);
    if (!client) throw new Error('This tab has bypassed the limits. Use Limits.accept.');
    return client;
  };

  #openClients(): ConnectedClient[] {
    return [...this.hub.tabs.values()].map(this.#clientOf);
  }

  #prune(): void {
    const now = this.hub.platform.now();
    for (const { tab, connectedAt } of this.#openClients()) {
      if (tab.room === null && now - connectedAt > connectedClientLimits.enterWithinMs)
        this.hub.steps.close(tab, 'never-entered');
    }
    this.#budgets.pruneUnused();
  }
}
