/**
 * How a replica that is behind fetches a certified state (`certified-state.ts`), so that the fastest helpers set the
 * speed (K23).
 *
 * - It asks all other replicas, each for different pieces. Each piece that arrives earns its sender two more questions.
 * - At the end, a replica that has given all its pieces is asked for one that others still owe. Only a few such
 *   duplicates are asked for at a time, because the pieces may be arriving over a narrow link (K24).
 * - A replica that lacks the state offers its own, and is asked for that one. The first whole state wins. So an old state
 *   that only a liar has delays nothing.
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
  /** Checked against the proof. */
  readonly pieceDigests: readonly string[];
}

/** A state that is being fetched. It goes on while later states are certified: otherwise it might never end. */
interface Download<P> extends Offer<P> {
  /** Each was checked against its digest. */
  readonly pieces: (string | undefined)[];
  /** The indices of the missing pieces, ascending. */
  readonly missing: Set<number>;
  /** Every piece below this index was asked for, or was already here. */
  asked: number;
}

/** A replica that is asked for pieces. */
interface Source<P> {
  /** Shared by all sources of this state. */
  readonly download: Download<P>;
  /** The pieces that it was asked for and has not sent, oldest first; at most `limits.chunksInFlightMax`. */
  owed: number[];
  /** The number of missing pieces that it has sent. */
  given: number;
  /** It has sent no piece since the last timeout. */
  isSilent: boolean;
  /** How often a timeout has asked it since its last piece. */
  retries: number;
  /** Since its last piece and the last timeout, it was asked for a piece that was owed already. */
  owesDuplicate: boolean;
}

export interface Downloads<P> {
  /** K11: one state for each other replica. A state without a source is dropped. */
  readonly sources: Map<ReplicaId, Source<P>>;
  /** The replicas that have offered a state since the last timeout. */
  readonly offerers: Set<ReplicaId>;
}

/** The replica `to` is to be asked for these pieces of the state at `checkpoint`. */
export interface PieceQuestion {
  readonly to: ReplicaId;
  readonly checkpoint: number;
  /** Not empty. */
  readonly pieces: readonly number[];
}

/** The pieces that a source is asked for at first, and for each that it sends. So its share doubles in a round trip. */
const piecesPerQuestion = 2;

/** The sources of one state that may owe a duplicate. Silent ones lose their place at the next timeout. */
const duplicatesMax = 3;

export function noDownloads<P>(): Downloads<P> {
  return { sources: new Map(), offerers: new Set() };
}

/**
 * Whether this offer of `from` is news, and its first since the last timeout (K11). If so, it counts as that one. An
 * honest replica repeats a second offer when it is asked again.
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
  /** This replica's own last state. Its pieces need not be fetched. */
  readonly own: Pieces | null;
}

/** Asks `from` for the state that it offers. If that state is new, it also asks all who are not asked for another. */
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

/** @param held other states, whole or in part; their pieces need not be fetched again */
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
  /** The piece has the wrong digest. Its sender is no source any more. */
  | { readonly type: 'false' }
  | { readonly type: 'incomplete'; readonly questions: readonly PieceQuestion[] }
  | { readonly type: 'whole'; readonly proof: P; readonly state: Pieces };

interface ArrivedPiece {
  readonly from: ReplicaId;
  readonly checkpoint: number;
  readonly piece: number;
  readonly data: string;
}

/** Keeps a piece if it comes from a source of its state, is missing, and has the right digest. */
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
  // A source answers in order, so the pieces that it owes from before are probably lost.
  source.owed = source.owed.slice(source.owed.indexOf(piece) + 1);
  source.isSilent = false;
  source.retries = 0;
  source.owesDuplicate = false;
  return { type: 'incomplete', questions: ask(from, source, nextPieces(downloads, source)) };
}

/**
 * Asks each idle or silent source for one more piece; for duplicates they take turns. If its link is only slow, little
 * comes twice. If messages were lost, the answer shows that.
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

/** Free pieces, as far as the source has room for them. If it would be idle otherwise, one that others owe. */
function nextPieces<P>(downloads: Downloads<P>, source: Source<P>): number[] {
  const { download, owed } = source;
  const count = Math.min(piecesPerQuestion, limits.chunksInFlightMax - owed.length);
  const free = takeFreePieces(downloads, download, count);
  return free.length > 0 || owed.length > 0 ? free : takeDuplicate(downloads, source);
}

/** Up to `count` missing pieces that nobody owes. Those that seem lost come last, since they may only be late. */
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

/** The missing piece that the fewest sources owe, as a list of one; or none, if enough duplicates are owed. */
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

/** What all sources owe of this state, with repetitions. */
function owedOf<P>({ sources }: Downloads<P>, download: Download<P>): number[] {
  return [...sources.values()].flatMap((one) => (one.download === download ? one.owed : []));
}

/** Drops the states that are no later than `checkpoint`, which this replica has reached. */
export function dropDownloadsUpTo<P>({ sources }: Downloads<P>, checkpoint: number): void {
  for (const [id, { download }] of sources) {
    if (download.checkpoint <= checkpoint) sources.delete(id);
  }
}

/** Whether `id` has sent a piece of the state that it is asked for. Then it has no decisions to give instead. */
export function hasGiven<P>({ sources }: Downloads<P>, id: ReplicaId): boolean {
  return (sources.get(id)?.given ?? 0) > 0;
}

/** The pieces that came from all present sources. */
export function piecesGiven<P>(downloads: Downloads<P>): number {
  return ranking(downloads).reduce((sum, { given }) => sum + given, 0);
}

/** The sources with the number of pieces that each has given, the highest first. */
function ranking<P>({ sources }: Downloads<P>): { id: ReplicaId; given: number }[] {
  return [...sources].map(([id, { given }]) => ({ id, given })).sort((a, b) => b.given - a.given);
}

/** The pieces that came from all but the f best sources. Liars alone cannot raise this number above 0. */
export function downloadProgress<P>(downloads: Downloads<P>, voters: readonly ReplicaId[]): number {
  const rest = ranking(downloads).slice(faultsTolerated(voters.length));
  return rest.reduce((sum, { given }) => sum + given, 0);
}

/** The source that has given most, if an honest one has given too; otherwise `null`. */
export function fastestSource<P>(
  downloads: Downloads<P>,
  voters: readonly ReplicaId[],
): ReplicaId | null {
  return downloadProgress(downloads, voters) > 0 ? (ranking(downloads)[0]?.id ?? null) : null;
}
