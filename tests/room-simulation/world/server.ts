/** The real signaling server on a simulated machine, and the WebSockets to it. */
import { EventEmitter } from 'node:events';
import type { IncomingMessage, Server as HttpServer } from 'node:http';
import type { Duplex } from 'node:stream';
import { Registry } from 'prom-client';
import type { WebSocket } from 'ws';
import type { SocketSource } from '#signaling/limits/limits.ts';
import type { UpgradeRequest } from '#signaling/limits/socket-scheduler.ts';
import type { LanAddress } from '#signaling/rules/lan-address.ts';
import { signalingLimits, signalingSocketPath } from '#signaling/rules/messages.ts';
import { workCostsInBytes, type SocketMeter } from '#signaling/limits/budgets.ts';
import type { ServerPlatform } from '#signaling/platform.ts';
import type { IceServers } from '#signaling/rules/messages.ts';
import { createSignalingServer } from '#signaling/server.ts';
import type { Socket, SocketEvents } from '#runtime/platform/platform.ts';
import { SimulatedConnection } from './connection.ts';
import type { SimulatedDevice } from './device.ts';
import { SimulatedThread } from './thread.ts';
import type { SimulatedWorld } from './world.ts';

/** The close codes for a connection that broke, a close without a code, and a message above the limit (RFC 6455 §7.4.1). */
const abnormalClosure = 1006;
const noStatus = 1005;
const messageTooBig = 1009;

/** The server's end of a socket: what the server uses of the package `ws`. */
class ServerSocket extends EventEmitter {
  readonly OPEN = 1;
  readyState = 1;
  /** `null` unless the server has accepted it. */
  meter: SocketMeter | null = null;
  readonly #link: SimulatedSocket;
  readonly #unread: (() => void)[] = [];

  constructor(link: SimulatedSocket) {
    super();
    this.#link = link;
  }

  send(data: string | Buffer, sent?: () => void): void {
    const message = typeof data === 'string' ? data : new Uint8Array(data).buffer;
    this.#link.toTab((events) => events.message(message), data.length);
    if (sent) this.#link.server.post(0, sent);
  }

  receive(data: Buffer, type: 'text' | 'binary'): void {
    if (data.length > signalingLimits.messageBytesMax) return this.close(messageTooBig);
    this.emit('message', data, type === 'binary');
    this.meter?.charge(data.length + workCostsInBytes[type === 'binary' ? 'frame' : 'text']);
  }

  /** Calls `read` in order, once the socket's budgets allow it, as the server's `SocketScheduler` does. */
  enqueue(read: () => void): void {
    if (this.#unread.push(read) === 1) this.#drain();
  }

  #drain(): void {
    while (this.#unread.length > 0) {
      const waitMs = this.meter?.takeWaitMs() ?? 0;
      if (waitMs > 0) return this.#link.server.post(waitMs, () => this.#drain());
      this.#unread.shift()?.();
    }
  }

  /** A browser answers by itself, also while the page is frozen. */
  ping(): void {
    const { connection, page } = this.#link;
    const onPong = (): void => {
      this.emit('pong');
      this.meter?.charge(workCostsInBytes.frame);
    };
    connection.back.send(() => page.isAlive && this.#link.toServer(onPong));
  }

  close(code = noStatus): void {
    if (this.readyState !== this.OPEN) return;
    this.readyState = 3;
    this.#link.closeAtTab(code);
    this.#link.server.post(0, () => this.emit('close'));
  }

  terminate(): void {
    this.close(abnormalClosure);
  }
}

/** One WebSocket with both its ends. */
export class SimulatedSocket implements Socket {
  readonly connection: SimulatedConnection;
  readonly page: SimulatedThread;
  readonly server: SimulatedThread;
  readonly far = new ServerSocket(this);
  readonly #world: SimulatedWorld;
  /** `null` once the tab's end has closed. */
  #events: SocketEvents | null;
  /** The server speaks first, so its first message stands for the end of the handshake. */
  #isConnecting = true;

  constructor(world: SimulatedWorld, page: SimulatedThread, events: SocketEvents) {
    this.#world = world;
    this.page = page;
    this.server = world.server.thread;
    this.#events = events;
    this.connection = new SimulatedConnection(page.device, this.server.device);
    // The system closes the sockets of a process that ends.
    page.onEnd(() => this.close());
    this.server.onEnd(() => this.far.terminate());
  }

  get isOpen(): boolean {
    return this.#events !== null;
  }

