/** The recordings of one member's replica in one room: one for each incarnation, from a start to its end. */
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { toJsonLine } from './gzip-lines.ts';
import { recordingChunkBytesMax } from './messages.ts';
import { Recording } from './recording.ts';
import { deletesRun, type RecordingOrder } from './recording-order.ts';
import type { RecordingEndReason, IncarnationHeader } from './saved-run-format.ts';
import { TabRecordings, type RecordingSeat } from './tab-recordings.ts';

/** A chunk of a member's compressed recordings. */
export interface RecordingChunk {
  /** The offset of the chunk's first byte. It is greater than requested if earlier incarnations were evicted. */
  readonly first: number;
  /** The byte offset of the current end of the recordings. */
  readonly total: number;
  readonly bytes: Bytes;
}

export interface RecordingStoreOptions {
  readonly platform: PagePlatform;
  readonly seat: RecordingSeat;
  readonly code: string;
  /** The order that holds now; `null` until one has arrived. */
  readonly order: () => RecordingOrder | null;
}

export class RecordingStore {
  readonly #options: RecordingStoreOptions;
  readonly #tab: TabRecordings;
  /** The recording that this store has begun last. */
  #newest: Recording | null = null;

  constructor(options: RecordingStoreOptions) {
    this.#options = options;
    this.#tab = TabRecordings.of(options.platform);
    this.#tab.ofSeat(options.seat);
  }

  /** A new incarnation begins. Returns whether to record it. */
  begin(head: IncarnationHeader): boolean {
    const { platform, seat, code: room } = this.#options;
    const order = this.#options.order();
    if (!order?.recorded) return false;
    this.#newest = new Recording({
      member: seat.id,
      incarnation: head.incarnation,
      room,
      deletions: order.runDeletions ?? 0,
      begunAt: platform.clock.wallClock(),
    });
    this.#newest.add(toJsonLine(head));
    this.#tab.begin(seat, this.#newest);
    this.#dropUnwanted();
    return !this.#newest.isEnded;
  }

  /** Adds the next lines of an incarnation. Returns whether to record more of it. */
  add(incarnation: number, text: string): boolean {
    const recording = this.#newest;
    this.#endIfStopped();
    if (recording?.origin.incarnation !== incarnation || recording.isEnded) return false;
    this.#tab.add(recording, text);
    return !recording.isEnded;
  }

  /** Ends the recording of the running incarnation, if there is one. */
  end(why: RecordingEndReason): void {
    this.#endIfStopped();
    this.#newest?.end(why);
  }

  /** Call it about once a second. */
  tick(): void {
    this.#dropUnwanted();
    this.#tab.tick();
  }

  /** The member leaves the room, which stops its replica. */
  close(): void {
    this.end('crashed');
    this.#dropUnwanted();
    if (this.#options.seat.isHeld) this.#tab.writeAtOnce(this.#options.seat);
    this.#tab.onLeft();
  }

  /** Returns the chunk that starts at byte `first`. Reading from 0 first compresses the newest lines, to include them. */
  async read(first: number): Promise<RecordingChunk> {
    const { seat, code } = this.#options;
    const { loaded, droppedBytes } = this.#tab.ofSeat(seat);
    await loaded;
    this.#endIfStopped();
    if (first === 0) await this.#tab.pack(this.#recordings);
    this.#dropUnwanted();
    const bytes = new Uint8Array(recordingChunkBytesMax);
    let at = droppedBytes.get(code) ?? 0;
    const from = Math.max(first, at);
    let end = from;
    for (const { bytes: piece } of this.#recordings.flatMap(({ pieces }) => pieces)) {
      const wanted = piece.subarray(
        Math.max(0, end - at),
        Math.max(0, from + recordingChunkBytesMax - at),
      );
      bytes.set(wanted, end - from);
      end += wanted.byteLength;
      at += piece.byteLength;
    }
    return { first: from, total: at, bytes: bytes.subarray(0, end - from) };
  }

  get #recordings(): readonly Recording[] {
    const { seat, code } = this.#options;
    return this.#tab.ofSeat(seat).recordings.filter(({ origin }) => origin.room === code);
  }

  #endIfStopped(): void {
    if (this.#options.order()?.recorded === false) this.#newest?.end('stopped');
  }

  /** Drops what a facilitator has deleted, also in the seat's earlier groups, and what a saved run could not hold. */
  #dropUnwanted(): void {
    const { seat } = this.#options;
    const order = this.#options.order();
    if (!order || !seat.isHeld) return;
    const deleted = this.#tab
      .ofSeat(seat)
      .recordings.filter(({ origin }) => deletesRun(order, origin.deletions));
    for (const recording of deleted) this.#tab.drop(seat, recording);
    for (const recording of this.#recordings.slice(0, -inputBudgets.recording.incarnationsMax))
      this.#tab.drop(seat, recording);
  }
}
