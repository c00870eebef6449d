/**
 * The signaling server's core. It admits tabs to rooms, forwards their WebRTC signals, and relays their encrypted
 * frames. It reads neither signals nor frames, so it takes no part in consensus.
 *
 * A room's *members* link with each other. Its *hall* has further guests, who talk only with the *facilitators*: the
 * room's *founder* and the founder's deputies. Facilitators sign *policies*, which say who may be in the room.
 *
 * A message (rules/messages.ts) takes one of two ways:
 *
 *   entry, policy, leave:  receive → dispatch to the room's state machine (rules/room.ts) → send its output
 *   signal, frame:         receive → forward → send
 *
 * The hub has no limits. server.ts adds them as middleware, with all else that the open internet needs.
 */
import { randomBytes } from 'node:crypto';
import type { WebSocket } from 'ws';
import { nodePlatform, repeatEvery, verifyNatively, type ServerPlatform } from './platform.ts';
import {
  createRoomDirectory,
  dropRoom,
  expiredRooms,
  findRoom,
  roomForTypedCode,
  roomsWithCode,
  stepRoomDirectory,
  type DirectoryEvent,
  type EntryRequest,
  type RoomAction,
} from './rules/directory.ts';
import { isKeyProved, isPolicySigned } from './rules/key-proof.ts';
import {
  hallBroadcastId,
  relayHeaderBytes,
  socketCloseCodes,
  type EntryMessage,
  type IceServers,
  type MessageToServer,
  type MessageToTab,
  type SignalingError,
  type WebRtcSignal,
} from './rules/messages.ts';
import { parseMessageToServer } from './rules/parse-inbound.ts';
import { randomRoomCode } from './rules/room-code.ts';
import {
  allowedReceiverOf,
  hasConnection,
  isFacilitator,
  personIdAt,
  receiversOf,
  type ConnectionId,
  type RoomOutput,
  type SignalingRoom,
} from './rules/room-state.ts';
import { policyOutranks, type RoomIdentity, type SignedPolicy } from './rules/signed-policy.ts';

/** The connection of one browser tab. */
export interface Tab {
  readonly id: ConnectionId;
  readonly socket: WebSocket;
  /** The challenge that the tab signs. It is fresh for each connection, so a proof cannot be replayed. */
  readonly nonce: string;
  /** The room that last admitted this tab or let it wait. */
  room: RoomIdentity | null;
  /** The time of its last message or pong, in ms. */
  receivedAt: number;
}

/** What the hub does. Middleware can wrap each step. */
export interface HubSteps {
  /** Takes a message from a socket. Nobody has checked it yet. */
  receive(tab: Tab, data: Buffer, isBinary: boolean): void;
  /** Acts on a well-formed JSON message. */
  handle(tab: Tab, message: MessageToServer): void;
  /** Whether a facilitator of `room` has signed the policy that `tab` brings. */
  verifyPolicy(tab: Tab, policy: SignedPolicy, room: RoomIdentity): boolean;
  /** Finds the room for a tab that has proved its key. */
  enter(tab: Tab, entry: EntryRequest): void;
  /** Applies an event to its room, and delivers the room's output. */
  dispatch(event: DirectoryEvent): void;
  /** Passes a signal or a frame to the person with the id `to`, or to the whole hall. */
  forward(room: SignalingRoom, to: string, payload: WebRtcSignal | Buffer): void;
  send(tab: Tab, message: MessageToTab | Buffer): void;
  /** Ends a connection. Without a close `code`, the tab is not told. `reason` is for the operator. */
  close(tab: Tab, reason: string, code?: number): void;
  /** Pings all tabs, closes silent ones, and forgets rooms that have been empty too long. */
  heartbeat(): void;
  forget(room: SignalingRoom): void;
}

/** Wraps some of the hub's steps. A wrapper may call the same step of `next` now, later or never. */
export type Middleware = (next: HubSteps, hub: Hub) => Partial<HubSteps>;

export interface HubOptions {
  readonly platform?: ServerPlatform;
  /** Begins each connection id. Hubs that share rooms need different names. */
  readonly name?: string | undefined;
  /** The characters with which new room codes may begin; all by default. */
  readonly firstLetters?: string;
  /** The pause between heartbeats, in ms. Pings keep middleboxes awake and find dead connections. */
  readonly pingEveryMs?: number;
  /** The idle timeout of a connection, in ms. It must allow for a phone that sleeps for two minutes. */
  readonly silenceMs?: number;
}

export class Hub {
  readonly directory = createRoomDirectory({ hasHalls: true });
  readonly tabs = new Map<ConnectionId, Tab>();
  readonly platform: ServerPlatform;
  readonly #stopHeartbeat: () => void;
  #lastId = 0;

