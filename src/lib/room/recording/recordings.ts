/**
 * Keeps the recordings of this tab's replica, and gets those of others. The questions travel as room messages, which no
 * declared fault cuts.
 */
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { integerSchema } from '#protocols/contract/client.ts';
import type { MemberId } from '#protocols/contract/ids.ts';
import type { Clock } from '../../tab/clock.ts';
import type { CharterKeeper } from '../charter-keeper.ts';
import { Lives, partBytesMax, recordedBytesMax, type Part } from './lives.ts';
import { joined, type Bytes } from './text.ts';

/** How long to wait for one part, in ms. */
const partMsMax = 5_000;

/** Asks for the receiver's recordings, from byte `first` on. */
export const recordingWantedSchema = v.strictObject({
  type: v.literal('recordingWanted'),
  first: integerSchema,
});

/** A {@link Part} of the sender's recordings. */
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

export class Recordings {
  readonly lives: Lives;
  readonly #clock: Clock;
  readonly #say: (to: MemberId, message: RecordingMessage) => void;
  readonly #waiting = new Map<MemberId, (part: Part) => void>();

  constructor(
    { clock }: { readonly clock: Clock },
    keeper: CharterKeeper,
    say: (to: MemberId, message: RecordingMessage) => void,
  ) {
    this.lives = new Lives(() => keeper.newest?.charter.recorded ?? false);
    [this.#clock, this.#say] = [clock, say];
  }

  /** Handles a question of `from`, or an answer. Answers that were not asked for are ignored. */
  async take(from: MemberId, message: RecordingMessage): Promise<void> {
    if (message.type === 'recording') {
      return this.#waiting.get(from)?.({ ...message, bytes: hexToBytes(message.bytes) });
    }
    const part = await this.lives.read(message.first);
    this.#say(from, { type: 'recording', ...part, bytes: bytesToHex(part.bytes) });
  }

  /** The recordings of this tab's replica up to now, compressed. */
  own(): Promise<Bytes | null> {
    return this.#whole((first) => this.lives.read(first));
  }

  /** Those of another member; `null` if it does not answer. */
  of(member: MemberId): Promise<Bytes | null> {
    return this.#whole((first) => this.#ask(member, first));
  }

  async #whole(read: (first: number) => Promise<Part | null>): Promise<Bytes | null> {
    let parts: Bytes[] = [];
    let next = 0;
    let until = Infinity;
    while (next < until) {
      const part = await read(next);
      // A member that has dropped much begins far from 0, but never has more than this.
      if (!part || part.first < next || part.total - part.first > recordedBytesMax) return null;
      // Ignores steps that are recorded after the first answer.
      until = Math.min(until, part.total);
      // If lives were dropped meanwhile, the first life that is left begins here.
      if (part.first > next) parts = [];
      parts.push(part.bytes);
      next = part.first + part.bytes.byteLength;
      if (part.bytes.byteLength === 0) break;
    }
    return joined(parts);
  }

  #ask(member: MemberId, first: number): Promise<Part | null> {
    return new Promise((resolve) => {
      const settle = (part: Part | null): void => {
        this.#clock.clear(late);
        this.#waiting.delete(member);
        resolve(part);
      };
      const late = this.#clock.setTimeout(() => settle(null), partMsMax);
      this.#waiting.set(member, (part) => {
        if (part.first >= first) settle(part);
      });
      this.#say(member, { type: 'recordingWanted', first });
    });
  }
}
