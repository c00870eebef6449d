/** A PeerServer, as the npm package `peer` behaves or as others report of the public one. It is down until a story starts it. */
import { SimulatedConnection } from './connection.ts';
import type { SimulatedDevice } from './device.ts';
import type { SimulatedThread } from './thread.ts';

export type PeerServerKind = 'package' | 'public';

export interface PeerMessage {
  readonly type: string;
  readonly src?: string;
  readonly dst?: string;
  readonly payload?: {
    readonly connectionId: string;
    readonly sdp?: { readonly type: string; readonly sdp: string };
    readonly candidate?: { readonly candidate: string };
  };
}

/** The package keeps a message for an absent id this long, in ms. */
const expireMs = 5_000;

/** One WebSocket with both its ends. */
export class PeerSocket {
  readonly connection: SimulatedConnection;
  /** Whether the server's end is open. */
  isOpen = true;
  readonly page: SimulatedThread;
  readonly claim: { readonly id: string; readonly token: string };
  /** Gets `null` when the server closes the socket. */
  readonly #receive: (message: PeerMessage | null) => void;

  constructor(
    page: SimulatedThread,
    server: SimulatedDevice,
    claim: { readonly id: string; readonly token: string },
    receive: (message: PeerMessage | null) => void,
  ) {
    this.page = page;
    this.claim = claim;
    this.#receive = receive;
    this.connection = new SimulatedConnection(page.device, server);
  }

  toTab(message: PeerMessage | null): void {
    if (this.isOpen) this.connection.back.send(() => this.page.enter(() => this.#receive(message)));
    if (message === null) this.isOpen = false;
  }
}

export class SimulatedPeerServer {
  /** `null`: it is down. */
  kind: PeerServerKind | null = null;
  /** How long a new socket waits for the server's first message, in ms. Until then, it is not read. */
  greetingMs: (socket: PeerSocket) => number = () => 0;
  /** All that were ever opened. */
  readonly sockets: PeerSocket[] = [];
  /** The messages for which the public server has closed a socket. */
  readonly offences: PeerMessage[] = [];
  readonly #holders = new Map<string, PeerSocket>();
  readonly #device: SimulatedDevice;

  constructor(device: SimulatedDevice) {
    this.#device = device;
  }

  holderOf(id: string): PeerSocket | null {
    const socket = this.#holders.get(id);
    return socket?.isOpen ? socket : null;
  }

  connect(
    page: SimulatedThread,
    claim: PeerSocket['claim'],
    receive: (message: PeerMessage | null) => void,
  ): PeerSocket {
    const socket = new PeerSocket(page, this.#device, claim, receive);
    this.sockets.push(socket);
    if (this.kind === null || page.device.network === 'offline') page.post(20, () => receive(null));
    else {
      const greet = (): void => this.#greet(socket);
      socket.connection.out.send(() =>
        this.#device.scheduler.after(this.greetingMs(socket), greet),
      );
    }
    return socket;
  }

  send(socket: PeerSocket, message: PeerMessage): void {
    socket.connection.out.send(() => this.#onMessage(socket, message));
  }

  disconnect(socket: PeerSocket): void {
    socket.connection.out.send(() => (socket.isOpen = false));
  }

  #greet(socket: PeerSocket): void {
    if (!socket.isOpen) return;
    const { id, token } = socket.claim;
    const holder = this.holderOf(id);
    if (holder && holder.claim.token !== token) {
      socket.toTab({ type: 'ID-TAKEN' });
      return socket.toTab(null);
    }
    this.#holders.set(id, socket);
    // The package hands an id over without a word to either socket.
    if (holder && this.kind === 'package') return;
    holder?.toTab({ type: 'ID-TAKEOVER' });
    holder?.toTab(null);
    socket.toTab({ type: 'OPEN' });
  }

  #onMessage(socket: PeerSocket, message: PeerMessage): void {
    const { type, dst = '', payload } = message;
    const isNegotiation = type === 'CANDIDATE' ? payload?.candidate?.candidate : payload?.sdp;
    if (this.kind === 'public' && !isNegotiation) {
      this.offences.push(message);
      return socket.toTab(null);
    }
    if (this.holderOf(socket.claim.id) !== socket) return;
    const deliver = (): void => {
      const receiver = this.holderOf(dst);
      if (receiver) receiver.toTab({ ...message, src: socket.claim.id });
      else socket.toTab({ type: 'EXPIRE', src: dst });
    };
    if (this.kind === 'public' || this.holderOf(dst)) deliver();
    else this.#device.scheduler.after(expireMs, deliver);
  }
}
