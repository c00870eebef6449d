/**
 * A PeerServer at `/peerjs` of our own server, if it is wanted: rooms by PeerJS find their members through it. Its
 * library never sees a request or a real socket. We accept the sockets, with the budgets of the signaling server, and
 * hand it only messages that we have checked and written again. It has no routes over HTTP.
 *
 * A socket can write only to the room of its own id. So each guess at a code needs a connection, where it is counted.
 */
import { EventEmitter } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { Duplex } from 'node:stream';
import type { WebSocket, WebSocketServer } from 'ws';
import { ServerBudgets, type SocketMeter } from '../server/budgets.ts';
import { connectedClientLimits } from '../server/connected-client.ts';
import { signalingSocketPath } from '../rules/messages.ts';
import {
  createAddressBuckets,
  createTokenBucket,
  pruneAddressBuckets,
  hasAddressToken,
  messageTokenCost,
  signalingRates,
  spendTokens,
  takeAddressToken,
} from '../rules/token-bucket.ts';
import { clientAddressOf, trustNoProxy, type ProxyPredicate } from './client-address.ts';
import type { OriginRule } from './origin.ts';
import { readersToEvict, SocketOutbox, outboxBytesMax } from './outbox.ts';
import {
  roomCodeOfPeerId,
  parsePeerIdClaim,
  parsePeerMessage,
  type PeerIdClaim,
} from './peer-messages.ts';
import { socketQuotaLimits, SocketQuota } from './socket-quota.ts';
import { SocketScheduler, type UpgradeRequest } from './socket-scheduler.ts';

/** PeerJS adds its own `/peerjs` to the address that a room names. */
const upgradePath = '/peerjs/peerjs';
/** The library wants a key with each connection. That of PeerJS is public, so we ignore it and give this one. */
const libraryKey = 'synod';

export const peerServerLimits = {
  /** A description of a session with data channels alone is 1 KiB. */
  messageBytesMax: 16_384,
  /**
   * What one socket sends to ids that nobody holds: the library keeps that for five seconds. Calls to 63 tabs that
   * have not come back yet fit in. Stops a queue that fills the memory.
   */
  queuedBytes: { burst: 256 * 1_024, perSecond: 8 * 1_024 },
  /** Tabs send a heartbeat every five seconds. The library gives up their id after 90. */
  silenceMs: 120_000,
  sweepEveryMs: 2_000,
} as const;

/** PeerJS shows this after `The PeerServer refuses:`. */
const refusals = {
  guessing: 'too many wrong codes came from this network. Wait ten seconds and try again',
  crowded: 'too many connections come from this network. Try again',
} as const;

export interface PeerServerMountOptions {
  /**
   * The server whose upgrades it takes, except those for signaling. The signaling server must be set to leave the
   * others alone.
   */
  readonly server: Server;
  /** Which pages may use it; all, if absent. */
  readonly origins?: OriginRule;
  /** The proxies that may name their clients; none, if absent. */
  readonly isProxy?: ProxyPredicate;
  /** Monotonic, in milliseconds. */
  readonly now?: () => number;
}

export interface MountedPeerServer {
  close(): void;
}

/** Loads the PeerServer library, which other servers do not need. */
export async function mountPeerServer(options: PeerServerMountOptions): Promise<MountedPeerServer> {
  const { ExpressPeerServer } = await import('peer');
  const library = new EventEmitter();
  const unused = createServer();
  const application = ExpressPeerServer(unused, {
    key: libraryKey,
    concurrent_limit: socketQuotaLimits.allMax,
    createWebSocketServer: () => library as WebSocketServer,
  });
  // It starts when it is mounted on an Express application, which the same function creates.
  ExpressPeerServer(unused).use(application);
  return new PeerGate(library, options);
}

/** A tab's socket, and what the library takes for it. */
class Peer extends EventEmitter {
  receivedAt = 0;

  constructor(
    readonly socket: WebSocket,
    readonly outbox: SocketOutbox,
    readonly claim: PeerIdClaim,
    readonly address: string,
  ) {
    super();
  }

  /** Never throws: the library would then close this socket, and free its id for anybody. */
  send(text: string): void {
    const { src = '' } = JSON.parse(text) as { src?: string };
    this.outbox.forward(src, text);
  }

  close(): void {
    this.socket.close();
  }
}

class PeerGate implements MountedPeerServer {
  readonly #now: () => number;
  readonly #sockets = new SocketScheduler(peerServerLimits.messageBytesMax);
  readonly #budgets: ServerBudgets;
  readonly #quota: SocketQuota<Peer>;
  readonly #guesses = createAddressBuckets(signalingRates.guessesPerAddress);
  readonly #peers = new Set<Peer>();
  /** By code, then by id: who holds it. A room without holders has no entry. */
  readonly #rooms = new Map<string, Map<string, Peer>>();
  readonly #sweepTimer: NodeJS.Timeout;