  /** The hub calls its own steps through this object, so that middleware sees them. */
  steps: HubSteps = {
    receive: (tab, data, isBinary) => this.#receive(tab, data, isBinary),
    handle: (tab, message) => this.#handle(tab, message),
    verifyPolicy: (_tab, policy, room) => isPolicySigned(policy, room, verifyNatively),
    enter: (tab, entry) => this.#enter(tab, entry),
    dispatch: (event) => this.#dispatch(event),
    forward: (room, to, payload) => this.#forward(room, to, payload),
    send: ({ socket }, data) => socket.send(Buffer.isBuffer(data) ? data : JSON.stringify(data)),
    close: ({ socket }, _reason, code) => (code ? socket.close(code) : socket.terminate()),
    heartbeat: () => this.#heartbeat(),
    forget: (room) => dropRoom(this.directory, room),
  };
  readonly #options: HubOptions;

  constructor(options: HubOptions = {}) {
    this.#options = options;
    const { platform = nodePlatform, pingEveryMs = 20_000 } = options;
    this.platform = platform;
    this.#stopHeartbeat = repeatEvery(platform, pingEveryMs, () => this.steps.heartbeat());
  }

  /** Adds middleware. What is added last runs first. */
  use(middleware: Middleware): void {
    this.steps = { ...this.steps, ...middleware(this.steps, this) };
  }

  /** Serves an open socket until it closes. `iceServers` are the STUN servers for its tab. */
  accept(socket: WebSocket, iceServers: IceServers = []): Tab {
    const { now } = this.platform;
    const id = `${this.#options.name ?? 'hub'}.${++this.#lastId}`;
    const nonce = randomBytes(16).toString('hex');
    const tab: Tab = { id, socket, nonce, room: null, receivedAt: now() };
    this.tabs.set(id, tab);
    socket.on('message', (data: Buffer, isBinary) => {
      tab.receivedAt = now();
      if (socket.readyState === socket.OPEN) this.steps.receive(tab, data, isBinary);
    });
    socket.on('pong', () => (tab.receivedAt = now()));
    // Without a listener, an error would end the process. The close event follows it.
    socket.on('error', () => undefined);
    socket.on('close', () => {
      this.tabs.delete(id);
      this.#act(tab, { type: 'disconnect' });
    });
    // TURN is middleware too (hosting/ice.ts).
    this.steps.send(tab, { type: 'welcome', nonce, iceServers, hasTurn: false });
    return tab;
  }

