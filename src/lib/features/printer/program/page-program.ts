/**
 * Prints one page under the lock. For each line it checks its lease, prepares the line, and sends it. Checking and
 * sending are not atomic: a program that pauses in between sends the line even if its lease has expired.
 */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type {
  StepContext,
  Program,
  ProgramEffect,
  ProgramEvent,
} from '#protocols/shared/programs/program.ts';
import { LeaseLock, type KeyObservation, type LockConfig } from './lock.ts';
import { linesPerPage, type PageLine } from './paper.ts';

/** The time to prepare one line. It is well within the lease's safety margin, a fifth of the time to live. */
const ticksPerLineOf = (ttl: Ticks): Ticks => Math.min(1_000, ttl / 10);

export type PrintPageProgramInput =
  /** Starts printing a page. It has no effect while another page is in progress. */
  | { readonly type: 'print'; readonly isLocked: boolean; readonly waitsAtRandom: boolean }
  /** Stops waiting for the lock, or for its renewal. */
  | { readonly type: 'cancel' }
  | KeyObservation;

/**
 * `renewing`: the lease has expired, and the page waits for a renewal (LK16). `lost`: no renewal came, and the page
 * stays unfinished; if the line number is 0, the page never began (LK14).
 */
export type PrintJobPhase = 'idle' | 'waiting' | 'printing' | 'renewing' | 'done' | 'lost';

export const isPageUnderWay = (phase: PrintJobPhase): boolean =>
  phase === 'waiting' || phase === 'printing' || phase === 'renewing';

export type PrintPageProgramOutput =
  | ({ readonly type: 'line' } & PageLine)
  | { readonly type: 'phase'; readonly phase: PrintJobPhase };

type Effects = readonly ProgramEffect<PrintPageProgramOutput>[];

const noLine: PageLine = { number: 0, token: 0 };

export class PrintPageProgram implements Program<PrintPageProgramInput, PrintPageProgramOutput> {
  readonly lock: LeaseLock;
  phase: PrintJobPhase = 'idle';
  /** The line being prepared, or else the last line printed. */
  line = noLine;
  readonly #lineTicks: Ticks;

  constructor(config: LockConfig) {
    this.lock = new LeaseLock(config);
    this.#lineTicks = ticksPerLineOf(config.ttl().short);
  }

  step(event: ProgramEvent<PrintPageProgramInput>, moment: StepContext): Effects {
    this.lock.onEvent(event, moment.now);
    const effects = [
      ...this.#handleEvent(event, moment.now),
      ...this.#begin(moment.now),
      ...this.#resume(moment.now),
    ];
    return [...effects, ...this.lock.step(moment)];
  }

  #handleEvent(event: ProgramEvent<PrintPageProgramInput>, now: Ticks): Effects {
    if (event.type === 'timer' && event.timer === 'line') return this.#print();
    if (event.type === 'timer' && event.timer === 'check') return this.#check(now);
    if (event.type !== 'input') return [];
    const { input } = event;
    if (input.type === 'observed') this.lock.onWatched(input.text, now);
    const isWaiting = this.phase === 'waiting' || this.phase === 'renewing';
    if (input.type === 'cancel' && isWaiting) return this.#become('idle');
    if (input.type !== 'print' || isPageUnderWay(this.phase)) return [];
    if (!input.isLocked) return [...this.#become('printing'), this.#prepare(1, 0)];
    this.lock.isWanted = true;
    this.lock.waitsAtRandom = input.waitsAtRandom;
    return this.#become('waiting');
  }

  #begin(now: Ticks): Effects {
    if (this.phase !== 'waiting') return [];
    const lease = this.lock.leaseAt(now);
    if (lease) return [...this.#become('printing'), this.#prepare(1, lease.token)];
    // Give up if answers come too late for a lease. Otherwise this holder would renew for ever, and block all (LK14).
    if (!this.lock.isTooSlow) return [];
    this.line = noLine;
    return this.#become('lost');
  }

  /** Resumes the page after a late renewal. An unchanged token proves that nobody else has held the lock (LK16). */
  #resume(now: Ticks): Effects {
    if (this.phase !== 'renewing') return [];
    const { number, token } = this.line;
    if (this.lock.lastToken !== token || this.lock.isTooSlow) return this.#become('lost');
    if (!this.lock.leaseAt(now)) return [];
    return [...this.#become('printing'), this.#prepare(number + 1, token)];
  }

  #prepare(number: number, token: number): Effects[number] {
    this.line = { number, token };
    return { type: 'setTimer', timer: 'line', ticks: this.#lineTicks };
  }

  /** Sends the line. The next lease check runs in a separate step, so that it reads the clock after the send. */
  #print(): Effects {
    return [
      { type: 'output', output: { type: 'line', ...this.line } },
      { type: 'setTimer', timer: 'check', ticks: 0 },
    ];
  }

  #check(now: Ticks): Effects {
    const { number, token } = this.line;
    if (number === linesPerPage) return this.#become('done');
    if (token > 0 && this.lock.leaseAt(now)?.token !== token) return this.#become('renewing');
    return [this.#prepare(number + 1, token)];
  }

  #become(phase: PrintJobPhase): Effects {
    this.phase = phase;
    if (!isPageUnderWay(phase)) this.lock.isWanted = false;
    return [{ type: 'output', output: { type: 'phase', phase } }];
  }
}
