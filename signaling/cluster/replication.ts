/**
 * Keeps a room equal in all processes that have members of it. A room is a replicated state machine: every process gets
 * the room's events from the bus in one order, and steps them.
 *
 * A process that joins later asks for the room on its topic, gets its state, and steps later events on top. If the bus
 * fails, each process goes on alone; when it is back, they merge their rooms (room-copies.ts). When a process dies, its
 * members are dropped after some silence, and its tabs come back through another process.
 */
import {
  addRoom,
  roomAt,
  roomsWith,
  step,
  type DirectoryEvent,
  type RoomDirectory,
} from '../rules/directory.ts';
import { connectionsOf, processOf, type Room, type RoomOutput } from '../rules/room-state.ts';
import {
  busTopicOf,
  decodeParcel,
  encodeParcel,
  parseRoomMessage,
  type Parcel,
  type RoomBusMessage,
  type RoomState,
} from './bus-messages.ts';
import type { RoomBus } from './bus.ts';
import { merge, roomOf, stateOf } from './room-copies.ts';

export interface ReplicationOptions {
  readonly directory: RoomDirectory;
  readonly bus: RoomBus;
  /** Monotonic, in milliseconds. */
  readonly now: () => number;
  /** Starts a timer, and returns a function that cancels it. */
  readonly after: (ms: number, run: () => void) => () => void;
  /** Gets each event of this process's rooms, in the order that all processes have. */
  readonly onEvent: (event: DirectoryEvent) => void;
  /** Gets a signal or a frame for people whose connections are at this process. */
  readonly onParcel: (parcel: Parcel) => void;
  /** Gets the messages for tabs that follow from a lost process or from a merge. */
  readonly onOutput: (output: readonly RoomOutput[]) => void;
  /** Called after the snapshot of another process was merged into `room`. */
  readonly onMerged: (room: Room) => void;
  readonly onBadMessage: () => void;
  /** Whether this process has a room with `code`, or may get one. */
  readonly isInUse: (code: string) => boolean;
}

/** This process has asked the others for their rooms with one code. */
interface Question {
  /** Messages since we asked; `null`: our own request has not come back yet. */
  since: RoomBusMessage[] | null;
  /** Answers to wait for; `null` while unknown. */
  expected: number | null;
  answers: number;
  readonly waiting: (() => void)[];
  readonly cancelTimer: () => void;
}

/** How long to wait for answers, in ms: a process may die before it answers. */
const answerMs = 2_000;

export class RoomReplication {
  readonly #options: ReplicationOptions;
  /** The codes whose topics this process listens to. All rooms with one code share a topic. */
  readonly #codes = new Set<string>();
  /** By code. Without an open request, this process has all rooms with a code that it listens to. */
  readonly #questions = new Map<string, Question>();

  constructor(options: ReplicationOptions) {
    this.#options = options;
    options.bus.start({
      told: (bytes) => {
        const parcel = decodeParcel(bytes);
        if (parcel) options.onParcel(parcel);
      },
      lost: (process) => this.#onProcessLost(process),
      found: () => {
        for (const room of options.directory.rooms.values()) this.#sendCopy(room, { answer: true });
      },
    });
  }

