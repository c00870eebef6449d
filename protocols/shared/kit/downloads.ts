/**
 * How a lagging replica downloads a certified state (`certified-state.ts`), so that the fastest peers set the speed
 * (K23).
 *
 * It asks every peer for different chunks. For each chunk that arrives, it asks the sender for two more. Near the end, it
 * asks idle peers for chunks that are still in flight from others, as in BitTorrent's endgame. Only a few such duplicates
 * are in flight at a time, because its own link may be the bottleneck (K24).
 *
 * A peer that lacks the state offers its own, and is asked for that one. The first complete state wins. So an old state
 * that only a Byzantine replica has delays nothing.
 */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { isPiece, Pieces } from './certified-state.ts';

/** @typeParam P the protocol's proof that a quorum has this state */
export interface Offer<P> {
  /** The slot or the height of the state. */
  readonly checkpoint: number;
  readonly proof: P;
  /** The digest of each chunk, already verified against the proof. */
  readonly pieceDigests: readonly string[];
}

/** A state that is being fetched. It goes on while later states are certified: otherwise it might never end. */
interface Download<P> extends Offer<P> {
  /** The chunks received so far, each verified against its digest. */
  readonly pieces: (string | undefined)[];
  /** The indices of the missing chunks, ascending. */
  readonly missing: Set<number>;
  /** Every chunk below this index was asked for, or was already here. */
  asked: number;
}

/** A replica that is asked for chunks. */
interface Source<P> {
  /** Shared by all sources of this state. */
  readonly download: Download<P>;
  /** The chunks that it was asked for and has not sent, oldest first; at most `limits.chunksInFlightMax`. */
  owed: number[];
  /** The number of missing chunks that it has sent. */
  given: number;
  /** It has sent no chunk since the last timeout. */
  isSilent: boolean;
  /** The retries that were sent to this peer since its last chunk. */
  retries: number;
  /** It was asked for a chunk that was already in flight. Its next chunk or the next timeout resets this. */
  owesDuplicate: boolean;
}

export interface Downloads<P> {
  /** Each peer is the source of at most one state, which bounds memory (K11). A state without a source is dropped. */
  readonly sources: Map<ReplicaId, Source<P>>;
  /** The replicas that have offered a state since the last timeout. */
  readonly offerers: Set<ReplicaId>;
}

/** A request to the peer `to` for these chunks of the state at `checkpoint`. */
export interface PieceQuestion {
  readonly to: ReplicaId;
  readonly checkpoint: number;
  /** The indices of the chunks; at least one. */
  readonly pieces: readonly number[];
}

/** The chunks requested from a peer at first, and for each that it delivers. So its window doubles in a round trip. */
const piecesPerQuestion = 2;

/** The most duplicate requests in flight for one state. Unanswered ones stop counting at the next timeout. */
const duplicatesMax = 3;

export function noDownloads<P>(): Downloads<P> {
  return { sources: new Map(), offerers: new Set() };
}

/**
 * Admits an offer if it is for another state, and is the first of `from` since the last timeout (K11). An honest replica
 * repeats a rejected offer when it is asked again.
 */
export function admitOffer<P>(
  { sources, offerers }: Downloads<P>,
  from: ReplicaId,
  checkpoint: number,
): boolean {
  if (offerers.has(from) || sources.get(from)?.download.checkpoint === checkpoint) return false;
  offerers.add(from);
  return true;
}

export function isFetching<P>({ sources }: Downloads<P>, checkpoint: number): boolean {
  return [...sources.values()].some(({ download }) => download.checkpoint === checkpoint);
}

/** Whether no state is being fetched, and none was offered since the last timeout. */
export function isIdle<P>({ sources, offerers }: Downloads<P>): boolean {
  return sources.size === 0 && offerers.size === 0;
}

interface Offered<P> {
  readonly from: ReplicaId;
  readonly offer: Offer<P>;
  /** All voters but this replica. */
  readonly others: readonly ReplicaId[];
  /** This replica's own last state. Its chunks need not be fetched. */
  readonly own: Pieces | null;
}

