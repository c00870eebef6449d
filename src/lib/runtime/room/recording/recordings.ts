/**
 * Stores the recordings of this tab's replica, and fetches those of others. The questions travel as room messages,
 * which no declared fault cuts.
 */
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { budgets } from '#runtime/budget/limits.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import type { RoomConfigStore } from '../config/config-store.ts';
import { OpenQuestions } from '../questions.ts';
import { Lives, partBytesMax, recordedBytesMax, type RecordingPart } from './lives.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { joined } from './text.ts';

const { partMs, askingMs, askingMsPerPart, askingMsMax } = budgets.saving;

/** Asks for the receiver's recordings, from byte `first` on. */
export const recordingWantedSchema = v.strictObject({
  type: v.literal('recordingWanted'),
  first: integerSchema,
});

/** A {@link RecordingPart} of the sender's recordings. */
export const recordingSchema = v.strictObject({
  type: v.literal('recording'),
  first: integerSchema,
  total: integerSchema,
  /** Two hex digits for each byte. */
  bytes: v.pipe(
    v.string(),
    v.maxLength(2 * partBytesMax),
    v.regex(/^[0-9a-f]*$/),
    v.check(({ length }) => length % 2 === 0, 'half a byte'),
  ),
});
export type RecordingMessage =
  | v.InferOutput<typeof recordingWantedSchema>
  | v.InferOutput<typeof recordingSchema>;

/** What has come of a member's recordings, compressed and not yet checked. */
export interface ReceivedRecordings {
  readonly packed: Bytes;
  /** `false`: the member did not send the rest in time. */
  readonly isWhole: boolean;
}

export interface RecordingLimits {
  /** Ends the waiting. */
  readonly signal?: AbortSignal;
  /** Whether there is space for so many more bytes. */
  readonly hasSpaceFor?: (bytes: number) => boolean;
}

export class Recordings {
  readonly lives: Lives;
  readonly #clock: Clock;
  readonly #say: (to: MemberId, message: RecordingMessage) => void;
  readonly #questions: OpenQuestions<MemberId, RecordingPart>;

  constructor(
    { clock }: { readonly clock: Clock },
    configStore: RoomConfigStore,
    say: (to: MemberId, message: RecordingMessage) => void,
  ) {
    this.lives = new Lives(clock, () => configStore.newest?.roomConfig.recorded ?? false);
    this.#clock = clock;
    this.#say = say;
    this.#questions = new OpenQuestions(clock);
  }

  /** Handles a question of `from`, or an answer. Answers that were not asked for are ignored. */
  async onMessage(from: MemberId, message: RecordingMessage): Promise<void> {
    if (message.type === 'recording') {
      return this.#questions.answer(from, { ...message, bytes: hexToBytes(message.bytes) });
    }
    const part = await this.lives.read(message.first);
    this.#say(from, { type: 'recording', ...part, bytes: bytesToHex(part.bytes) });
  }

  /** The recordings of this tab's replica up to now, compressed. */
  async own(): Promise<Bytes> {
    return (await gathered((first) => this.lives.read(first))).packed;
  }

  /**
   * Those of another member, which answers only a facilitator. The wait has a total limit, and ends with what has come.
   */
  of(member: MemberId, { signal, hasSpaceFor }: RecordingLimits = {}): Promise<ReceivedRecordings> {
    const askedAt = this.#clock.now();
    let bytes = 0;
    return gathered(async (first) => {
      const allowedMs = Math.min(askingMsMax, askingMs + (askingMsPerPart * bytes) / partBytesMax);
      const part = await this.#questions.ask(member, {
        send: () => this.#say(member, { type: 'recordingWanted', first }),
        accepts: (answer) => answer.first >= first,
        waitMs: partMs,
        until: askedAt + allowedMs,
        signal,
      });
      if (!part || hasSpaceFor?.(part.bytes.byteLength) === false) return null;
      bytes += part.bytes.byteLength;
      return part;
    });
  }
}

/** Reads chunk after chunk, until `read` gives `null` or the end. */
async function gathered(
  read: (first: number) => Promise<RecordingPart | null>,
): Promise<ReceivedRecordings> {
  let parts: Bytes[] = [];
  let next = 0;
  let until = Infinity;
  while (next < until) {
    const part = await read(next);
    // A member that has dropped much begins far from 0, but never has more than this.
    if (!part || part.total - part.first > recordedBytesMax) break;
    // Ignores steps that are recorded after the first answer.
    until = Math.min(until, part.total);
    // If incarnations were dropped meanwhile, the first incarnation that is left begins here.
    if (part.first > next) parts = [];
    parts.push(part.bytes.subarray(0, Math.max(0, until - part.first)));
    next = part.first + part.bytes.byteLength;
    // Only the last chunk is short. Otherwise each byte could cost a question.
    if (part.bytes.byteLength < partBytesMax) break;
  }
  return { packed: await joined(parts), isWhole: next >= until };
}
