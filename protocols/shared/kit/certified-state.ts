/**
 * State transfer for all BFT protocols, on the sender's side. The state is text in chunks, and a quorum's certificate
 * covers the digests of all chunks. So the receiver verifies each chunk as it arrives, and any replica may send it. Each
 * protocol defines its own certificate. `downloads.ts` is the receiver's side.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { firstAnswerSize, jsonSizeOf } from './answer-sizes.ts';
import { type Responder, mayAnswer, sendAnswer } from './answers.ts';
import { sha256Hex } from './encoding/digest.ts';
import { slicesOf } from './encoding/slices.ts';

/** A state as text in chunks, each of which fits a message and a record. */
export interface ChunkedState {
  readonly chunks: readonly string[];
  readonly chunkDigests: readonly string[];
}

/** The state as JSON text, in chunks of at most `limits.chunkCharactersMax` characters. */
export function cutIntoChunks(state: object): string[] {
  return slicesOf(JSON.stringify(state), limits.chunkCharactersMax);
}

export function chunkedStateOf(chunks: readonly string[]): ChunkedState {
  return { chunks, chunkDigests: chunks.map(sha256Hex) };
}

/** Whether `data` is the chunk that has this digest. A protocol's rules export it, so that tests can replace it. */
export function isValidChunk(data: string, digest: string): boolean {
  return sha256Hex(data) === digest;
}

/** The least size that a state transfer must save: it costs round trips, and its receiver cannot show the skipped history. */
const bytesSavedMin = 3 * firstAnswerSize;

/** Whether a replica should fetch `state` in place of the decisions or blocks that lead to it (K24). */
export function isStateTransferCheaper(state: ChunkedState, history: Iterable<object>): boolean {
  let sizeLeft = jsonSizeOf(state.chunks) + jsonSizeOf(state.chunkDigests) + bytesSavedMin;
  for (const item of history) {
    sizeLeft -= jsonSizeOf(item);
    if (sizeLeft < 0) return true;
  }
  return false;
}

/** The chunks that a replica asks for, of the state at `checkpoint`. */
interface RequestedChunks {
  readonly requester: ReplicaId;
  readonly checkpoint: number;
  readonly chunkIndices: readonly number[];
}

/** Sends the chunks that exist. The requester gets each chunk once in a period (K11). */
export function serveChunks<M>(
  responder: Responder<M>,
  { requester, checkpoint, chunkIndices }: RequestedChunks,
  { chunks }: ChunkedState,
  messageOf: (chunk: number, data: string) => M,
): void {
  for (const chunk of chunkIndices) {
    const data = chunks[chunk];
    if (data === undefined || !mayAnswer(responder, requester, `piece ${checkpoint} ${chunk}`))
      continue;
    sendAnswer(responder, requester, messageOf(chunk, data));
  }
}
