/**
 * The state that an epoch starts from. Members who have it store it with their seat; the others download it. It is
 * checked against the digest in the genesis, so anybody may supply it.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import {
  storeSnapshotSchema,
  type StoreSnapshot,
} from '#protocols/shared/contract/service/state-machine.ts';
import type { ChunkedState } from '#protocols/shared/kit/certified-state.ts';
import { BoundedMap } from '#protocols/shared/kit/collections/bounded-map.ts';
import { parseSlices } from '#protocols/shared/kit/encoding/slices.ts';
import { storePiecesOf } from '#runtime/host/storage/store-pieces.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import { PeerRequests, type PeerRequest } from '../peer-requests.ts';
import type { Seat } from '../seats/seats.ts';
import type { EpochEndReport } from './base-state.ts';
import {
  downloadPeriodMs,
  StateDownload,
  type SendStateMessages,
  type StateMessage,
} from './state-download.ts';

export interface BaseStateStoreOptions {
  readonly seat: Pick<Seat, 'get' | 'put'>;
  readonly clock: Clock;
  readonly platform: Pick<Platform, 'random'>;
  readonly send: SendStateMessages;
  readonly linked: () => readonly MemberId[];
  readonly ends: () => readonly Pick<EpochEndReport, 'from' | 'state'>[];
}

/** A tab serves two states: the initial and the final state of the running epoch. */
const servedStatesMax = 2;

const recordKey = (digest: string): string => `state/${digest}`;

/** Stores, serves and downloads base states. All its maps are keyed by the state's digest. */
export class BaseStateStore {
  readonly #options: BaseStateStoreOptions;
  readonly #requests: PeerRequests<string, StoreSnapshot>;
  readonly #downloads = new Map<string, StateDownload>();
  /** Caches each served state's chunks from its first request. Peers cannot add entries, so they cannot evict any. */
  readonly #served = new BoundedMap<string, { pieces?: Promise<ChunkedState | null> }>(
    servedStatesMax,
    'write',
  );

  constructor(options: BaseStateStoreOptions) {
    this.#options = options;
    this.#requests = new PeerRequests(options.clock);
  }

  /** Starts to answer peers' requests for the state with this digest, if this tab has stored it. */
  serve(digest: string): void {
    this.#served.set(digest, {});
  }

  /** Stores and serves a state whose digest is known to be right. */
  async save(digest: string, snapshot: StoreSnapshot): Promise<void> {
    await this.#options.seat.put(recordKey(digest), snapshot as unknown as Json);
    this.serve(digest);
    this.#downloads.delete(digest);
    this.#requests.answer(digest, snapshot);
  }

  /**
   * Loads the state with this digest, or asks peers until one supplies it. Resolves to `null` if `limit` ends the wait
   * first. Each new chunk restarts `limit.waitMs`.
   */
  async obtain(
    digest: string,
    limit: Pick<PeerRequest<StoreSnapshot>, 'signal' | 'waitMs'>,
  ): Promise<StoreSnapshot | null> {
    const stored = await this.#find(digest);
    return stored ?? this.#requests.ask(digest, { send: () => this.#download(digest), ...limit });
  }

  /** Handles a state transfer message. Resolves to why it was rejected, or `null`. */
  async onMessage(from: MemberId, message: StateMessage): Promise<string | null> {
    if (message.type === 'stateWanted' || message.type === 'pieceWanted') {
      await this.#answer(from, message);
      return null;
    }
    const download = this.#downloads.get(message.state);
    if (!download || download.isWhole) return null;
    const before = download.progress;
    const problem = download.onAnswer(from, message);
    if (download.progress > before) this.#requests.prolong();
    const snapshot = download.whole && parseSlices(storeSnapshotSchema, download.whole.chunks);
    if (snapshot) await this.save(message.state, snapshot);
    return problem;
  }

  async #answer(
    to: MemberId,
    question: Extract<StateMessage, { type: 'stateWanted' | 'pieceWanted' }>,
  ): Promise<void> {
    const { send } = this.#options;
    const { state } = question;
    const served = this.#served.get(state);
    if (!served) return;
    served.pieces ??= this.#find(state).then((snapshot) => snapshot && storePiecesOf(snapshot));
    const held = await served.pieces;
    if (!held) return;
    if (question.type === 'stateWanted') {
      const pieceDigests = question.hasList ? [] : held.chunkDigests;
      return send(to, { type: 'state', state, pieceDigests });
    }
    const data = held.chunks[question.piece];
    if (data !== undefined) send(to, { type: 'piece', state, piece: question.piece, data });
  }

  /** Starts a download, unless one is running: all callers share it. It ends when no caller waits any more. */
  #download(digest: string): void {
    if (this.#downloads.has(digest)) return;
    const download = new StateDownload(digest, this.#options.send);
    this.#downloads.set(digest, download);
    const tick = (): void => {
      if (!this.#requests.isOpen(digest)) this.#downloads.delete(digest);
      if (this.#downloads.get(digest) !== download) return;
      download.tick(this.#candidatesFor(digest));
      this.#options.clock.setTimeout(tick, downloadPeriodMs);
    };
    tick();
  }

  /** Members who say that they have the state come first. Otherwise the order is random, which spreads the load. */
  #candidatesFor(digest: string): MemberId[] {
    const { linked, ends, platform } = this.#options;
    const holders = new Set(ends().flatMap(({ from, state }) => (state === digest ? from : [])));
    return linked()
      .map((id) => ({ id, rank: platform.random() + (holders.has(id) ? 0 : 1) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ id }) => id);
  }

  async #find(digest: string): Promise<StoreSnapshot | null> {
    const stored = await this.#options.seat.get(recordKey(digest));
    if (!stored.ok || stored.value === undefined) return null;
    const parsed = v.safeParse(storeSnapshotSchema, stored.value);
    return parsed.success ? parsed.output : null;
  }
}
