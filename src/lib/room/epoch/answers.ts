/** Limits answers to other members: a question of a hundred bytes may cost a whole state (K11). */
import { mayGive, type Answered } from '#protocols/kit/answers.ts';
import type { MemberId } from '#protocols/contract/ids.ts';
import { pageMax } from '../../tab/client/client-history.ts';
import type { Clock } from '../../tab/clock.ts';
import { slotsPerAnswerMax } from '../accountability/divergence.ts';
import type { RoomMessage } from '../messages.ts';
import { partBytesMax } from '../recording/lives.ts';

/** In ms. */
const periodMs = 2_000;
/** Honest repeats within a period: a person presses a button twice, or a link is replaced. */
const timesMax = 4;

export class Answers {
  readonly #clock: Clock;
  readonly #answered: Answered = new Map();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether `asker` may get `what` once more. If so, this counts as an answer. */
  mayGive(asker: MemberId, what: string, times = timesMax): boolean {
    if (this.#answered.size === 0) {
      this.#clock.setTimeout(() => this.#answered.clear(), periodMs);
    }
    return mayGive(this.#answered, asker, what, times);
  }

  /** Whether to handle `message`: `false` only for questions above the limit. */
  mayTake(from: MemberId, message: RoomMessage): boolean {
    switch (message.type) {
      case 'stateWanted':
      case 'shareKeyWanted':
      case 'certificateWanted':
        return this.mayGive(from, message.type);
      case 'slotsWanted':
        return this.mayGive(from, `slots ${Math.floor(message.first / slotsPerAnswerMax)}`);
      case 'historyWanted':
        return this.mayGive(from, `history ${Math.floor(message.first / pageMax)}`);
      case 'recordingWanted':
        return this.mayGive(from, `recording ${Math.floor(message.first / partBytesMax)}`);
      default:
        return true;
    }
  }
}
