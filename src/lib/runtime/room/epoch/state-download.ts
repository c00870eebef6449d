/**
 * Downloads one state from other members, with the protocols' state transfer (K23). The state's digest covers the
 * digests of its chunks. So this tab first asks for that list, and then asks each member who has answered for different
 * chunks.
 *
 * Each extra source may send one redundant chunk, so the download starts with few sources. A source that is slow on
 * purpose looks like a slow link, so the number of sources doubles in each period. After a period in which nothing
 * arrived, everybody is asked.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { unicodeCheck } from '#protocols/shared/contract/service/commands.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { isValidChunk, type ChunkedState } from '#protocols/shared/kit/certified-state.ts';
import {
  retryChunks,
  emptyDownloads,
  receivedChunkCount,
  acceptOffer,
  acceptChunk,
  type ChunkRequest,
} from '#protocols/shared/kit/downloads.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { storeDigestOf } from '#runtime/host/storage/store-pieces.ts';

/** The messages of a state download. In each, `state` is the digest of the state that an epoch starts from. */
export const stateMessageSchemas = [
  v.strictObject({ type: v.literal('stateWanted'), state: digestSchema, hasList: v.boolean() }),
  /** The sender has the state. The list is empty if the asker has it already. */
  v.strictObject({
    type: v.literal('state'),
    state: digestSchema,
    pieceDigests: v.pipe(v.array(digestSchema), v.maxLength(limits.stateChunksMax), v.readonly()),
  }),
  v.strictObject({ type: v.literal('pieceWanted'), state: digestSchema, piece: integerSchema }),
  v.strictObject({
    type: v.literal('piece'),
    state: digestSchema,
    piece: integerSchema,
    data: v.pipe(v.string(), v.maxLength(limits.chunkCharactersMax), unicodeCheck),
  }),
] as const;
export type StateMessage = v.InferOutput<(typeof stateMessageSchemas)[number]>;
type StateAnswer = Extract<StateMessage, { type: 'state' | 'piece' }>;

/** Sends all `messages` to one member in a single frame. */
export type SendStateMessages = (to: MemberId, ...messages: StateMessage[]) => void;

/** The time between two calls of {@link StateDownload.tick}, in ms. */
export const downloadPeriodMs = 1_000;
const firstSources = 3;
/**
 * Requests are retried only after this many periods, because a link loses them only when it breaks. Requests for chunks
 * are also retried after a period in which nothing arrived.
 */
const periodsPerRepeat = 3;
/** The protocols' download code identifies each state by a checkpoint number. Here there is only one state. */
const checkpoint = 0;

export class StateDownload {
  /** The complete state; `null` until all chunks have arrived. */
  whole: ChunkedState | null = null;
  /** The high-water mark of chunks received. A Byzantine source cannot raise it by starting again. */
  progress = 0;
  readonly #state: string;
  readonly #send: SendStateMessages;
  readonly #downloads = emptyDownloads<null>();
  /** The linked members that were asked. */
  #asked: readonly MemberId[] = [];
  /** The asked members that have answered. One that then sends a bad chunk stays here, so it is not asked again. */
  #holders: readonly MemberId[] = [];
  #chunkDigests: readonly string[] | null = null;
  #periods = 0;
  /** Whether no answer has arrived since the last tick. */
  #isQuiet = false;

  constructor(state: string, send: SendStateMessages) {
    this.#state = state;
    this.#send = send;
  }

  get isWhole(): boolean {
    return this.whole !== null;
  }

  /** Begins a period. `linked` has all members that can be asked now, the most promising first. */
  tick(linked: readonly MemberId[]): void {
    if (this.isWhole) return;
    const asked = this.#asked.filter((id) => linked.includes(id));
    this.#holders = this.#holders.filter((id) => asked.includes(id));
    const isRepeat = this.#periods++ % periodsPerRepeat === 0;
    if (isRepeat || this.#isQuiet) this.#askForPieces(retryChunks(this.#downloads));
    if (isRepeat) this.#ask(asked.filter((id) => !this.#holders.includes(id)));
    const count = this.#isQuiet ? linked.length : Math.max(firstSources, asked.length);
    const added = linked.filter((id) => !asked.includes(id)).slice(0, count);
    this.#asked = [...asked, ...added];
    this.#isQuiet = true;
    this.#ask(added);
  }

  /** Returns what is wrong with the answer, `null` if nothing is. */
  onAnswer(from: MemberId, answer: StateAnswer): string | null {
    if (answer.type === 'state') return this.#onList(from, answer.pieceDigests);
    const outcome = acceptChunk(
      this.#downloads,
      { chunk: answer.piece, data: answer.data, from, checkpoint },
      { isValidChunk },
    );
    if (outcome.type === 'false') return 'a piece whose digest is not the one asked for';
    this.#isQuiet = false;
    this.progress = Math.max(this.progress, receivedChunkCount(this.#downloads));
    if (outcome.type === 'whole') this.whole = outcome.state;
    else this.#askForPieces(outcome.requests);
    return null;
  }

  #onList(from: MemberId, chunkDigests: readonly string[]): string | null {
    // Ignore an empty list: it may be a late answer to an earlier, abandoned download.
    if (this.#holders.includes(from) || (this.#chunkDigests ?? chunkDigests).length === 0)
      return null;
    if (!this.#chunkDigests && storeDigestOf({ chunkDigests }) !== this.#state) {
      return 'a state whose digest is not the one asked for';
    }
    this.#chunkDigests ??= chunkDigests;
    this.#holders = [...this.#holders, from];
    this.#isQuiet = false;
    const offer = { checkpoint, proof: null, chunkDigests: this.#chunkDigests };
    this.#askForPieces(
      acceptOffer(this.#downloads, { from, offer, otherVoters: [], ownState: null }),
    );
    return null;
  }

  #ask(members: readonly MemberId[]): void {
    const hasList = this.#chunkDigests !== null;
    for (const to of members) this.#send(to, { type: 'stateWanted', state: this.#state, hasList });
  }

  #askForPieces(questions: readonly ChunkRequest[]): void {
    const state = this.#state;
    for (const { to, chunks } of questions) {
      this.#send(to, ...chunks.map((piece) => ({ type: 'pieceWanted', state, piece }) as const));
    }
  }
}