/** Requests the offered state from `from`. A new state is also requested from all peers that serve no other download. */
export function takeOffer<P>(
  downloads: Downloads<P>,
  { from, offer, others, own }: Offered<P>,
): PieceQuestion[] {
  const { sources } = downloads;
  const running = new Set([...sources.values()].map(({ download }) => download));
  const known = [...running].find(({ checkpoint }) => checkpoint === offer.checkpoint);
  const download = known ?? beginDownload(offer, own ? [own, ...running] : [...running]);
  const unasked = known ? [] : others.filter((id) => id !== from && !sources.has(id));
  return [from, ...unasked].flatMap((id) => {
    const source: Source<P> = {
      download,
      owed: [],
      given: 0,
      isSilent: false,
      retries: 0,
      owesDuplicate: false,
    };
    sources.set(id, source);
    return ask(id, source, nextPieces(downloads, source));
  });
}

/** @param held other states, whole or in part; their chunks need not be fetched again */
function beginDownload<P>(offer: Offer<P>, held: readonly (Pieces | Download<P>)[]): Download<P> {
  const known = new Map<string, string>();
  for (const other of held) {
    for (const [i, digest] of other.pieceDigests.entries()) {
      const piece = other.pieces[i];
      if (piece !== undefined) known.set(digest, piece);
    }
  }
  const pieces = offer.pieceDigests.map((digest) => known.get(digest));
  const missing = new Set([...pieces.keys()].filter((i) => pieces[i] === undefined));
  return { ...offer, pieces, missing, asked: 0 };
}

export type PieceOutcome<P> =
  /** The chunk has the wrong digest. Its sender is no source any more. */
  | { readonly type: 'false' }
  | { readonly type: 'incomplete'; readonly questions: readonly PieceQuestion[] }
  | { readonly type: 'whole'; readonly proof: P; readonly state: Pieces };

interface ArrivedPiece {
  readonly from: ReplicaId;
  readonly checkpoint: number;
  readonly piece: number;
  readonly data: string;
}

/** Keeps a chunk if it comes from a source of its state, is missing, and has the right digest. */
export function takePiece<P>(
  downloads: Downloads<P>,
  { from, checkpoint, piece, data }: ArrivedPiece,
  rules: { readonly isPiece: typeof isPiece },
): PieceOutcome<P> {
  const ignored = { type: 'incomplete', questions: [] } as const;
  const source = downloads.sources.get(from);
  if (source?.download.checkpoint !== checkpoint) return ignored;
  const { proof, pieces, pieceDigests, missing } = source.download;
  if (missing.has(piece)) {
    if (!rules.isPiece(data, pieceDigests[piece] as string)) {
      downloads.sources.delete(from);
      return { type: 'false' };
    }
    pieces[piece] = data;
    missing.delete(piece);
    source.given++;
    if (missing.size === 0) {
      return { type: 'whole', proof, state: { pieces: pieces as string[], pieceDigests } };
    }
  } else if (!source.owed.includes(piece)) {
    return ignored;
  }
  // A peer answers in order, so the chunks that were requested before this one are probably lost.
  source.owed = source.owed.slice(source.owed.indexOf(piece) + 1);
  source.isSilent = false;
  source.retries = 0;
  source.owesDuplicate = false;
  return { type: 'incomplete', questions: ask(from, source, nextPieces(downloads, source)) };
}

/**
 * After a timeout, asks each idle or silent peer for one more chunk; those with the fewest retries come first. One chunk
 * wastes little if the link is only slow, and its arrival reveals whether earlier ones were lost.
 */
export function askAfterTimeout<P>(downloads: Downloads<P>): PieceQuestion[] {
  const { sources, offerers } = downloads;
  offerers.clear();
  const due = [...sources].filter(([, { isSilent, owed }]) => isSilent || owed.length === 0);
  for (const source of sources.values()) {
    source.isSilent = true;
    source.owesDuplicate = false;
  }
  due.sort(([, a], [, b]) => a.retries - b.retries || a.owed.length - b.owed.length);
  return due.flatMap(([id, source]) => {
    const free = takeFreePieces(downloads, source.download, 1);
    const pieces = free.length > 0 ? free : takeDuplicate(downloads, source);
    source.retries += pieces.length;
    return ask(id, source, pieces);
  });
}

