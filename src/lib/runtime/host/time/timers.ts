/** The named timers of one replica. Its host can stop their clock, and change its rate. All results are in true time. */
import {
  rescaleTicks,
  realTimeTicks,
  type ClockRate,
} from '#protocols/shared/contract/device-clock.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { TimerNames } from '#protocols/shared/contract/timing.ts';

export const isAmong = (name: string, names: TimerNames = []): boolean =>
  names === 'all' || names.includes(name);

interface Timer {
  readonly name: string;
  setAt: Ticks;
  /** The timer's full duration at the current clock rate. */
  ticks: Ticks;
  /** When the timer expires; `null` if it is not running. */
  dueAt: Ticks | null;
}

export interface RunningTimer {
  readonly name: string;
  /** The timer's full duration at the current clock rate, and its remaining time. */
  readonly ticks: Ticks;
  readonly leftTicks: Ticks;
}

export class Timers {
  /** All timers that were ever set. Entries are reused, because the same few timers restart with every message. */
  readonly #timers: Timer[] = [];
  #rate: ClockRate = 1;

  get rate(): ClockRate {
    return this.#rate;
  }

  /** Changes the clock rate. Each running timer keeps its progress, and runs the rest at the new rate (CK2). */
  setRate(rate: ClockRate, now: Ticks): void {
    for (const timer of this.#timers) {
      if (timer.dueAt === null || timer.dueAt <= now) continue;
      timer.ticks = rescaleTicks(timer.ticks, this.#rate, rate);
      timer.dueAt = now + rescaleTicks(timer.dueAt - now, this.#rate, rate);
    }
    this.#rate = rate;
  }

  /**
   * Multiplies the duration of the running timers in `names` by `ratio`. A longer one counts from its start, also if it
   * is due. A shorter one keeps its progress, so that the timers of a cluster do not all expire at once.
   */
  scale(names: TimerNames, ratio: number, now: Ticks): void {
    for (const timer of this.#timers) {
      if (timer.dueAt === null || !isAmong(timer.name, names)) continue;
      const ticks = Math.ceil(timer.ticks * ratio);
      if (ratio > 1) timer.dueAt += ticks - timer.ticks;
      else if (timer.dueAt > now) timer.dueAt = now + Math.ceil((timer.dueAt - now) * ratio);
      timer.ticks = ticks;
    }
  }

  /** Keeps the running timers in `names` from expiring before `at`. */
  postpone(names: TimerNames, at: Ticks): void {
    for (const timer of this.#timers) {
      if (timer.dueAt !== null && isAmong(timer.name, names))
        timer.dueAt = Math.max(timer.dueAt, at);
    }
  }

  /**
   * Starts or restarts the timer `name`.
   * @param ownTicks the duration on the device's own clock, which may run fast or slow
   */
  set(name: string, now: Ticks, ownTicks: Ticks): void {
    const ticks = realTimeTicks(ownTicks, this.#rate);
    const timer = this.#named(name);
    if (!timer) {
      this.#timers.push({ name, setAt: now, ticks, dueAt: now + ticks });
      return;
    }
    timer.setAt = now;
    timer.ticks = ticks;
    timer.dueAt = now + ticks;
  }

  cancel(name: string): void {
    const timer = this.#named(name);
    if (timer) timer.dueAt = null;
  }

  clear(): void {
    for (const timer of this.#timers) timer.dueAt = null;
  }

  /** When the next timer is due, or `null`. */
  next(): Ticks | null {
    let next: Ticks | null = null;
    for (const { dueAt } of this.#timers) {
      if (dueAt !== null && (next === null || dueAt < next)) next = dueAt;
    }
    return next;
  }

  /** The timers that run at `now`, the next one first. */
  running(now: Ticks): readonly RunningTimer[] {
    return this.#timers
      .flatMap(({ name, ticks, dueAt }) =>
        dueAt === null ? [] : { name, ticks, leftTicks: Math.max(0, dueAt - now) },
      )
      .sort((a, b) => a.leftTicks - b.leftTicks);
  }

  /** Makes a running timer due at `now`, as if all of its time had passed. */
  expire(name: string, now: Ticks): void {
    const timer = this.#named(name);
    if (!timer || timer.dueAt === null) return;
    timer.setAt -= timer.dueAt - now;
    timer.dueAt = now;
  }

  /** Makes a running timer due at `now`. Its trace shows the time that it has really run. */
  cutShort(name: string, now: Ticks): void {
    const timer = this.#named(name);
    if (timer && timer.dueAt !== null) timer.dueAt = now;
  }

  /** Makes a running timer expire `ticks` sooner, but not before `now`. */
  shorten(name: string, ticks: Ticks, now: Ticks): void {
    const timer = this.#named(name);
    if (!timer || timer.dueAt === null || timer.dueAt <= now) return;
    const cut = Math.min(ticks, timer.dueAt - now);
    timer.setAt -= cut;
    timer.dueAt -= cut;
  }

  /** Stops and returns the most overdue timer, or `null` if none is due. Ties are broken by name. */
  takeDue(now: Ticks): { timer: string; setAt: Ticks } | null {
    let due: Timer | null = null;
    for (const timer of this.#timers) {
      if (timer.dueAt !== null && timer.dueAt <= now && isSooner(timer, due)) due = timer;
    }
    if (!due) return null;
    due.dueAt = null;
    return { timer: due.name, setAt: due.setAt };
  }

  #named(name: string): Timer | undefined {
    for (const timer of this.#timers) if (timer.name === name) return timer;
    return undefined;
  }
}

function isSooner({ name, dueAt }: Timer, best: Timer | null): boolean {
  if (best === null) return true;
  return dueAt === best.dueAt ? name < best.name : (dueAt ?? 0) < (best.dueAt ?? 0);
}
