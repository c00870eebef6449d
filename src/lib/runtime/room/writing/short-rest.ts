/**
 * The rest of a room's automatic writes after a person's write, or after a lie with two words. Members only announce
 * these, and an announcement may be false. So each kind has a bound. All times are in ms, by this tab's clock.
 */
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { type RestCause, restMsAfter } from '#runtime/controls/sample-commands.ts';
import { turnMsOf } from './turns.ts';

/** Lies that follow each other stop the writes for at most this long. */
export const lieRestsMsMax = 30_000;
/** After this many turns without a lie's rest, the next lie gets a whole rest again. */
const freeTurns = 2;

export class ShortRest {
  readonly #timing: Timing;
  /** The newest rest. */
  #from = -Infinity;
  #until = -Infinity;
  /** The newest series of rests for lies. It ends when this tab stops resting for it, whatever time a member names. */
  #liesFrom = -Infinity;
  #liesUntil = -Infinity;
  /** The time of the newest action that has counted. A new link may bring older ones. */
  #actedAt = -Infinity;
  /** Whether the store has changed since the newest rest began. */
  #hasChanged = true;
  /** The time of a write whose rest waits for such a change. */
  #unconfirmedAt: number | null = null;

  constructor(timing: Timing) {
    this.#timing = timing;
  }

  isOn(now: number): boolean {
    return now < this.#until;
  }

  /** When the last `ms` began, if the newest rest does not count. */
  startOfLast(ms: number, now: number): number {
    if (this.#until <= now - ms) return now - ms;
    return this.#from - (ms - Math.max(0, now - this.#until));
  }

  /** The store of this tab's replica has changed. */
  noteChange(now: number): void {
    this.#hasChanged = true;
    if (this.#unconfirmedAt !== null) this.#beginForWrite(this.#unconfirmedAt, now);
  }

  begin(cause: RestCause, at: number, now: number): void {
    if (at < this.#actedAt) return;
    this.#actedAt = at;
    if (cause === 'write') this.#beginForWrite(at, now);
    else this.#beginForLie(at);
  }

  end(at: number, now: number): void {
    if (at < this.#actedAt) return;
    this.#actedAt = at;
    this.#unconfirmedAt = null;
    this.#until = Math.min(this.#until, at);
    this.#liesUntil = Math.min(this.#liesUntil, now);
  }

  /** Each such rest needs a change of the store. So false announcements stop no more writes than real ones would. */
  #beginForWrite(at: number, now: number): void {
    if (!this.#hasChanged) {
      this.#unconfirmedAt = at;
      return;
    }
    this.#liesUntil = Math.min(this.#liesUntil, now);
    this.#rest(at, at + restMsAfter('write', this.#timing));
  }

  #beginForLie(at: number): void {
    if (at - this.#liesUntil >= freeTurns * turnMsOf(this.#timing)) this.#liesFrom = at;
    const until = Math.min(at + restMsAfter('lie', this.#timing), this.#liesFrom + lieRestsMsMax);
    if (until <= at) return;
    this.#liesUntil = until;
    this.#rest(at, until);
  }

  #rest(from: number, until: number): void {
    this.#from = from;
    this.#until = until;
    this.#hasChanged = false;
    this.#unconfirmedAt = null;
  }
}