  /** Calls `known` when the directory has all rooms with `code`, and from then on gets their events. */
  subscribe(code: string, known: () => void): void {
    const open = this.#questions.get(code);
    if (open) return void open.waiting.push(known);
    if (this.#codes.has(code)) return known();

    const { bus } = this.#options;
    const cancelTimer = this.#options.after(answerMs, () => this.#closeQuestion(code, []));
    const question: Question = {
      since: null,
      expected: null,
      answers: 0,
      waiting: [known],
      cancelTimer,
    };
    this.#codes.add(code);
    this.#questions.set(code, question);
    const receive = (text: string): void => this.#receive(code, parseRoomMessage(text));
    bus.listen(busTopicOf(code), receive, () => {
      this.#send(code, { type: 'ask', from: bus.process }, (processes) => {
        question.expected = processes - 1;
        this.#countAnswers(code, question);
      });
    });
  }

  /** Leaves the topic of `code`, if it has no room and will not get one. */
  unsubscribeIfUnused(code: string): void {
    if (!this.#codes.has(code) || this.#questions.has(code)) return;
    if (this.#options.isInUse(code)) return;
    this.#codes.delete(code);
    this.#options.bus.leave(busTopicOf(code));
  }

  /** Delivers `event` to `onEvent` in every process that has its room, this one too. */
  publish(event: DirectoryEvent): void {
    this.#send(event.code, { type: 'event', event });
  }

  /** Delivers `parcel` to `onParcel` in `process`, or calls `unreachable`. */
  sendParcel(process: string, parcel: Parcel, unreachable: () => void): void {
    const { bus, onParcel } = this.#options;
    if (process === bus.process) return onParcel(parcel);
    bus.tell(process, encodeParcel(parcel), (isReached) => {
      if (!isReached) unreachable();
    });
  }

  #receive(code: string, message: RoomBusMessage | null): void {
    if (!message) return this.#options.onBadMessage();
    const question = this.#questions.get(code);
    if (question) this.#receiveWhileAsking(code, question, message);
    else this.#handle(code, message);
  }

  #receiveWhileAsking(code: string, question: Question, message: RoomBusMessage): void {
    const self = this.#options.bus.process;
    if (message.type === 'ask' && message.from !== self) {
      return this.#send(code, { type: 'state', to: message.from, rooms: [] });
    }
    if (message.type === 'ask') {
      question.since = [];
      return this.#countAnswers(code, question);
    }
    // The answers include everything that came before our request.
    if (question.since === null) return;
    if (message.type !== 'state') return void question.since.push(message);
    if (message.to !== self) return;
    if (message.rooms.length > 0) return this.#closeQuestion(code, message.rooms);
    question.answers++;
    this.#countAnswers(code, question);
  }

  #countAnswers(code: string, { since, expected, answers }: Question): void {
    if (since !== null && expected !== null && answers >= expected) this.#closeQuestion(code, []);
  }

  /** @param rooms all rooms with this code, at the time of the request */
  #closeQuestion(code: string, rooms: readonly RoomState[]): void {
    const question = this.#questions.get(code);
    if (!question) return;
    const { directory, now } = this.#options;
    question.cancelTimer();
    this.#questions.delete(code);
    for (const state of rooms) addRoom(directory, roomOf(code, state, now()));
    for (const message of question.since ?? []) this.#handle(code, message);
    for (const known of question.waiting) known();
    this.unsubscribeIfUnused(code);
  }

  #handle(code: string, message: RoomBusMessage): void {
    const { directory, bus, onEvent } = this.#options;
    if (message.type === 'event') return onEvent(message.event);
    if (message.type === 'state' || message.from === bus.process) return;
    if (message.type === 'merge') return this.#onCopy(code, message);
    const rooms = roomsWith(directory, code).map(stateOf);
    this.#send(code, { type: 'state', to: message.from, rooms });
  }

  /** Disconnects the members at `process`; `null`: at all other processes. */
  #onProcessLost(process: string | null): void {
    const { directory, bus, now, onOutput } = this.#options;
    const isLost = (owner: string): boolean =>
      process === null ? owner !== bus.process : owner === process;
    for (const room of directory.rooms.values()) {
      const { code, founder } = room;
      for (const connection of connectionsOf(room)) {
        if (!isLost(processOf(connection))) continue;
        const event = { type: 'disconnect', code, founder, connection, at: 0 } as const;
        onOutput(step(directory, event, now()));
      }
    }
  }

  /** @param answer whether the others should send their snapshots too */
  #sendCopy(room: Room, { answer }: { readonly answer: boolean }): void {
    const from = this.#options.bus.process;
    this.#send(room.code, { type: 'merge', from, state: stateOf(room), answer });
  }

  #onCopy(code: string, { from, state, answer }: Extract<RoomBusMessage, { type: 'merge' }>): void {
    const { directory, now, onOutput, onMerged } = this.#options;
    const room =
      roomAt(directory, { code, founder: state.founder }) ??
      addRoom(directory, roomOf(code, { ...state, present: [], hall: [], waiting: [] }, now()));
    onOutput(merge(room, state, { from, now: now() }));
    onMerged(room);
    if (answer) this.#sendCopy(room, { answer: false });
  }

  #send(code: string, message: RoomBusMessage, reached?: (processes: number) => void): void {
    this.#options.bus.publish(busTopicOf(code), JSON.stringify(message), reached);
  }
}
