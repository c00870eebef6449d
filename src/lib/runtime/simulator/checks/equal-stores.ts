/**
 * Checks eventual consistency in a protocol with clients and no log (NCI3): the healed machines answer all requests,
 * and then their stores become equal.
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { SimulatedLoad } from '../load.ts';
import type { Simulation } from '../simulation.ts';
import { AnswerLatencyCheck } from './answer-latency.ts';

/** The time limit for the stores to become equal, in heartbeats per seat. */
const heartbeatsPerSeat = 16;
/** The minimum duration of the check, and the duration of the load, in longest election timeouts. */
const watchedTimeouts = 12;
const loadTimeouts = 4;
const pollEvery = 50;

export class EqualStoresCheck {
  /** The check of client latency. It is `null` under load, where latency depends on the backlog. */
  readonly answers: AnswerLatencyCheck | null;
  readonly #simulation: Simulation;
  readonly #heal: Extract<ScriptStep, { type: 'heal' }>;
  readonly #load: SimulatedLoad | null;
  #nextPollAt: Ticks = 0;
  /** The number of requests at the last check, and the last time at which a request was new or unanswered. */
  #requests = 0;
  #quietSince: Ticks;
  /** When the stores were last equal. A delayed write from an unhealed machine may make them differ again. */
  #equalAt: Ticks = 0;

  constructor(simulation: Simulation, heal: Extract<ScriptStep, { type: 'heal' }>) {
    const { core, writeEvery } = heal;
    this.#simulation = simulation;
    this.#heal = heal;
    this.#quietSince = simulation.queue.now;
    this.#load = writeEvery === undefined ? null : new SimulatedLoad(simulation, writeEvery);
    this.answers = this.#load ? null : new AnswerLatencyCheck(simulation, core.length);
    this.#schedulePoll();
  }

  /** Returns `'reached'`, `'waiting'`, or a violation if an answer or the convergence is overdue. */
  check(): 'reached' | 'waiting' | Violation {
    const { queue, clients, timing, machines } = this.#simulation;
    const { now } = queue;
    if (now < this.#nextPollAt) return 'waiting';
    this.#nextPollAt = now + pollEvery;
    const late = this.answers?.check();
    if (late) return late;
    const starved = this.#load?.starvedClient();
    if (starved) return { id: 'I17', text: starved };
    const timeouts = (now - this.#heal.at) / timing.electionTicksMax;
    if (timeouts >= loadTimeouts) this.#load?.calm();
    if (clients.unanswered() > 0 || clients.history.length > this.#requests) this.#quietSince = now;
    this.#requests = clients.history.length;
    const digests = this.#heal.core.map((i) => machines[i]?.service?.digest());
    // With partly cut links, stores may differ: an unhealed machine can deliver an old write at any time.
    if (new Set(digests).size === 1 || this.#heal.isTangled) {
      this.#equalAt = now;
      return timeouts >= watchedTimeouts && now > this.#quietSince ? 'reached' : 'waiting';
    }
    const heartbeats = heartbeatsPerSeat * machines.length;
    const since = Math.max(this.#quietSince, this.#equalAt);
    if (now <= since + heartbeats * timing.heartbeatTicks) return 'waiting';
    return { id: 'NCI3', text: `the stores still differ after ${heartbeats} quiet heartbeats` };
  }

  /** Schedules regular polls, so that time passes even if nothing else happens. */
  #schedulePoll(): void {
    this.#simulation.queue.after(pollEvery, () => {
      this.#schedulePoll();
      return false;
    });
  }
}