  constructor(
    private readonly library: EventEmitter,
    private readonly options: PeerServerMountOptions,
  ) {
    this.#now = options.now ?? (() => performance.now());
    this.#budgets = new ServerBudgets(this.#now, new Map());
    this.#quota = new SocketQuota<Peer>({
      isInRoom: (peer) => this.#holderOf(peer.claim.id) === peer,
      evict: ({ socket }) => socket.terminate(),
      now: this.#now,
    });
    this.#sweepTimer = setInterval(() => this.#sweep(), peerServerLimits.sweepEveryMs).unref();
    options.server.on('upgrade', this.#onUpgrade);
  }

  close(): void {
    clearInterval(this.#sweepTimer);
    this.options.server.off('upgrade', this.#onUpgrade);
    for (const { socket } of this.#peers) socket.terminate();
  }

  readonly #onUpgrade = (request: IncomingMessage, stream: Duplex, head: Buffer): void => {
    const { url = '', headers } = request;
    const path = url.split('?')[0];
    if (path?.endsWith(signalingSocketPath)) return;
    const isKnown = this.options.origins?.admits(headers.origin, headers.host) ?? true;
    const claim = path === upgradePath && isKnown ? parsePeerIdClaim(url) : null;
    if (!claim) return void stream.destroy();
    const upgrade = { request, stream, head };
    const address = clientAddressOf(request, this.options.isProxy ?? trustNoProxy);
    if (!this.#mayTry(claim, address)) return this.#refuse(upgrade, 'guessing');
    if (!this.#quota.makeSpace(address)) return this.#refuse(upgrade, 'crowded');
    this.#sockets.accept(upgrade, (socket) =>
      this.#open(new Peer(socket, new SocketOutbox(socket, stream), claim, address)),
    );
  };

  /**
   * A code that nobody uses costs a guess. Without guesses an address is refused at all rooms alike, or the refusal
   * would tell which exist. But it may enter those in which it already has a tab: a guesser cannot lock out its hall.
   */
  #mayTry({ id, token }: PeerIdClaim, address: string): boolean {
    const holders = this.#rooms.get(roomCodeOfPeerId(id));
    if (!holders) return takeAddressToken(this.#guesses, address, this.#now());
    for (const holder of holders.values()) {
      if (holder.address === address || holder.claim.token === token) return true;
    }
    return hasAddressToken(this.#guesses, address, this.#now());
  }

  #refuse(upgrade: UpgradeRequest, why: keyof typeof refusals): void {
    this.#sockets.refuse(upgrade, (socket) => {
      socket.send(JSON.stringify({ type: 'ERROR', payload: { msg: refusals[why] } }));
      socket.close();
    });
  }

  #open(peer: Peer): SocketMeter {
    const { id, token } = peer.claim;
    const meter = this.#budgets.open(peer.address);
    peer.receivedAt = this.#now();
    this.#peers.add(peer);
    this.#quota.add(peer);
    peer.socket.once('close', () => this.#onClose(peer));
    const query = new URLSearchParams({ key: libraryKey, id, token });
    this.library.emit('connection', peer, { url: `/?${query.toString()}` });
    // The library closes a socket whose id is held with another token.
    if (peer.socket.readyState !== peer.socket.OPEN) return meter;
    const code = roomCodeOfPeerId(id);
    this.#rooms.set(code, (this.#rooms.get(code) ?? new Map<string, Peer>()).set(id, peer));
    meter.enter(code, token);
    this.#listen(peer, meter);
    return meter;
  }

  #listen(peer: Peer, meter: SocketMeter): void {
    const { socket, claim } = peer;
    const queued = createTokenBucket(peerServerLimits.queuedBytes, this.#now());
    let badMessages = 0;
    socket.on('message', (data: Buffer) => {
      peer.receivedAt = this.#now();
      // A newer socket with the same token has taken over.
      if (socket.readyState !== socket.OPEN || this.#holderOf(claim.id) !== peer) return;
      if (!meter.takeMessages(messageTokenCost(data.length))) return;
      const message = parsePeerMessage(data.toString('utf8'));
      const to = message && 'dst' in message ? message.dst : claim.id;
      if (!message || roomCodeOfPeerId(to) !== roomCodeOfPeerId(claim.id)) {
        if (++badMessages >= connectedClientLimits.badMessagesMax) socket.close();
        return;
      }
      if (
        this.#holderOf(to) ||
        spendTokens(queued, peerServerLimits.queuedBytes, this.#now(), data.length)
      ) {
        peer.emit('message', JSON.stringify(message));
      }
    });
  }

  #onClose(peer: Peer): void {
    const { id } = peer.claim;
    const holders = this.#rooms.get(roomCodeOfPeerId(id));
    if (holders?.get(id) === peer) holders.delete(id);
    if (holders?.size === 0) this.#rooms.delete(roomCodeOfPeerId(id));
    this.#peers.delete(peer);
    this.#quota.remove(peer);
    peer.emit('close');
  }

  #holderOf(id: string): Peer | undefined {
    return this.#rooms.get(roomCodeOfPeerId(id))?.get(id);
  }

  #sweep(): void {
    const now = this.#now();
    pruneAddressBuckets(this.#guesses, now);
    this.#budgets.forgetUnused();
    for (const { socket } of readersToEvict(this.#peers, outboxBytesMax)) socket.terminate();
    for (const { socket, receivedAt } of this.#peers) {
      if (now - receivedAt > peerServerLimits.silenceMs) socket.terminate();
    }
  }
}