  send(message: string | Uint8Array<ArrayBuffer>): void {
    if (!this.isOpen) return;
    if (this.#isConnecting)
      throw new DOMException('Still in CONNECTING state.', 'InvalidStateError');
    const data = Buffer.from(message as Uint8Array);
    this.#world.noteMessage(data.length);
    const type = typeof message === 'string' ? 'text' : 'binary';
    this.toServer(() => this.far.receive(data, type), data.length);
  }

  close(): void {
    this.#events = null;
    this.toServer(() => this.far.close());
  }

  toServer(arrive: () => void, bytes = 0): void {
    this.connection.out.send(() => this.server.enter(() => this.far.enqueue(arrive)), bytes);
  }

  toTab(arrive: (events: SocketEvents) => void, bytes = 0): void {
    this.#world.noteMessage(bytes);
    const onArrival = (): void => {
      this.#isConnecting = false;
      if (this.#events) arrive(this.#events);
    };
    this.connection.back.send(() => this.page.enter(onArrival), bytes);
  }

  closeAtTab(code: number): void {
    this.toTab(() => this.fail(code));
  }

  /** Tells the page that the socket has closed. */
  fail(code = abnormalClosure): void {
    const events = this.#events;
    this.#events = null;
    events?.close(code);
  }
}

export class SimulatedServer {
  readonly #world: SimulatedWorld;
  readonly #device: SimulatedDevice;
  /** What it tells a page on its own machine, best first. */
  addresses: readonly LanAddress[] = [];
  /** What a tunnel answers to each plain request in the server's place; `null` passes them on. */
  refusal: { readonly status: number; readonly body: string } | 'hangs' | null = null;
  /** What a proxy in front of the server does with each WebSocket. */
  proxy: 'passes' | 'refuses' | 'hangs' = 'passes';
  thread: SimulatedThread;
  /** The metrics of the running process. */
  registry = new Registry();
  /** The STUN servers that it names to each tab. */
  iceServers: IceServers = [];
  #http = new EventEmitter();
  #sockets: SimulatedSocket[] = [];

  constructor(world: SimulatedWorld, device: SimulatedDevice) {
    this.#world = world;
    this.#device = device;
    this.thread = this.#boot();
  }

  get isUp(): boolean {
    return this.thread.isAlive;
  }

  /** Starts a new process, which knows no room. */
  start(): void {
    if (!this.isUp) this.thread = this.#boot();
  }

  /** `killed`: the system closes its sockets. `vanished`: the machine is gone, and nobody is told. */
  stop(how: 'killed' | 'vanished'): void {
    if (how === 'vanished') for (const { connection } of this.#sockets) connection.cut();
    this.#sockets = [];
    this.thread.end();
  }

  /** Opens a WebSocket from `page`. */
  connect(page: SimulatedThread, events: SocketEvents): SimulatedSocket {
    const link = new SimulatedSocket(this.#world, page, events);
    const fails = page.device.network === 'offline' || !this.isUp || this.proxy === 'refuses';
    if (fails) page.post(20, () => link.fail());
    else if (this.proxy === 'passes') {
      // A whole class is behind one address.
      const request = {
        url: signalingSocketPath,
        headers: {},
        socket: { remoteAddress: '10.0.0.1' },
      };
      // A stream that is corked already needs no tick of Node.
      const stream = { writableCorked: 1, socket: link.far };
      const http = this.#http;
      link.toServer(() => http.emit('upgrade', request as IncomingMessage, stream, null));
      this.#sockets.push(link);
    }
    return link;
  }

  #boot(): SimulatedThread {
    const thread = new SimulatedThread(this.#device);
    const { noteError } = this.#device.scheduler;
    this.#http = new EventEmitter();
    const server = createSignalingServer({
      server: this.#http as HttpServer,
      platform: platformOf(thread),
      sockets,
      iceServersFor: () => this.iceServers,
      log: { info: () => undefined, warn: noteError, error: (_, error) => noteError(error) },
    });
    this.registry = server.registry;
    return thread;
  }
}

const socketOf = ({ stream }: UpgradeRequest) =>
  (stream as Duplex & { socket: WebSocket & Pick<ServerSocket, 'meter'> }).socket;

function platformOf(thread: SimulatedThread): ServerPlatform {
  const random = thread.device.randomFor('server');
  return {
    now: () => thread.now(),
    wallClock: () => thread.wallClock(),
    after(ms, run) {
      const timer = thread.setTimeout(run, ms);
      return () => thread.clear(timer);
    },
    randomBelow: (n) => random.between(0, n - 1),
  };
}

const sockets: SocketSource = {
  accept(upgrade, opened) {
    const socket = socketOf(upgrade);
    const meter = opened(socket);
    socket.meter = meter;
    socket.once('close', () => meter.close());
  },
  refuse: (upgrade, tell) => tell(socketOf(upgrade)),
};
