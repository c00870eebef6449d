/**
 * WebSockets that take turns. One TCP read may hold ten thousand frames, and `ws` would handle them all at once. So it
 * gets the bytes in slices, and only while the socket's budgets allow (budgets.ts). In each turn of the event loop,
 * one socket of each address is read: an address with 500 sockets delays the others no more than an address with one.
 * The guests in its halls have a queue of their own, so that no member waits behind a thousand votes.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { signalingLimits } from '../rules/messages.ts';
import { workCostsInBytes, type SocketMeter } from '../server/budgets.ts';

/** The budgets are checked after each slice. It holds at most 85 frames. */
const sliceBytes = 512;
/** A turn ends after this cost: one relayed frame of the largest size, or 32 small ones. */
const turnCost = 16_384;
/** Browsers send a message of ours in one or two fragments. Stops messages of thousands of empty ones. */
const fragmentsMax = 32;
/** Pieces of an unfinished frame: the largest comes in some 200. Stops frames sent byte by byte, each kept by itself. */
const piecesMax = 2_048;
/** A socket that was refused may read why for this long. */
export const closeGraceMs = 1_000;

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
    maxBufferedChunks: piecesMax,
    perMessageDeflate: false,
  });
  /** By the meter's queue: the sockets that have bytes and may read them, longest waiting first. */
  readonly #queues = new Map<string, (() => void)[]>();
  #isScheduled = false;

  /** Completes the handshake, unless it is invalid. `opened` returns the meter that pays for the socket. */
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

  /** Completes the handshake, so that a page can get the reason: `sendReason` sends it, and closes. Nothing is read. */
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
      // `ws` would parse all that is unread when the connection breaks.
      stream.prependOnceListener('close', () => void stream.removeAllListeners('data').read());
      opened(socket);
    });
  }

  /** A stream with a listener for `readable` passes its bytes to `ws` only when `read` is called. */
  #read(stream: Duplex, meter: SocketMeter): void {
    let isDue = false;
    const queue = (): void => this.#queue(meter.queue, turn);
    const rest = (waitMs: number): void => void setTimeout(queue, waitMs).unref();
    const turn = (): void => {
      for (const end = meter.charged + turnCost; meter.charged < end;) {
        const waitMs = meter.takeWaitMs();
        if (waitMs > 0) return rest(waitMs);
        const bytes = Math.min(sliceBytes, stream.readableLength);
        // Reading an empty stream asks for more, or finds its end.
        if (stream.destroyed || stream.read(bytes) === null) return void (isDue = false);
        meter.charge(bytes);
      }
      queue();
    };
    stream.on('readable', () => {
      if (isDue) return;
      isDue = true;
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
