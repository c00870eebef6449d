/**
 * Stores the recordings of this tab's replica, and fetches those of other members. The requests are room messages, so
 * injected link faults do not block them.
 */
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { PeerRequests } from '../peer-requests.ts';
import {
  RecordingStore,
  type RecordingChunk,
  type RecordingStoreOptions,
} from './recording-store.ts';
import { recordingChunkBytesMax, type RecordingMessage } from './messages.ts';
import { recordedBytesMax } from './tab-recordings.ts';
import type { RecordingOrder } from './recording-order.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { concatChunks } from './gzip-lines.ts';

const { askAgainMs, downloadMs, downloadMsPerChunk } = inputBudgets.saving;
/** How often a download checks that its tab is still linked, in ms. */
const linkCheckMs = 1_000;
/** The longest pause between two requests, in ms. The guard accepts an answer only for a minute. */
const askAgainMsMax = 40_000;
/** An honest tab stops recording only after it has passed its limit. */
const downloadBytesMax = recordedBytesMax + 8 * recordingChunkBytesMax;

/** The bytes of a member's recordings that have arrived, still compressed and not yet validated. */
export interface ReceivedRecordings {
  readonly packed: Bytes;
  /** Whether all bytes have arrived; `false` if the member did not send the rest in time. */
  readonly isWhole: boolean;
}

export interface RecordingLimits {
  /** Aborts the wait for answers. */
  readonly signal?: AbortSignal;
  /** Whether there is space for this number of additional bytes. */
  readonly hasSpaceFor?: (bytes: number) => boolean;
}

export interface RecordingExchangeOptions extends RecordingStoreOptions {
  readonly clock: Clock;
  readonly send: (to: MemberId, message: RecordingMessage) => void;
  /** Whether `member` gets this tab's messages. */
  readonly isLinked: (member: MemberId) => boolean;
}

export class RecordingExchange {
  readonly incarnations: RecordingStore;
  readonly #options: RecordingExchangeOptions;
  readonly #requests: PeerRequests<MemberId, RecordingChunk>;

  constructor(options: RecordingExchangeOptions) {
    this.incarnations = new RecordingStore(options);
    this.#options = options;
    this.#requests = new PeerRequests(options.clock);
  }

  /** What the facilitators have ordered about recording; `null` until a room config has arrived. */
  get order(): RecordingOrder | null {
    return this.#options.order();
  }

  /** Answers a request for this tab's recordings, or takes in a chunk. Unsolicited chunks are ignored. */
  async onMessage(from: MemberId, message: RecordingMessage): Promise<void> {
    if (message.type === 'recording') {
      return this.#requests.answer(from, { ...message, bytes: hexToBytes(message.bytes) });
    }
    const chunk = await this.incarnations.read(message.first);
    this.#options.send(from, { type: 'recording', ...chunk, bytes: bytesToHex(chunk.bytes) });
  }

  /** The recordings of this tab's replica up to now, compressed. */
  async own(): Promise<Bytes> {
    return (await readAllChunks((first) => this.incarnations.read(first))).packed;
  }

  /**
   * Downloads another member's recordings; members answer only facilitators. If the member's link ends, or the time is
   * up, it returns what has arrived.
   */
  of(member: MemberId, { signal, hasSpaceFor }: RecordingLimits = {}): Promise<ReceivedRecordings> {
    let until = this.#options.clock.now() + downloadMs;
    return readAllChunks(async (first) => {
      const chunk = await this.#chunkOf(member, first, { until, signal });
      if (!chunk || hasSpaceFor?.(chunk.bytes.byteLength) === false) return null;
      until += downloadMsPerChunk;
      return chunk;
    });
  }

  /** Asks again from time to time, because a request is lost if its link is replaced. */
  async #chunkOf(
    member: MemberId,
    first: number,
    { until, signal }: { readonly until: number; readonly signal: AbortSignal | undefined },
  ): Promise<RecordingChunk | null> {
    const { clock, send, isLinked } = this.#options;
    let askAt = clock.now();
    let pauseMs: number = askAgainMs;
    const askIfDue = (): void => {
      if (clock.now() < askAt) return;
      askAt = clock.now() + pauseMs;
      pauseMs = Math.min(2 * pauseMs, askAgainMsMax);
      send(member, { type: 'recordingWanted', first });
    };
    do {
      const chunk = await this.#requests.ask(member, {
        send: askIfDue,
        accepts: (answer) => answer.first >= first,
        waitMs: linkCheckMs,
        until,
        signal,
      });
      if (chunk) return chunk;
    } while (isLinked(member) && clock.now() < until && !signal?.aborted);
    return null;
  }
}

/** Reads chunk after chunk, until `read` gives `null` or the end. */
async function readAllChunks(
  read: (first: number) => Promise<RecordingChunk | null>,
): Promise<ReceivedRecordings> {
  let chunks: Bytes[] = [];
  let next = 0;
  let until = Infinity;
  while (next < until) {
    const chunk = await read(next);
    // Offsets may be large after old recordings were dropped, but no honest member has more than `downloadBytesMax`.
    if (!chunk || chunk.total - chunk.first > downloadBytesMax) break;
    // Ignores steps that are recorded after the first answer.
    until = Math.min(until, chunk.total);
    // The sender has evicted old incarnations during the download, so start again from the oldest that remains.
    if (chunk.first > next) chunks = [];
    chunks.push(chunk.bytes.subarray(0, Math.max(0, until - chunk.first)));
    next = chunk.first + chunk.bytes.byteLength;
    // A short chunk ends the download. Otherwise a malicious peer could force one request per byte.
    if (chunk.bytes.byteLength < recordingChunkBytesMax) break;
  }
  return { packed: await concatChunks(chunks), isWhole: next >= until };
}
