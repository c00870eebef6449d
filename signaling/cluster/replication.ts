/**
 * State machine replication of rooms: every process with members in a room receives its events in total order from the
 * bus, and applies them.
 *
 * A process that joins later gets a snapshot (state transfer), and applies later events on top. If the bus fails, each
 * process continues alone (split brain), and they merge their rooms afterwards (room-snapshots.ts). When a process
 * crashes, its members are dropped after a timeout, and their tabs reconnect to another process.
 */
import type { Hub, HubSteps, Tab } from '../hub.ts';
import {
  addRoom,
  findRoom,
  mayCreateRoom,
  roomsWithCode,
  type DirectoryEvent,
  type EntryRequest,
} from '../rules/directory.ts';
import {
  connectionsOf,
  hasConnection,
  type ConnectionId,
  type SignalingRoom,
} from '../rules/room-state.ts';
import type { RoomIdentity } from '../rules/signed-policy.ts';
import {
  busTopicOf,
  parseRoomBusMessage,
  serverProcessOf,
  type RoomBusMessage,
  type RoomSnapshot,
} from './bus-messages.ts';
import type { RoomBus } from './bus.ts';
import { mergeRoomSnapshot, roomFromSnapshot, roomSnapshotOf } from './room-snapshots.ts';

/** A pending request to the other processes for their rooms with one code. */
interface SyncRequest {
  /** The messages received after our request; `null` until the bus has delivered that request back to us. */
  buffered: RoomBusMessage[] | null;
  /** The number of other processes that should answer; `null` until the bus has reported it. */
  expected: number | null;
  answers: number;
  readonly waiting: (() => void)[];
  readonly cancelTimer: () => void;
}

/** How long to wait for answers, in ms: a process may die before it answers. */
const syncTimeoutMs = 2_000;

export class RoomReplication {
  /**
   * The codes whose topics this process listens to; all rooms with one code share a topic. Each has the connections
   * whose entries this process has published, but not yet applied.
   */
  readonly #codes = new Map<string, Set<ConnectionId>>();
  /** State transfers in progress, by code. A subscribed code without one is up to date. */
  readonly #requests = new Map<string, SyncRequest>();
  /** The connections whose entry waits for the bus. Each may have only one. */
  readonly #entering = new Set<ConnectionId>();
  private readonly hub: Hub;
  private readonly local: HubSteps;
  private readonly bus: RoomBus;
  readonly #onBadMessage: () => void;

  /** @param local the hub's steps for this process alone */
  constructor(hub: Hub, local: HubSteps, bus: RoomBus, onBadMessage: () => void) {
    this.hub = hub;
    this.local = local;
    this.bus = bus;
    this.#onBadMessage = onBadMessage;
  }