  #receive(tab: Tab, data: Buffer, isBinary: boolean): void {
    if (isBinary) return this.#onFrame(tab, data);
    const message = parseMessageToServer(data.toString('utf8'));
    if (message) this.steps.handle(tab, message);
    else this.refuse(tab, 'bad-message');
  }

  #handle(tab: Tab, message: MessageToServer): void {
    switch (message.type) {
      case 'create':
      case 'join':
      case 'resume':
        return this.#onEntry(tab, message);
      case 'policy':
        return this.#onPolicy(tab, message.policy);
      case 'linked':
      case 'leave':
        return this.#act(tab, message);
      case 'signal':
        return this.#onSignal(tab, message.to, message.data);
      case 'ping':
        return this.steps.send(tab, { type: 'pong' });
    }
  }

  /** Verifies the tab's key. A tab that resumes may bring a policy, from which a restarted server rebuilds the room. */
  #onEntry(tab: Tab, message: EntryMessage): void {
    const { type, member, proof, version } = message;
    const code = type === 'create' ? '' : message.code;
    if (!isKeyProved(tab.nonce, { member, code, proof }, verifyNatively))
      return this.refuse(tab, 'bad-proof');
    const founder = type === 'create' ? member.id : message.founder;
    const entry = { type, code, founder, member, version, wiped: 'wiped' in message, policy: null };
    if (type === 'create') return this.#enterWithNewCode(tab, entry);
    if (type === 'join' || !message.policy) return this.steps.enter(tab, entry);
    // After a restart, all 64 members bring the same policy. Only a newer one is worth verifying.
    const known = findRoom(this.directory, message)?.policy ?? null;
    const policy = policyOutranks(message.policy, known) ? message.policy : null;
    if (policy && !this.steps.verifyPolicy(tab, policy, message))
      return this.refuse(tab, 'bad-proof');
    this.steps.enter(tab, { ...entry, policy, followsPolicy: true });
  }

  #enterWithNewCode(tab: Tab, entry: EntryRequest): void {
    const code = randomRoomCode(this.platform.randomBelow, this.#options.firstLetters);
    this.steps.enter(tab, { ...entry, code });
  }

  #enter(tab: Tab, entry: EntryRequest): void {
    const { type, code, founder } = entry;
    if (type === 'create' && roomsWithCode(this.directory, code).length > 0)
      return this.#enterWithNewCode(tab, entry);
    // A link names the room's founder. A typed code does not, so it may give an error instead of a room.
    const room = founder ? { code, founder } : roomForTypedCode(this.directory, code);
    if (typeof room === 'string') return this.refuse(tab, room);
    const at = this.platform.wallClock();
    this.steps.dispatch({ ...entry, founder: room.founder, connection: tab.id, at });
  }

  /** Any member may bring a policy, because a facilitator has signed it. */
  #onPolicy(tab: Tab, policy: SignedPolicy): void {
    const room = this.roomOf(tab);
    if (!room?.membersByConnection.has(tab.id)) return this.refuse(tab, 'not-allowed');
    if (!policyOutranks(policy, room.policy)) return;
    if (this.steps.verifyPolicy(tab, policy, room)) this.#act(tab, { type: 'policy', policy });
    else this.refuse(tab, 'bad-proof');
  }

  /** Turns what a tab does into an event of its room. */
  #act({ id, room }: Tab, action: RoomAction): void {
    const at = this.platform.wallClock();
    if (room) this.steps.dispatch({ ...action, ...room, connection: id, at });
  }

  #dispatch(event: DirectoryEvent): void {
    this.deliver(stepRoomDirectory(this.directory, event, this.platform.now()));
    const isEntry = 'member' in event;
    if (isEntry) this.#noteEntry(event);
  }

  /** If the room has taken the tab, the tab leaves the room that it was in before. */
  #noteEntry({ code, founder, connection }: DirectoryEvent): void {
    const tab = this.tabs.get(connection);
    const room = findRoom(this.directory, { code, founder });
    if (!tab || !room || !hasConnection(room, connection)) return;
    if (room !== this.roomOf(tab)) this.#act(tab, { type: 'disconnect' });
    tab.room = { code, founder };
  }

  /** A signal is a WebRTC offer, answer or ICE candidate. Only members link with each other; hall guests do not. */
  #onSignal(tab: Tab, to: string, data: string): void {
    const room = this.roomOf(tab);
    const from = room?.membersByConnection.get(tab.id);
    if (from && room?.present.has(to)) this.steps.forward(room, to, { type: 'signal', from, data });
    else this.refuse(tab, 'not-there', to);
  }

  /**
   * Frames travel between members without a direct link, and between facilitators and the hall. A frame begins with its
   * receiver's id. The hub writes the sender's id over it, and does not look at the rest.
   */
  #onFrame(tab: Tab, frame: Buffer): void {
    const room = this.roomOf(tab);
    const from = room && personIdAt(room, tab.id);
    if (!room || !from || frame.length <= relayHeaderBytes) return this.refuse(tab, 'bad-message');
    const to = frame.toString('hex', 0, relayHeaderBytes);
    const isBroadcast = to === hallBroadcastId;
    if (isBroadcast && !isFacilitator(room, from)) return this.refuse(tab, 'not-allowed');
    if (!isBroadcast && !allowedReceiverOf(room, from, to))
      return this.refuse(tab, 'not-there', to);
    frame.write(from, 'hex');
    this.steps.forward(room, to, frame);
  }

  #forward(room: SignalingRoom, to: string, payload: WebRtcSignal | Buffer): void {
    for (const { connection } of receiversOf(room, to)) {
      const tab = this.tabs.get(connection);
      if (tab) this.steps.send(tab, payload);
    }
  }

  /** Carries out a room's output, for the tabs that are connected here. */
  deliver(outputs: readonly RoomOutput[]): void {
    for (const output of outputs) {
      const tab = this.tabs.get(output.to);
      if (!tab) continue;
      if ('message' in output) this.steps.send(tab, output.message);
      else this.steps.close(tab, output.close, socketCloseCodes[output.close]);
    }
  }

  /** Sends an error. `about` is the id of a person whom the tab could not reach. */
  refuse(tab: Tab, error: SignalingError, about?: string): void {
    this.steps.send(tab, { type: 'error', error, about });
  }

  roomOf({ room }: Tab): SignalingRoom | undefined {
    return room ? findRoom(this.directory, room) : undefined;
  }

  #heartbeat(): void {
    const { silenceMs = 150_000 } = this.#options;
    const now = this.platform.now();
    for (const tab of this.tabs.values()) {
      if (now - tab.receivedAt > silenceMs) this.steps.close(tab, 'silent');
      else if (tab.socket.readyState === tab.socket.OPEN) tab.socket.ping();
    }
    for (const room of expiredRooms(this.directory, now)) this.steps.forget(room);
  }

  /** Closes all sockets gracefully, and terminates those that are still open after one second. */
  async stop(): Promise<void> {
    this.#stopHeartbeat();
    const closed = [...this.tabs.values()].map(({ socket }) => {
      socket.close(socketCloseCodes.goingAway);
      return new Promise((resolve) => socket.once('close', resolve));
    });
    const timeout = new Promise<void>((resolve) => this.platform.after(1_000, resolve));
    await Promise.race([Promise.all(closed), timeout]);
    for (const { socket } of this.tabs.values()) socket.terminate();
  }
}
