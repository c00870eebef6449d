/**
 * The transfer of a state that a quorum has certified, for all protocols that tolerate liars. The state is text in
 * pieces, and the certificate covers the digests of all pieces. So a replica checks each piece as it arrives, and any
 * replica may send it. How a certificate looks, and what follows the state, is the protocol's own business.
 * `downloads.ts` has the side of the replica that is behind.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { firstAnswerSize, sizeOf } from './answer-sizes.ts';
import { type Answering, mayAnswer, sendAnswer } from './answers.ts';
import { sha256Hex } from './encoding/digest.ts';
import { slicesOf } from './encoding/slices.ts';

/** A state as text in pieces, each of which fits a message and a record. */
export interface Pieces {
  readonly pieces: readonly string[];
  readonly pieceDigests: readonly string[];
}

/** The state as JSON text, in pieces of at most `limits.chunkCharactersMax` characters. */
export function cutIntoPieces(state: object): string[] {
  return slicesOf(JSON.stringify(state), limits.chunkCharactersMax);
}

export function withDigests(pieces: readonly string[]): Pieces {
  return { pieces, pieceDigests: pieces.map(sha256Hex) };
}

/** Whether `data` is the piece that has this digest. A protocol's rules export it, so that tests can replace it. */
export function isPiece(data: string, digest: string): boolean {
  return sha256Hex(data) === digest;
}

/** A state costs some round trips, and its receiver cannot show the history. So it must save this size at least. */
const savingMin = 3 * firstAnswerSize;

/** K24: whether a replica should fetch `state` in place of the decisions or blocks that lead to it. */
export function isCheaperThan(state: Pieces, history: Iterable<object>): boolean {
  let rest = sizeOf(state.pieces) + sizeOf(state.pieceDigests) + savingMin;
  for (const item of history) {
    rest -= sizeOf(item);
    if (rest < 0) return true;
  }
  return false;
}

/** The pieces that a replica asks for, of the state at `checkpoint`. */
interface Asked {
  readonly by: ReplicaId;
  readonly checkpoint: number;
  readonly wanted: readonly number[];
}

/** Sends the pieces that exist. K11: the asker gets each piece once in a period. */
export function givePieces<M>(
  giver: Answering<M>,
  { by, checkpoint, wanted }: Asked,
  { pieces }: Pieces,
  messageOf: (piece: number, data: string) => M,
): void {
  for (const piece of wanted) {
    const data = pieces[piece];
    if (data === undefined || !mayAnswer(giver, by, `piece ${checkpoint} ${piece}`)) continue;
    sendAnswer(giver, by, messageOf(piece, data));
  }
}
