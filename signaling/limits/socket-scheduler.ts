/**
 * Reads WebSockets fairly. One TCP read may hold ten thousand frames, which `ws` would handle without yielding. So we
 * feed it small slices, as the socket's rate limits allow (budgets.ts).
 *
 * Addresses are served round-robin, one socket each per turn of the event loop, so more sockets gain an address
 * nothing. Hall guests have a separate queue, so that no member waits behind a thousand votes.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { signalingLimits } from '../rules/messages.ts';
import { workCostsInBytes, type SocketMeter } from './budgets.ts';

/** A socket is read in slices of this size, at most 85 frames. Rate limits are checked after each slice. */
const sliceBytes = 512;
/** The cost after which a socket yields to the next: one relayed frame of the largest size, or 32 small ones. */
const turnCost = 16_384;
/** Stops messages made of thousands of empty fragments. Browsers send ours in one or two. */
const fragmentsMax = 32;
/** Buffered chunks of an incomplete frame; the largest honest one has about 200. Stops frames sent byte by byte. */
const chunksMax = 2_048;
/** How long a client has to read the close reason before its connection is destroyed. */
const closeGraceMs = 1_000;

/** The arguments of an HTTP server's `upgrade` event. */
export interface UpgradeRequest {
  readonly request: IncomingMessage;
  readonly stream: Duplex;
  readonly head: Buffer;
}

export class SocketScheduler {
  readonly #server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: signalingLimits.messageBytesMax,
    maxFragments: fragmentsMax,
    maxBufferedChunks: chunksMax,
    perMessageDeflate: false,
  });
  /** For each `SocketMeter.queue`: the turns of the sockets that are ready to be read, in FIFO order. */
  readonly #queues = new Map<string, (() => void)[]>();
  #isScheduled = false;

  /** Completes the WebSocket handshake, if it is valid. `opened` returns the meter that rate-limits the socket. */
  accept(upgrade: UpgradeRequest, opened: (socket: WebSocket) => SocketMeter): void {
    this.#handshake(upgrade, (socket) => {
      const meter = opened(socket);
      const chargeFrame = (): void => meter.charge(workCostsInBytes.frame);
      socket.on('ping', chargeFrame).on('pong', chargeFrame);
      socket.on('message', (_data, isBinary) =>
        meter.charge(isBinary ? workCostsInBytes.frame : workCostsInBytes.text),
      );
      socket.once('close', () => meter.close());
      this.#read(upgrade.stream, meter);
    });
  }

  /** Rejects a client after the handshake, so that `sendReason` can tell it why and close. Its data is never read. */
  refuse(upgrade: UpgradeRequest, sendReason: (socket: WebSocket) => void): void {
    const { stream } = upgrade;
    this.#handshake(upgrade, (socket) => {
      socket.pause();
      sendReason(socket);
      stream.end();
      setTimeout(() => stream.destroy(), closeGraceMs).unref();
    });
  }

  #handshake({ request, stream, head }: UpgradeRequest, opened: (socket: WebSocket) => void): void {
    this.#server.handleUpgrade(request, stream, head, (socket) => {
      // Without a listener, an unreadable frame would end the process. The close event follows.
      socket.on('error', () => undefined);
      // Discard unread bytes when the connection closes, or `ws` would parse them all.
      stream.prependOnceListener('close', () => void stream.removeAllListeners('data').read());
      opened(socket);
    });
  }

  /** Feeds `stream` to `ws` in rate-limited slices. With a `readable` listener, data flows only on calls to `read`. */
  #read(stream: Duplex, meter: SocketMeter): void {
    let isQueued = false;
    const queue = (): void => this.#queue(meter.queue, turn);
    const queueAfter = (waitMs: number): void => void setTimeout(queue, waitMs).unref();
    const turn = (): void => {
      for (const end = meter.charged + turnCost; meter.charged < end;) {
        const waitMs = meter.takeWaitMs();
        if (waitMs > 0) return queueAfter(waitMs);
        const bytes = Math.min(sliceBytes, stream.readableLength);
        // On an empty stream, `read` requests more data or detects the end.
        if (stream.destroyed || stream.read(bytes) === null) return void (isQueued = false);
        meter.charge(bytes);
      }
      queue();
    };
    stream.on('readable', () => {
      if (isQueued) return;
      isQueued = true;
      queue();
    });
  }

  #queue(name: string, turn: () => void): void {
    const waiting = this.#queues.get(name) ?? [];
    waiting.push(turn);
    this.#queues.set(name, waiting);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled || this.#queues.size === 0) return;
    this.#isScheduled = true;
    setImmediate(() => {
      try {
        this.#runTurns();
      } finally {
        this.#isScheduled = false;
        this.#schedule();
      }
    });
  }

  #runTurns(): void {
    for (const [name, waiting] of [...this.#queues]) {
      const turn = waiting.shift();
      if (waiting.length === 0) this.#queues.delete(name);
      turn?.();
    }
  }
}
