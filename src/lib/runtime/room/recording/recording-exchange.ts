/**
 * Stores the recordings of this tab's replica, and fetches those of other members. The requests are room messages, so
 * injected link faults do not block them.
 */
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import type { RoomConfigStore } from '../config/config-store.ts';
import { PeerRequests } from '../peer-requests.ts';
import {
  RecordingStore,
  recordingChunkBytesMax,
  recordedBytesMax,
  type RecordingChunk,
} from './recording-store.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { concatChunks } from './gzip-lines.ts';

const { chunkMs, downloadMs, downloadMsPerChunk, downloadMsMax } = inputBudgets.saving;

/** Asks for the receiver's recordings, from byte `first` on. */
export const recordingWantedSchema = v.strictObject({
  type: v.literal('recordingWanted'),
  first: integerSchema,
});

/** A {@link RecordingChunk} of the sender's recordings. */
export const recordingSchema = v.strictObject({
  type: v.literal('recording'),
  first: integerSchema,
  total: integerSchema,
  /** Two hex digits for each byte. */
  bytes: v.pipe(
    v.string(),
    v.maxLength(2 * recordingChunkBytesMax),
    v.regex(/^[0-9a-f]*$/),
    v.check(({ length }) => length % 2 === 0, 'half a byte'),
  ),
});
export type RecordingMessage =
  | v.InferOutput<typeof recordingWantedSchema>
  | v.InferOutput<typeof recordingSchema>;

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

export class RecordingExchange {
  readonly incarnations: RecordingStore;
  readonly #clock: Clock;
  readonly #send: (to: MemberId, message: RecordingMessage) => void;
  readonly #requests: PeerRequests<MemberId, RecordingChunk>;

  constructor(
    { clock }: { readonly clock: Clock },
    configStore: RoomConfigStore,
    send: (to: MemberId, message: RecordingMessage) => void,
  ) {
    this.incarnations = new RecordingStore(
      clock,
      () => configStore.newest?.roomConfig.recorded ?? false,
    );
    this.#clock = clock;
    this.#send = send;
    this.#requests = new PeerRequests(clock);
  }

  /** Answers a request for this tab's recordings, or takes in a chunk. Unsolicited chunks are ignored. */
  async onMessage(from: MemberId, message: RecordingMessage): Promise<void> {
    if (message.type === 'recording') {
      return this.#requests.answer(from, { ...message, bytes: hexToBytes(message.bytes) });
    }
    const chunk = await this.incarnations.read(message.first);
    this.#send(from, { type: 'recording', ...chunk, bytes: bytesToHex(chunk.bytes) });
  }

  /** The recordings of this tab's replica up to now, compressed. */
  async own(): Promise<Bytes> {
    return (await readAllChunks((first) => this.incarnations.read(first))).packed;
  }

  /** Downloads another member's recordings; members answer only facilitators. On timeout, returns what has arrived. */
  of(member: MemberId, { signal, hasSpaceFor }: RecordingLimits = {}): Promise<ReceivedRecordings> {
    const askedAt = this.#clock.now();
    let bytes = 0;
    return readAllChunks(async (first) => {
      const allowedMs = Math.min(
        downloadMsMax,
        downloadMs + (downloadMsPerChunk * bytes) / recordingChunkBytesMax,
      );
      const chunk = await this.#requests.ask(member, {
        send: () => this.#send(member, { type: 'recordingWanted', first }),
        accepts: (answer) => answer.first >= first,
        waitMs: chunkMs,
        until: askedAt + allowedMs,
        signal,
      });
      if (!chunk || hasSpaceFor?.(chunk.bytes.byteLength) === false) return null;
      bytes += chunk.bytes.byteLength;
      return chunk;
    });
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
    // Offsets may be large after old recordings were dropped, but no honest member has more than `recordedBytesMax`.
    if (!chunk || chunk.total - chunk.first > recordedBytesMax) break;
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