  /** Fetches the rooms with the entry's code from the other processes, and then lets the hub go on. */
  enter(tab: Tab, entry: EntryRequest): void {
    if (this.#entering.has(tab.id)) return this.hub.refuse(tab, 'too-fast');
    this.#entering.add(tab.id);
    this.#subscribe(entry.code, () => {
      this.#entering.delete(tab.id);
      this.local.enter(tab, entry);
    });
  }

  /** Has `event` applied by every process that has its room, this one too. */
  publish(event: DirectoryEvent): void {
    if ('member' in event) {
      const isRefused = !findRoom(this.hub.directory, event) && !mayCreateRoom(event);
      if (isRefused) return this.local.dispatch(event);
      this.#entering.add(event.connection);
      this.#codes.get(event.code)?.add(event.connection);
    }
    this.#send(event.code, { type: 'event', event });
  }

  forget(room: SignalingRoom): void {
    this.local.forget(room);
    // Deferred, because an entry that has evicted this room may need the same topic.
    queueMicrotask(() => this.#unsubscribeIfUnused(room.code));
  }

  #apply(event: DirectoryEvent): void {
    this.local.dispatch(event);
    const { code, connection } = event;
    if (!('member' in event) || !this.#entering.delete(connection)) return;
    this.#codes.get(code)?.delete(connection);
    const room = findRoom(this.hub.directory, event);
    if (room && hasConnection(room, connection)) this.#disconnectIfGone(room, connection);
    this.#unsubscribeIfUnused(code);
  }

  /** Publishes `disconnect` for a connection of this process that has closed, or has moved to another room. */
  #disconnectIfGone(room: SignalingRoom, connection: ConnectionId): void {
    const { hub, bus } = this;
    const tab = hub.tabs.get(connection);
    if (serverProcessOf(connection) !== bus.process || (tab && hub.roomOf(tab) === room)) return;
    this.#publishDisconnect(room, connection);
  }

  #publishDisconnect({ code, founder }: RoomIdentity, connection: ConnectionId): void {
    const at = this.hub.platform.wallClock();
    this.publish({ type: 'disconnect', code, founder, connection, at });
  }

  /** Calls `onSynced` when the directory has all rooms with `code`, and from then on gets their events. */
  #subscribe(code: string, onSynced: () => void): void {
    const open = this.#requests.get(code);
    if (open) return void open.waiting.push(onSynced);
    if (this.#codes.has(code)) return onSynced();

    const { hub, bus } = this;
    const cancelTimer = hub.platform.after(syncTimeoutMs, () => this.#finishRequest(code, []));
    const request: SyncRequest = {
      buffered: null,
      expected: null,
      answers: 0,
      waiting: [onSynced],
      cancelTimer,
    };
    this.#codes.set(code, new Set());
    this.#requests.set(code, request);
    const receive = (text: string): void => this.#receive(code, parseRoomBusMessage(text));
    bus.listen(busTopicOf(code), receive, () => {
      this.#send(code, { type: 'ask', from: bus.process }, (processes) => {
        request.expected = processes - 1;
        this.#countAnswers(code, request);
      });
    });
  }

  /** Unsubscribes from the topic of `code`, unless this process has or expects a room with that code. */
  #unsubscribeIfUnused(code: string): void {
    const entries = this.#codes.get(code);
    if (!entries || entries.size > 0) return;
    if (this.#requests.has(code) || this.hub.directory.byCode.has(code)) return;
    this.#codes.delete(code);
    this.bus.leave(busTopicOf(code));
  }

  #receive(code: string, message: RoomBusMessage | null): void {
    if (!message) return this.#onBadMessage();
    const request = this.#requests.get(code);
    if (request) this.#receiveWhileSyncing(code, request, message);
    else this.#handle(code, message);
  }

  #receiveWhileSyncing(code: string, request: SyncRequest, message: RoomBusMessage): void {
    const self = this.bus.process;
    if (message.type === 'ask' && message.from !== self) {
      return this.#send(code, { type: 'state', to: message.from, rooms: [] });
    }
    if (message.type === 'ask') {
      request.buffered = [];
      return this.#countAnswers(code, request);
    }
    // Skip the messages that were ordered before our request: the snapshots in the answers include them.
    if (request.buffered === null) return;
    if (message.type !== 'state') return void request.buffered.push(message);
    if (message.to !== self) return;
    if (message.rooms.length > 0) return this.#finishRequest(code, message.rooms);
    request.answers++;
    this.#countAnswers(code, request);
  }

  #countAnswers(code: string, { buffered, expected, answers }: SyncRequest): void {
    if (buffered !== null && expected !== null && answers >= expected)
      this.#finishRequest(code, []);
  }

  /**
   * Ends a state transfer: installs the snapshots, then applies the buffered messages.
   * @param rooms all rooms with this code, at the time of the request
   */
  #finishRequest(code: string, rooms: readonly RoomSnapshot[]): void {
    const request = this.#requests.get(code);
    if (!request) return;
    const { directory, platform } = this.hub;
    request.cancelTimer();
    this.#requests.delete(code);
    for (const state of rooms) addRoom(directory, roomFromSnapshot(code, state, platform.now()));
    for (const message of request.buffered ?? []) this.#handle(code, message);
    for (const onSynced of request.waiting) onSynced();
    this.#unsubscribeIfUnused(code);
  }

  #handle(code: string, message: RoomBusMessage): void {
    if (message.type === 'event') return this.#apply(message.event);
    if (message.type === 'merge') return this.#onSnapshot(code, message);
    if (message.type === 'state' || message.from === this.bus.process) return;
    const rooms = roomsWithCode(this.hub.directory, code).map(roomSnapshotOf);
    this.#send(code, { type: 'state', to: message.from, rooms });
  }

  /** Removes the connections of a lost process from all rooms. `null` means that all other processes are lost. */
  onProcessLost(process: string | null): void {
    const { hub, bus, local } = this;
    const isLost = (owner: string): boolean =>
      process === null ? owner !== bus.process : owner === process;
    for (const room of hub.directory.rooms.values()) {
      const { code, founder } = room;
      for (const connection of connectionsOf(room)) {
        if (!isLost(serverProcessOf(connection))) continue;
        local.dispatch({ type: 'disconnect', code, founder, connection, at: 0 });
      }
    }
  }

  onPartitionHealed(): void {
    for (const room of this.hub.directory.rooms.values())
      this.#sendSnapshot(room, { answer: true });
  }

  /** @param answer whether the others should send their snapshots too */
  #sendSnapshot(room: SignalingRoom, { answer }: { readonly answer: boolean }): void {
    const from = this.bus.process;
    this.#send(room.code, { type: 'merge', from, state: roomSnapshotOf(room), answer });
  }

  #onSnapshot(
    code: string,
    { from, state, answer }: Extract<RoomBusMessage, { type: 'merge' }>,
  ): void {
    if (from === this.bus.process) return this.#onOwnSnapshot(code, state);
    const { directory } = this.hub;
    const now = this.hub.platform.now();
    const room =
      findRoom(directory, { code, founder: state.founder }) ??
      addRoom(
        directory,
        roomFromSnapshot(code, { ...state, present: [], hall: [], waiting: [] }, now),
      );
    this.hub.deliver(mergeRoomSnapshot(room, state, { from, now }));
    for (const connection of connectionsOf(room)) this.#disconnectIfGone(room, connection);
    if (answer) this.#sendSnapshot(room, { answer: false });
  }

  /** A departure that was still on the bus is missing in our snapshot, so the others have just undone it. Repeat it. */
  #onOwnSnapshot(code: string, { founder, present, hall, waiting }: RoomSnapshot): void {
    const room = findRoom(this.hub.directory, { code, founder });
    for (const { connection } of [...present, ...hall, ...waiting]) {
      if (serverProcessOf(connection) !== this.bus.process) continue;
      const isInRoom = room && hasConnection(room, connection);
      const isReturning = this.#codes.get(code)?.has(connection);
      if (!isInRoom && !isReturning) this.#publishDisconnect({ code, founder }, connection);
    }
  }

  #send(code: string, message: RoomBusMessage, reached?: (processes: number) => void): void {
    this.bus.publish(busTopicOf(code), JSON.stringify(message), reached);
  }
}
