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
import type { isValidChunk, ChunkedState } from './certified-state.ts';

/** @typeParam P the protocol's proof that a quorum has this state */
export interface StateOffer<P> {
  /** The slot or the height of the state. */
  readonly checkpoint: number;
  readonly proof: P;
  /** The digest of each chunk, already verified against the proof. */
  readonly chunkDigests: readonly string[];
}

/** A download of one state. It continues even if newer states are certified, or it might never finish. */
interface Download<P> extends StateOffer<P> {
  /** The chunks received so far, each verified against its digest. */
  readonly chunks: (string | undefined)[];
  /** The indices of the missing chunks, ascending. */
  readonly missingChunks: Set<number>;
  /** Every chunk below this index was asked for, or was already here. */
  nextChunk: number;
}

/** A replica that is asked for chunks. */
interface SourcePeer<P> {
  /** The download that this peer serves. All sources of one state share this object. */
  readonly download: Download<P>;
  /** The chunks that this peer was asked for and has not sent, oldest first; at most `limits.chunksInFlightMax`. */
  pendingChunks: number[];
  /** The number of missing chunks that this peer has delivered. */
  deliveredCount: number;
  /** Whether this peer has sent no chunk since the last timeout. */
  isSilent: boolean;
  /** The retries that were sent to this peer since its last chunk. */
  retries: number;
  /** Whether this peer was asked for a chunk already in flight. Its next chunk or the next timeout resets this. */
  isHedging: boolean;
}

export interface Downloads<P> {
  /** Each peer is the source of at most one state, which bounds memory (K11). A state without a source is dropped. */
  readonly sources: Map<ReplicaId, SourcePeer<P>>;
  /** The replicas that have offered a state since the last timeout. */
  readonly offerers: Set<ReplicaId>;
}

/** A request to the peer `to` for these chunks of the state at `checkpoint`. */
export interface ChunkRequest {
  readonly to: ReplicaId;
  readonly checkpoint: number;
  /** The indices of the chunks; at least one. */
  readonly chunks: readonly number[];
}

/** The chunks requested from a peer at first, and for each that it delivers. So its window doubles in a round trip. */
const chunksPerRequest = 2;

/** The most duplicate requests in flight for one state. Unanswered ones stop counting at the next timeout. */
const duplicatesMax = 3;

