/** A real signaling server on a real socket, and tabs that connect to it. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as v from 'valibot';
import { WebSocket, type ClientOptions } from 'ws';
import type { SignedPolicy } from '#signaling/rules/signed-policy.ts';
import {
  relayHeaderBytes,
  signalingSocketPath,
  messageToTabSchema,
  type IceServers,
  type MessageToTab,
} from '#signaling/rules/messages.ts';
import {
  createSignalingServer,
  type SignalingServer,
  type SignalingServerOptions,
} from '#signaling/server.ts';
import type { TestIdentity } from './test-identity.ts';

export interface LiveServer {
  readonly url: string;
  readonly port: number;
  readonly server: Server;
  readonly signaling: SignalingServer;
  close(): Promise<void>;
}

export async function openLiveServer(
  options: Omit<SignalingServerOptions, 'server'> & { port?: number } = {},
): Promise<LiveServer> {
  const { port: asked = 0, ...rest } = options;
  const server = createServer();
  const signaling = createSignalingServer({ ...rest, server });
  server.listen(asked);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    url: `ws://localhost:${port}${signalingSocketPath}`,
    port,
    server,
    signaling,
    async close() {
      server.close();
      await signaling.close();
      server.closeAllConnections();
    },
  };
}

/** The value of `synod_<name>`; 0 if it has no sample yet. */
export async function readMetric({ signaling }: LiveServer, name: string): Promise<number> {
  const lines = (await signaling.registry.metrics()).split('\n');
  return Number(lines.find((line) => line.startsWith(`synod_${name} `))?.split(' ')[1] ?? 0);
}

/**
 * Options for a connection from another address, as a proxy names it. Its server needs {@link behindProxy}. macOS has
 * only one loopback address, so a test cannot bind a second one.
 */
export const fromAddress = (address: string): ClientOptions => ({
  headers: { 'X-Forwarded-For': address },
});
export const behindProxy = { isProxy: () => true };

/** Long, since the machine may be busy. These tests do not measure time. */
const timeoutMs = 15_000;
/** A tab keeps only the start of each frame, since some tests flood it. */
const framePrefixBytes = 64;

/** One connection. Everything it receives is checked against the schema and queued until asked for. */
export class TestTab {
  readonly #received: MessageToTab[] = [];
  #wake: (() => void) | null = null;
  /** The relayed frames that have come. */
  readonly frames: { from: string; text: string }[] = [];
  closeCode: number | null = null;
  /** The server's first message. */
  welcome: MessageToTab | null = null;
  /** The TURN servers that it was given, each time. */
  readonly turns: IceServers[] = [];
  readonly socket: WebSocket;
  readonly #version: string;

  private constructor(socket: WebSocket, version: string) {
    this.socket = socket;
    this.#version = version;
    socket.on('message', (data, isBinary) => {
      if (isBinary) this.#onFrame(data as Buffer);
      else this.#onMessage(v.parse(messageToTabSchema, JSON.parse(String(data))));
      this.#wake?.();
    });
    socket.on('close', (code) => {
      this.closeCode = code;
      this.#wake?.();
    });
    socket.on('error', () => undefined);
  }

  /** To share a room with real tabs, it needs the `version` of their build. */
  static async connect(
    url: string,
    { version = '', ...options }: ClientOptions & { version?: string } = {},
  ): Promise<TestTab> {
    const tab = new TestTab(new WebSocket(url, options), version);
    tab.welcome = await tab.next();
    return tab;
  }

  /** Empty when the server turned the connection away. */
  get nonce(): string {
    return this.welcome?.type === 'welcome' ? this.welcome.nonce : '';
  }

  /** The next message, in order. Throws when the connection ends or nothing comes. */
  async next(): Promise<MessageToTab> {
    await this.#until(() => this.#received.length > 0 || this.closeCode !== null);
    const message = this.#received.shift();
    if (!message) throw new Error(`the connection ended with ${this.closeCode}`);
    return message;
  }

  /** Waits until `count` relayed frames have come. */
  async relayed(count: number): Promise<void> {
    await this.#until(() => this.frames.length >= count);
  }

  /** The close code, once the connection has ended. */
  async ended(): Promise<number> {
    await this.#until(() => this.closeCode !== null);
    return this.closeCode ?? 0;
  }

  send(message: unknown): void {
    this.socket.send(typeof message === 'string' ? message : JSON.stringify(message));
  }

  async create({ member, prove }: TestIdentity): Promise<MessageToTab> {
    this.send({ type: 'create', member, proof: prove(this.nonce, ''), version: this.#version });
    return this.next();
  }

  /** As with a typed code; with `more.founder`, as by a link. */
  async join(
    code: string,
    { member, prove }: TestIdentity,
    more: { founder?: string; wiped?: true } = {},
  ): Promise<MessageToTab> {
    const proof = prove(this.nonce, code);
    this.send({ type: 'join', code, ...more, member, proof, version: this.#version });
    return this.next();
  }

  async resume(
    room: { code: string; founder: string; policy?: SignedPolicy },
    { member, prove }: TestIdentity,
  ): Promise<MessageToTab> {
    const proof = prove(this.nonce, room.code);
    this.send({ type: 'resume', policy: null, ...room, member, proof, version: this.#version });
    return this.next();
  }

  relay(to: string, text: string): void {
    this.socket.send(Buffer.concat([Buffer.from(to, 'hex'), Buffer.from(text)]));
  }

  #onFrame(frame: Buffer): void {
    const from = frame.toString('hex', 0, relayHeaderBytes);
    this.frames.push({ from, text: frame.toString('utf8', relayHeaderBytes, framePrefixBytes) });
  }

  #onMessage(message: MessageToTab): void {
    if (message.type === 'turn') this.turns.push(message.iceServers);
    else this.#received.push(message);
  }

  sendPolicy(policy: SignedPolicy): void {
    this.send({ type: 'policy', policy });
  }

  /** Resolves when the server has read all that this tab sent before. Drops what the tab received until then. */
  async settle(): Promise<void> {
    const about = '0'.repeat(32);
    this.send({ type: 'signal', to: about, data: '' });
    for (;;) {
      const received = await this.next();
      if (received.type === 'error' && received.about === about) return;
    }
  }

  async #until(isSo: () => boolean): Promise<void> {
    const deadline = Date.now() + timeoutMs;
    while (!isSo()) {
      const left = deadline - Date.now();
      if (left <= 0) throw new Error('nothing came');
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, left);
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }
}

/** The code of the room that `message` lets its reader into. */
export function joinedRoomCode(message: MessageToTab): string {
  if (message.type !== 'joined') throw new Error(`not let in: ${JSON.stringify(message)}`);
  return message.code;
}
