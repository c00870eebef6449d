/**
 * The transfer of a state that a quorum has certified, for all protocols that tolerate liars. The state is text in
 * pieces, and the certificate covers the digests of all pieces. So a replica checks each piece as it arrives, and any
 * replica may send it. How a certificate looks, and what follows the state, is the protocol's own business.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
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

// The side of the replica that is behind.

/** A state that is being fetched. It goes on while later states are certified: otherwise it might never end. */
export interface Download {
  /** Checked against the certificate. */
  readonly pieceDigests: readonly string[];
  /** Each was checked against its digest. */
  readonly pieces: (string | undefined)[];
  /** The number of pieces that are still missing. */
  missing: number;
  /** Every piece below this index was asked for, or was already here. */
  asked: number;
}

/** @param held other states, whole or in part; their pieces need not be fetched again */
export function beginDownload(
  pieceDigests: readonly string[],
  held: readonly (Pieces | Download | null | undefined)[],
): Download {
  const known = new Map<string, string>();
  for (const other of held) {
    for (const [i, digest] of other?.pieceDigests.entries() ?? []) {
      const piece = other?.pieces[i];
      if (piece !== undefined) known.set(digest, piece);
    }
  }
  const pieces = pieceDigests.map((digest) => known.get(digest));
  const missing = pieces.filter((piece) => piece === undefined).length;
  return { pieceDigests, pieces, missing, asked: 0 };
}

/** The pieces to ask for at the start, or again after a silence: the first missing ones. */
export function firstWanted(download: Download): number[] {
  download.asked = 0;
  return nextWanted(download, limits.chunksInFlightMax);
}

/** The pieces to ask for next. One for each piece that arrives keeps the same number in flight. */
export function nextWanted(download: Download, count = 1): number[] {
  const wanted: number[] = [];
  while (wanted.length < count && download.asked < download.pieces.length) {
    const piece = download.asked++;
    if (download.pieces[piece] === undefined) wanted.push(piece);
  }
  return wanted;
}

/** Keeps a piece if it is missing and has the right digest. */
export function takePiece(
  download: Download,
  { piece, data }: { readonly piece: number; readonly data: string },
  rules: { readonly isPiece: typeof isPiece },
): 'taken' | 'needless' | 'false' {
  const digest = download.pieceDigests[piece];
  if (digest === undefined || download.pieces[piece] !== undefined) return 'needless';
  if (!rules.isPiece(data, digest)) return 'false';
  download.pieces[piece] = data;
  download.missing--;
  return 'taken';
}

/** The whole state, or `null` while pieces are missing. */
export function downloaded({ pieces, pieceDigests, missing }: Download): Pieces | null {
  return missing === 0 ? { pieces: pieces as string[], pieceDigests } : null;
}

/** Links that are slower than this many timeouts are too slow for voting, too. */
const patienceMax = 4;

/**
 * For how many timeouts a replica waits for an answer, after it has asked `inVain` replicas. f of them may be down or
 * lie. If f + 1 did not answer in time, the link is slow, so it waits twice as long.
 */
export function patienceAfter(inVain: number, voters: readonly ReplicaId[]): number {
  const doublings = Math.floor(inVain / (faultsTolerated(voters.length) + 1));
  return Math.min(2 ** doublings, patienceMax);
}

// The side of the replica that helps.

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