export function emptyDownloads<P>(): Downloads<P> {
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
export function areDownloadsIdle<P>({ sources, offerers }: Downloads<P>): boolean {
  return sources.size === 0 && offerers.size === 0;
}

interface ReceivedOffer<P> {
  readonly from: ReplicaId;
  readonly offer: StateOffer<P>;
  /** All voters but this replica. */
  readonly otherVoters: readonly ReplicaId[];
  /** This replica's own last state. Its chunks need not be fetched. */
  readonly ownState: ChunkedState | null;
}

/** Requests the offered state from `from`. A new state is also requested from all peers that serve no other download. */
export function acceptOffer<P>(
  downloads: Downloads<P>,
  { from, offer, otherVoters, ownState }: ReceivedOffer<P>,
): ChunkRequest[] {
  const { sources } = downloads;
  const running = new Set([...sources.values()].map(({ download }) => download));
  const known = [...running].find(({ checkpoint }) => checkpoint === offer.checkpoint);
  const download = known ?? beginDownload(offer, ownState ? [ownState, ...running] : [...running]);
  const unasked = known ? [] : otherVoters.filter((id) => id !== from && !sources.has(id));
  return [from, ...unasked].flatMap((id) => {
    const source: SourcePeer<P> = {
      download,
      pendingChunks: [],
      deliveredCount: 0,
      isSilent: false,
      retries: 0,
      isHedging: false,
    };
    sources.set(id, source);
    return requestChunks(id, source, nextChunks(downloads, source));
  });
}

/** @param localStates other states, whole or in part; their chunks need not be fetched again */
function beginDownload<P>(
  offer: StateOffer<P>,
  localStates: readonly (ChunkedState | Download<P>)[],
): Download<P> {
  const known = new Map<string, string>();
  for (const other of localStates) {
    for (const [i, digest] of other.chunkDigests.entries()) {
      const chunk = other.chunks[i];
      if (chunk !== undefined) known.set(digest, chunk);
    }
  }
  const chunks = offer.chunkDigests.map((digest) => known.get(digest));
  const missingChunks = new Set([...chunks.keys()].filter((i) => chunks[i] === undefined));
  return { ...offer, chunks, missingChunks, nextChunk: 0 };
}

export type ChunkOutcome<P> =
  /** The chunk has the wrong digest, so its sender is dropped as a source. */
  | { readonly type: 'false' }
  | { readonly type: 'incomplete'; readonly requests: readonly ChunkRequest[] }
  | { readonly type: 'whole'; readonly proof: P; readonly state: ChunkedState };

interface ReceivedChunk {
  readonly from: ReplicaId;
  readonly checkpoint: number;
  readonly chunk: number;
  readonly data: string;
}

/** Keeps a chunk if it comes from a source of its state, is missing, and has the right digest. */
export function acceptChunk<P>(
  downloads: Downloads<P>,
  { from, checkpoint, chunk, data }: ReceivedChunk,
  rules: { readonly isValidChunk: typeof isValidChunk },
): ChunkOutcome<P> {
  const ignored = { type: 'incomplete', requests: [] } as const;
  const source = downloads.sources.get(from);
  if (source?.download.checkpoint !== checkpoint) return ignored;
  const { proof, chunks, chunkDigests, missingChunks } = source.download;
  if (missingChunks.has(chunk)) {
    if (!rules.isValidChunk(data, chunkDigests[chunk] as string)) {
      downloads.sources.delete(from);
      return { type: 'false' };
    }
    chunks[chunk] = data;
    missingChunks.delete(chunk);
    source.deliveredCount++;
    if (missingChunks.size === 0) {
      return { type: 'whole', proof, state: { chunks: chunks as string[], chunkDigests } };
    }
  } else if (!source.pendingChunks.includes(chunk)) {
    return ignored;
  }
  // A peer answers in order, so the chunks that were requested before this one are probably lost.
  source.pendingChunks = source.pendingChunks.slice(source.pendingChunks.indexOf(chunk) + 1);
  source.isSilent = false;
  source.retries = 0;
  source.isHedging = false;
  return {
    type: 'incomplete',
    requests: requestChunks(from, source, nextChunks(downloads, source)),
  };
}

/**
 * After a timeout, asks each idle or silent peer for one more chunk; those with the fewest retries come first. One chunk
 * wastes little if the link is only slow, and its arrival reveals whether earlier ones were lost.
 */
export function retryChunks<P>(downloads: Downloads<P>): ChunkRequest[] {
  const { sources, offerers } = downloads;
  offerers.clear();
  const due = [...sources].filter(
    ([, { isSilent, pendingChunks }]) => isSilent || pendingChunks.length === 0,
  );
  for (const source of sources.values()) {
    source.isSilent = true;
    source.isHedging = false;
  }
  due.sort(
    ([, a], [, b]) => a.retries - b.retries || a.pendingChunks.length - b.pendingChunks.length,
  );
  return due.flatMap(([id, source]) => {
    const free = takeUnrequestedChunks(downloads, source.download, 1);
    const chunks = free.length > 0 ? free : takeDuplicateChunk(downloads, source);
    source.retries += chunks.length;
    return requestChunks(id, source, chunks);
  });
}

function requestChunks<P>(
  to: ReplicaId,
  source: SourcePeer<P>,
  chunks: readonly number[],
): ChunkRequest[] {
  source.pendingChunks = [...source.pendingChunks, ...chunks].slice(-limits.chunksInFlightMax);
  return chunks.length > 0 ? [{ to, checkpoint: source.download.checkpoint, chunks }] : [];
}

/** The next chunks to request from `source`, as far as its window allows. If it would be idle, it gets a duplicate. */
function nextChunks<P>(downloads: Downloads<P>, source: SourcePeer<P>): number[] {
  const { download, pendingChunks } = source;
  const count = Math.min(chunksPerRequest, limits.chunksInFlightMax - pendingChunks.length);
  const free = takeUnrequestedChunks(downloads, download, count);
  return free.length > 0 || pendingChunks.length > 0 ? free : takeDuplicateChunk(downloads, source);
}

/** Up to `count` missing chunks that are not in flight. Those that seem lost come last, since they may only be late. */
function takeUnrequestedChunks<P>(
  downloads: Downloads<P>,
  download: Download<P>,
  count: number,
): number[] {
  const { chunks, missingChunks } = download;
  const unasked: number[] = [];
  while (unasked.length < count && download.nextChunk < chunks.length) {
    const chunk = download.nextChunk++;
    if (missingChunks.has(chunk)) unasked.push(chunk);
  }
  if (unasked.length > 0) return unasked;
  const inFlight = new Set(chunksInFlight(downloads, download));
  return [...missingChunks].filter((chunk) => !inFlight.has(chunk)).slice(0, count);
}

/** The missing chunk with the fewest requests in flight, as a list of one; empty if the limit of duplicates is reached. */
function takeDuplicateChunk<P>(downloads: Downloads<P>, source: SourcePeer<P>): number[] {
  const { download } = source;
  const duplicateSources = [...downloads.sources.values()].filter(
    (peer) => peer.download === download && peer.isHedging,
  );
  if (duplicateSources.length >= duplicatesMax) return [];
  source.isHedging = true;
  const inFlight = chunksInFlight(downloads, download);
  const requestCount = (chunk: number): number =>
    inFlight.filter((other) => other === chunk).length;
  return [...download.missingChunks]
    .toSorted((a, b) => requestCount(a) - requestCount(b))
    .slice(0, 1);
}

/** The chunks of this state that are in flight from any peer, with duplicates. */
function chunksInFlight<P>({ sources }: Downloads<P>, download: Download<P>): number[] {
  return [...sources.values()].flatMap((peer) =>
    peer.download === download ? peer.pendingChunks : [],
  );
}

/** Drops the states that are no later than `checkpoint`, which this replica has reached. */
export function dropDownloadsUpTo<P>({ sources }: Downloads<P>, checkpoint: number): void {
  for (const [id, { download }] of sources) {
    if (download.checkpoint <= checkpoint) sources.delete(id);
  }
}

/** Whether peer `id` has delivered a chunk of the requested state. Such a peer has no decisions to send instead. */
export function hasDelivered<P>({ sources }: Downloads<P>, id: ReplicaId): boolean {
  return (sources.get(id)?.deliveredCount ?? 0) > 0;
}

/** The number of chunks that the current sources have delivered. */
export function receivedChunkCount<P>(downloads: Downloads<P>): number {
  return rankSources(downloads).reduce((sum, { delivered }) => sum + delivered, 0);
}

/** The sources with the number of chunks that each has given, the highest first. */
function rankSources<P>({ sources }: Downloads<P>): { id: ReplicaId; delivered: number }[] {
  return [...sources]
    .map(([id, { deliveredCount: delivered }]) => ({ id, delivered }))
    .sort((a, b) => b.delivered - a.delivered);
}

/** The chunks that came from all but the f best sources. Byzantine replicas alone cannot raise this number above 0. */
export function downloadProgress<P>(downloads: Downloads<P>, voters: readonly ReplicaId[]): number {
  const rest = rankSources(downloads).slice(faultsTolerated(voters.length));
  return rest.reduce((sum, { delivered }) => sum + delivered, 0);
}

/** The peer that has delivered the most chunks; `null` until f + 1 peers, and so an honest one, have delivered. */
export function fastestSource<P>(
  downloads: Downloads<P>,
  voters: readonly ReplicaId[],
): ReplicaId | null {
  return downloadProgress(downloads, voters) > 0 ? (rankSources(downloads)[0]?.id ?? null) : null;
}
