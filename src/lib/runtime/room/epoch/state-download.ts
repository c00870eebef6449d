/**
 * Fetches one state from other members, with the downloads of the protocols (K23). The state's digest covers the
 * digests of its pieces. So this tab first asks for that list, and then asks each source for different pieces.
 *
 * Each further source may send one piece in vain, so the download begins with few. A source that drips looks like a
 * narrow link, so their number doubles in each period. After a period in which nothing came, everybody is asked.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/client.ts';
import { wellFormed } from '#protocols/shared/contract/commands.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { isPiece, type Pieces } from '#protocols/shared/kit/certified-state.ts';
import {
  askAfterTimeout,
  noDownloads,
  takeOffer,
  takePiece,
  type PieceQuestion,
} from '#protocols/shared/kit/downloads.ts';
import { digestSchema } from '#protocols/shared/kit/encoding/digest.ts';
import { storeDigestOf } from '#runtime/host/store-pieces.ts';

/** In each, `state` is the digest of the state that an epoch starts from. */
export const stateMessageSchemas = [
  v.strictObject({ type: v.literal('stateWanted'), state: digestSchema }),
  v.strictObject({
    type: v.literal('state'),
    state: digestSchema,
    pieceDigests: v.pipe(v.array(digestSchema), v.maxLength(limits.statePiecesMax), v.readonly()),
  }),
  v.strictObject({ type: v.literal('pieceWanted'), state: digestSchema, piece: integerSchema }),
  v.strictObject({
    type: v.literal('piece'),
    state: digestSchema,
    piece: integerSchema,
    data: v.pipe(v.string(), v.maxLength(limits.chunkCharactersMax), wellFormed),
  }),
] as const;
export type StateMessage = v.InferOutput<(typeof stateMessageSchemas)[number]>;
type StateAnswer = Extract<StateMessage, { type: 'state' | 'piece' }>;

/** Sends in one frame. */
export type SendStateMessages = (to: MemberId, ...messages: StateMessage[]) => void;

/** The time between two calls of {@link StateDownload.tick}, in ms. */
export const downloadPeriodMs = 1_000;
const firstSources = 3;
/** Links lose a question only when they break, so a silent member is asked again only after this many periods. */
const periodsPerRepeat = 3;
/** The downloads of a protocol tell several states apart by this number. Here there is one state. */
const checkpoint = 0;

export class StateDownload {
  /** `null` until all pieces have come. */
  whole: Pieces | null = null;
  readonly #state: string;
  readonly #send: SendStateMessages;
  readonly #downloads = noDownloads<null>();
  /** The linked members that were asked. */
  #asked: readonly MemberId[] = [];
  #pieceDigests: readonly string[] | null = null;
  #periods = 0;
  /** Whether nothing has come in this period. */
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
    if (this.#periods++ % periodsPerRepeat === 0) {
      if (this.#pieceDigests) this.#askForPieces(askAfterTimeout(this.#downloads));
      else this.#ask(asked);
    }
    const count = this.#isQuiet ? linked.length : Math.max(firstSources, asked.length);
    const added = linked.filter((id) => !asked.includes(id)).slice(0, count);
    this.#asked = [...asked, ...added];
    this.#isQuiet = true;
    this.#ask(added);
  }

  /** Returns what is wrong with the answer, `null` if nothing is. */
  onAnswer(from: MemberId, answer: StateAnswer): string | null {
    if (answer.type === 'state') return this.#onList(from, answer.pieceDigests);
    const outcome = takePiece(this.#downloads, { ...answer, from, checkpoint }, { isPiece });
    if (outcome.type === 'false') return 'a piece whose digest is not the one asked for';
    this.#isQuiet = false;
    if (outcome.type === 'whole') this.whole = outcome.state;
    else this.#askForPieces(outcome.questions);
    return null;
  }

  #onList(from: MemberId, pieceDigests: readonly string[]): string | null {
    if (this.#pieceDigests) return null;
    if (storeDigestOf({ pieceDigests }) !== this.#state) {
      return 'a state whose digest is not the one asked for';
    }
    this.#pieceDigests = pieceDigests;
    this.#isQuiet = false;
    this.#ask([...new Set([from, ...this.#asked])]);
    return null;
  }

  /** Asks for the list of digests, or makes these members sources of pieces. */
  #ask(members: readonly MemberId[]): void {
    const pieceDigests = this.#pieceDigests;
    const offer = pieceDigests && { checkpoint, proof: null, pieceDigests };
    for (const from of members) {
      if (!offer) this.#send(from, { type: 'stateWanted', state: this.#state });
      else this.#askForPieces(takeOffer(this.#downloads, { from, offer, others: [], own: null }));
    }
  }

  #askForPieces(questions: readonly PieceQuestion[]): void {
    const state = this.#state;
    for (const { to, pieces } of questions) {
      this.#send(to, ...pieces.map((piece) => ({ type: 'pieceWanted', state, piece }) as const));
    }
  }
}
