/**
 * State machine replication of rooms: every process with members in a room receives its events in total order from the
 * bus, and applies them.
 *
 * A process that joins later gets a snapshot (state transfer), and applies later events on top. If the bus fails, each
 * process continues alone (split brain), and they merge their rooms afterwards (room-snapshots.ts). When a process
 * crashes, its members are dropped after a timeout, and their tabs reconnect to another process.
 */
import {
  addRoom,
  findRoom,
  roomsWithCode,
  stepRoomDirectory,
  type DirectoryEvent,
  type RoomDirectory,
} from '../rules/directory.ts';
import {
  connectionsOf,
  serverProcessOf,
  type SignalingRoom,
  type RoomOutput,
} from '../rules/room-state.ts';
import {
  busTopicOf,
  decodeBusEnvelope,
  encodeBusEnvelope,
  parseRoomBusMessage,
  type BusEnvelope,
  type RoomBusMessage,
  type RoomSnapshot,
} from './bus-messages.ts';
import type { RoomBus } from './bus.ts';
import { mergeRoomSnapshot, roomFromSnapshot, roomSnapshotOf } from './room-snapshots.ts';

export interface ReplicationOptions {
  readonly directory: RoomDirectory;
  readonly bus: RoomBus;
  /** Reads a monotonic clock, in milliseconds. */
  readonly now: () => number;
  /** Starts a timer, and returns a function that cancels it. */
  readonly after: (ms: number, run: () => void) => () => void;
  /** Gets each event of this process's rooms, in the order that all processes have. */
  readonly onEvent: (event: DirectoryEvent) => void;
  /** Gets a signal or a frame for people whose connections are at this process. */
  readonly onEnvelope: (envelope: BusEnvelope) => void;
  /** Called with the messages to send to tabs after another process was lost or a snapshot was merged. */
  readonly onOutput: (output: readonly RoomOutput[]) => void;
  /** Called after the snapshot of another process was merged into `room`. */
  readonly onMerged: (room: SignalingRoom) => void;
  readonly onBadMessage: () => void;
  /** Whether this process has a room with `code`, or may get one. */
  readonly isInUse: (code: string) => boolean;
}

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
  readonly #options: ReplicationOptions;
  /** The codes whose topics this process listens to. All rooms with one code share a topic. */
  readonly #codes = new Set<string>();
  /** State transfers in progress, by code. A subscribed code without one is up to date. */
  readonly #requests = new Map<string, SyncRequest>();

  constructor(options: ReplicationOptions) {
    this.#options = options;
    options.bus.start({
      received: (bytes) => {
        const envelope = decodeBusEnvelope(bytes);
        if (envelope) options.onEnvelope(envelope);
      },
      lost: (process) => this.#onProcessLost(process),
      found: () => {
        for (const room of options.directory.rooms.values())
          this.#sendSnapshot(room, { answer: true });
      },
    });
  }

  /** Calls `onSynced` when the directory has all rooms with `code`, and from then on gets their events. */
  subscribe(code: string, onSynced: () => void): void {
    const open = this.#requests.get(code);
    if (open) return void open.waiting.push(onSynced);
    if (this.#codes.has(code)) return onSynced();

    const { bus } = this.#options;
    const cancelTimer = this.#options.after(syncTimeoutMs, () => this.#finishRequest(code, []));
    const request: SyncRequest = {
      buffered: null,
      expected: null,
      answers: 0,
      waiting: [onSynced],
      cancelTimer,
    };
    this.#codes.add(code);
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
  unsubscribeIfUnused(code: string): void {
    if (!this.#codes.has(code) || this.#requests.has(code)) return;
    if (this.#options.isInUse(code)) return;
    this.#codes.delete(code);
    this.#options.bus.leave(busTopicOf(code));
  }

  /** Delivers `event` to `onEvent` in every process that has its room, this one too. */
  publish(event: DirectoryEvent): void {
    this.#send(event.code, { type: 'event', event });
  }

  /** Delivers `envelope` to `onEnvelope` in `process`, or calls `unreachable`. */
  sendEnvelope(process: string, envelope: BusEnvelope, unreachable: () => void): void {
    const { bus, onEnvelope } = this.#options;
    if (process === bus.process) return onEnvelope(envelope);
    bus.sendTo(process, encodeBusEnvelope(envelope), (isReached) => {
      if (!isReached) unreachable();
    });
  }

  #receive(code: string, message: RoomBusMessage | null): void {
    if (!message) return this.#options.onBadMessage();
    const request = this.#requests.get(code);
    if (request) this.#receiveWhileSyncing(code, request, message);
    else this.#handle(code, message);
  }

  #receiveWhileSyncing(code: string, request: SyncRequest, message: RoomBusMessage): void {
    const self = this.#options.bus.process;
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
    const { directory, now } = this.#options;
    request.cancelTimer();
    this.#requests.delete(code);
    for (const state of rooms) addRoom(directory, roomFromSnapshot(code, state, now()));
    for (const message of request.buffered ?? []) this.#handle(code, message);
    for (const onSynced of request.waiting) onSynced();
    this.unsubscribeIfUnused(code);
  }

  #handle(code: string, message: RoomBusMessage): void {
    const { directory, bus, onEvent } = this.#options;
    if (message.type === 'event') return onEvent(message.event);
    if (message.type === 'state' || message.from === bus.process) return;
    if (message.type === 'merge') return this.#onSnapshot(code, message);
    const rooms = roomsWithCode(directory, code).map(roomSnapshotOf);
    this.#send(code, { type: 'state', to: message.from, rooms });
  }

  /** Removes the connections of a lost process from all rooms. `null` means that all other processes are lost. */
  #onProcessLost(process: string | null): void {
    const { directory, bus, now, onOutput } = this.#options;
    const isLost = (owner: string): boolean =>
      process === null ? owner !== bus.process : owner === process;
    for (const room of directory.rooms.values()) {
      const { code, founder } = room;
      for (const connection of connectionsOf(room)) {
        if (!isLost(serverProcessOf(connection))) continue;
        const event = { type: 'disconnect', code, founder, connection, at: 0 } as const;
        onOutput(stepRoomDirectory(directory, event, now()));
      }
    }
  }

  /** @param answer whether the others should send their snapshots too */
  #sendSnapshot(room: SignalingRoom, { answer }: { readonly answer: boolean }): void {
    const from = this.#options.bus.process;
    this.#send(room.code, { type: 'merge', from, state: roomSnapshotOf(room), answer });
  }

  #onSnapshot(
    code: string,
    { from, state, answer }: Extract<RoomBusMessage, { type: 'merge' }>,
  ): void {
    const { directory, now, onOutput, onMerged } = this.#options;
    const room =
      findRoom(directory, { code, founder: state.founder }) ??
      addRoom(
        directory,
        roomFromSnapshot(code, { ...state, present: [], hall: [], waiting: [] }, now()),
      );
    onOutput(mergeRoomSnapshot(room, state, { from, now: now() }));
    onMerged(room);
    if (answer) this.#sendSnapshot(room, { answer: false });
  }

  #send(code: string, message: RoomBusMessage, reached?: (processes: number) => void): void {
    this.#options.bus.publish(busTopicOf(code), JSON.stringify(message), reached);
  }
}
