/**
 * The duties that a file has yet to fulfil, and for how long. Only the file's own timers measure time. So a frozen room,
 * a hidden tab, a wrong clock and a slow disk make no duty overdue.
 */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import type { FileAction, FileCall } from './calls.ts';
import { type Duty, livenessDuties } from './room-outline.ts';

export interface FileTimer {
  readonly ticksMin: Ticks;
  readonly ticksMax: Ticks;
  /** The number of the call into the file that set this timer. */
  readonly setInCall: number;
}

interface OpenDuty {
  readonly duty: Duty;
  /** The number of the call into the file in which the duty became due. */
  readonly openedInCall: number;
  missCount: number;
  /** A lower bound on how long each timer has run since the duty became due, by timer name. */
  readonly ticksByTimer: Map<string, Ticks>;
}

/** A duty is overdue once the file has missed it `occasions` times, and cannot fulfil it within `patience` ms. */
type OverdueLimit = readonly [occasions: number, patience: Ticks];

const overdueLimitsFor = ({
  electionTicksMin,
  electionTicksMax,
}: Timing): Record<Duty, OverdueLimit> => ({
  waits: [3, 0],
  heartbeats: [1, electionTicksMin],
  stores: [1, electionTicksMin],
  describes: [2, 0],
  sends: [4, electionTicksMin],
  repairs: [4, electionTicksMin],
  commits: [1, electionTicksMin],
  tells: [3, electionTicksMin],
  answers: [3, electionTicksMin],
  confirms: [3, electionTicksMin],
  applies: [3, electionTicksMin],
  leads: [1, electionTicksMin],
  votes: [2, 0],
  // Seven equal timeouts in a row cannot be random, even for a file that counts in whole heartbeats.
  varies: [7, 0],
  // A student's file may only check a flag when its election timer expires. It then needs two timeouts to campaign.
  stands: [1, 4 * electionTicksMax],
  // A file may back off: its timeout may grow with each failed election.
  standsAgain: [1, 20 * electionTicksMax],
});

export class OpenDuties {
  /** The number of the current call, from 1. */
  callNumber = 0;
  readonly #overdueLimits: Readonly<Record<Duty, OverdueLimit>>;
  readonly #runningTimers = new Map<string, FileTimer>();
  /** The unfulfilled duties, keyed by duty and peer. */
  readonly #openDuties = new Map<string, OpenDuty>();

  constructor(timing: Timing) {
    this.#overdueLimits = overdueLimitsFor(timing);
  }

  /** The most important overdue duty, by the order of `livenessDuties`; `null` if none is overdue. */
  get overdueDuty(): Duty | null {
    const nextTimer = Math.min(
      ...[...this.#runningTimers.values()].map(({ ticksMin }) => ticksMin),
    );
    const overdue = [...this.#openDuties.values()].filter(({ duty, missCount, ticksByTimer }) => {
      const [missesMin, graceTicks] = this.#overdueLimits[duty];
      return (
        missCount >= missesMin && Math.max(0, ...ticksByTimer.values()) + nextTimer >= graceTicks
      );
    });
    return livenessDuties.find((duty) => overdue.some((open) => open.duty === duty)) ?? null;
  }

  /** Tracks the file's timers, and must run first for each call. Returns the timer that caused the call, or `null`. */
  trackCall(call: FileCall, actions: readonly FileAction[]): FileTimer | null {
    this.callNumber++;
    const ended = call.type === 'timer' ? this.#endTimer(call.name) : null;
    for (const action of actions) {
      if (action.type === 'cancelTimer') this.#runningTimers.delete(action.name);
      if (action.type === 'setTimer') {
        this.#runningTimers.set(action.name, {
          ticksMin: action.min,
          ticksMax: action.max,
          setInCall: this.callNumber,
        });
      }
    }
    return ended;
  }

  /** Records that `duty` is due. It counts as missed until {@link close}. `peer` is 0 if it concerns none. */
  open(duty: Duty, peer = 0): void {
    const key = `${duty} ${peer}`;
    const open = this.#openDuties.get(key) ?? {
      duty,
      openedInCall: this.callNumber,
      missCount: 0,
      ticksByTimer: new Map(),
    };
    open.missCount++;
    this.#openDuties.set(key, open);
  }

  close(duty: Duty, peer = 0): void {
    this.#openDuties.delete(`${duty} ${peer}`);
  }

  /** Closes these duties for all peers. */
  closeAll(...closed: readonly Duty[]): void {
    for (const [key, { duty }] of this.#openDuties)
      if (closed.includes(duty)) this.#openDuties.delete(key);
  }

  #endTimer(name: string): FileTimer | null {
    const timer = this.#runningTimers.get(name);
    if (!timer) return null;
    this.#runningTimers.delete(name);
    for (const { openedInCall, ticksByTimer } of this.#openDuties.values()) {
      if (openedInCall <= timer.setInCall)
        ticksByTimer.set(name, (ticksByTimer.get(name) ?? 0) + timer.ticksMin);
    }
    return timer;
  }
}