function ask<P>(to: ReplicaId, source: Source<P>, pieces: readonly number[]): PieceQuestion[] {
  source.owed = [...source.owed, ...pieces].slice(-limits.chunksInFlightMax);
  return pieces.length > 0 ? [{ to, checkpoint: source.download.checkpoint, pieces }] : [];
}

/** The next chunks to request from `source`, as far as its window allows. If it would be idle, it gets a duplicate. */
function nextPieces<P>(downloads: Downloads<P>, source: Source<P>): number[] {
  const { download, owed } = source;
  const count = Math.min(piecesPerQuestion, limits.chunksInFlightMax - owed.length);
  const free = takeFreePieces(downloads, download, count);
  return free.length > 0 || owed.length > 0 ? free : takeDuplicate(downloads, source);
}

/** Up to `count` missing chunks that are not in flight. Those that seem lost come last, since they may only be late. */
function takeFreePieces<P>(
  downloads: Downloads<P>,
  download: Download<P>,
  count: number,
): number[] {
  const { pieces, missing } = download;
  const unasked: number[] = [];
  while (unasked.length < count && download.asked < pieces.length) {
    const piece = download.asked++;
    if (missing.has(piece)) unasked.push(piece);
  }
  if (unasked.length > 0) return unasked;
  const owed = new Set(owedOf(downloads, download));
  return [...missing].filter((piece) => !owed.has(piece)).slice(0, count);
}

/** The missing chunk with the fewest requests in flight, as a list of one; empty if the limit of duplicates is reached. */
function takeDuplicate<P>(downloads: Downloads<P>, source: Source<P>): number[] {
  const { download } = source;
  const owing = [...downloads.sources.values()].filter(
    (one) => one.download === download && one.owesDuplicate,
  );
  if (owing.length >= duplicatesMax) return [];
  source.owesDuplicate = true;
  const owed = owedOf(downloads, download);
  const times = (piece: number): number => owed.filter((other) => other === piece).length;
  return [...download.missing].toSorted((a, b) => times(a) - times(b)).slice(0, 1);
}

/** The chunks of this state that are in flight from any peer, with duplicates. */
function owedOf<P>({ sources }: Downloads<P>, download: Download<P>): number[] {
  return [...sources.values()].flatMap((one) => (one.download === download ? one.owed : []));
}

/** Drops the states that are no later than `checkpoint`, which this replica has reached. */
export function dropDownloadsUpTo<P>({ sources }: Downloads<P>, checkpoint: number): void {
  for (const [id, { download }] of sources) {
    if (download.checkpoint <= checkpoint) sources.delete(id);
  }
}

/** Whether `id` has sent a chunk of the state that it is asked for. Then it has no decisions to give instead. */
export function hasGiven<P>({ sources }: Downloads<P>, id: ReplicaId): boolean {
  return (sources.get(id)?.given ?? 0) > 0;
}

/** The number of chunks that the current sources have delivered. */
export function piecesGiven<P>(downloads: Downloads<P>): number {
  return ranking(downloads).reduce((sum, { given }) => sum + given, 0);
}

/** The sources with the number of chunks that each has given, the highest first. */
function ranking<P>({ sources }: Downloads<P>): { id: ReplicaId; given: number }[] {
  return [...sources].map(([id, { given }]) => ({ id, given })).sort((a, b) => b.given - a.given);
}

/** The chunks that came from all but the f best sources. Byzantine replicas alone cannot raise this number above 0. */
export function downloadProgress<P>(downloads: Downloads<P>, voters: readonly ReplicaId[]): number {
  const rest = ranking(downloads).slice(faultsTolerated(voters.length));
  return rest.reduce((sum, { given }) => sum + given, 0);
}

/** The peer that has delivered the most chunks; `null` until f + 1 peers, and so an honest one, have delivered. */
export function fastestSource<P>(
  downloads: Downloads<P>,
  voters: readonly ReplicaId[],
): ReplicaId | null {
  return downloadProgress(downloads, voters) > 0 ? (ranking(downloads)[0]?.id ?? null) : null;
}
