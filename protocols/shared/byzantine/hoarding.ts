/**
 * A liar that keeps certificates to itself, and shows them views later (G24). It follows no fixed attack: a seed decides
 * which of its freedoms it uses, in which views, and towards whom. Only the simulator has a seed, so no menu offers it.
 */
import type { LiarContext, SeededLie } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event } from '#protocols/shared/contract/replica.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import { editSend, send, victimsOf } from './edits.ts';

/**
 * Of 1,000 runs, this many use each freedom. Those that make and spend a secret are frequent, because a harm needs
 * several of them together. Those that merely fail the liar's own view are rare.
 */
const shares = {
  'withhold votes': 900,
  'withhold votes as leader': 250,
  hide: 900,
  'withhold proposals': 600,
  'show the oldest certificate': 600,
  'leave a view early': 850,
  'leave a view late': 100,
  'drop timeouts': 250,
  'sign two new views': 850,
  'send both new views at once': 200,
  equivocate: 500,
  'refuse batches': 900,
  replay: 850,
} as const;
type Freedom = keyof typeof shares;

/** The decisions of a seed. A question always gets the same answer, also at an accomplice, and after a restart. */
interface Choices {
  /** Whether the liar uses `freedom` in `view`. A run that has it uses it in all views, or in half of them. */
  uses(freedom: Freedom, view: number): boolean;
  /** Whether it uses `freedom` in `view` towards `receiver`. */
  usesOn(freedom: Freedom, view: number, receiver: ReplicaId): boolean;
  /** A number below `count` for `view`. */
  oneOf(view: number, count: number): number;
  /** Whether a certificate of `view` is still a secret from `receiver` in the view `now`. */
  hides(view: number, now: number, receiver: ReplicaId): boolean;
}

/** What the freedoms mean in one protocol. */
export interface Hoarder<M> {
  /** Sees each event before the replica does. With `false`, the replica does not get it. */
  admits?(event: Event<M>): boolean;
  /** What `receiver` gets in the place of `message`; `null`: nothing. The liar itself is a receiver too. */
  edit(message: M, receiver: ReplicaId): M | null;
  /** Called after each step, so that the liar can keep the certificates that its replica has now. */
  collect(): void;
  /** A request for the next view, which `receiver` gets before any timer asks for it; `null`: none. */
  early(receiver: ReplicaId): M | null;
}

export interface HoarderTools<M> {
  readonly choices: Choices;
  readonly victims: readonly ReplicaId[];
  /** Stores a proof of `view` for replays. Of the proofs with one `name`, only the first counts. */
  readonly keep: (view: number, name: string, proof: M) => void;
}

const timer = 'byzantine hoard';
/** A replay takes the proofs of one of the last views. Each view keeps only its first proofs. */
const viewsKeptMax = 6;
const proofsInViewMax = 12;

const viewsHidden = [1, 2, 2, 2, 2, 2, 2, 3, 3, 5, Infinity];
const audiences = ['victims', 'others', 'some'] as const;

export function hoardingLie<M, S extends { readonly view: number }, N>(
  createHoarder: (liar: LiarContext<M, S, N>, tools: HoarderTools<M>) => Hoarder<M>,
): SeededLie<M, S, N> {
  return (behaviour, liar, draw) => {
    const victims = victimsOf(behaviour, liar);
    const everyone = liar.voters.filter((id) => id !== liar.self);
    const choices = choicesOf(draw, victims);
    const proofs = new ProofStore<M>(draw);
    const hoarder = createHoarder(liar, { choices, victims, keep: proofs.keep });
    const sendEach = (to: readonly ReplicaId[], messageFor: (id: ReplicaId) => M | null) =>
      to.flatMap((id) => {
        const message = messageFor(id);
        return message === null ? [] : send<M, N>([id], message);
      });
    const ticks = Math.ceil(liar.timing.electionTicksMin / pick(draw, 'pause', [2, 4, 8]));
    const setTimer: Effect<M, N> = { type: 'setTimer', timer, ticksMin: ticks, ticksMax: ticks };
    let isTimerSet = false;
    return (event, step) => {
      if (event.type === 'timeout' && event.timer === timer) {
        const { view } = liar.state;
        const replayed = choices.uses('replay', view) ? proofs.nextReplay(view) : [];
        const chosen = pick(draw, 'replay to', [victims, victims, victims, everyone]);
        const replays = replayed.flatMap((proof) => send<M, N>(chosen, proof));
        const early = sendEach(everyone, (id) => hoarder.early(id));
        return [...replays, ...early, setTimer];
      }
      const honest = hoarder.admits?.(event) === false ? [] : step(event);
      hoarder.collect();
      const effects = honest.flatMap((effect) =>
        editSend(effect, liar.voters, (message, to) =>
          sendEach(to, (id) => hoarder.edit(message, id)),
        ),
      );
      // A machine that slept has lost its timers.
      if (!isTimerSet || event.type === 'wake') effects.push(setTimer);
      isTimerSet = true;
      return effects;
    };
  };
}

type Draw = Parameters<SeededLie<unknown, unknown, unknown>>[2];

const pick = <T>(draw: Draw, question: string, answers: readonly T[]): T =>
  answers[draw(question) % answers.length] as T;

function choicesOf(draw: Draw, victims: readonly ReplicaId[]): Choices {
  // In two of five runs, half of the freedoms are limited to some views, and half to some receivers.
  const isLimited = (question: string): boolean =>
    draw('limits') % 5 < 2 && draw(question) % 2 === 0;
  const uses = (freedom: Freedom, view: number): boolean =>
    draw(freedom) % 1_000 < shares[freedom] &&
    (!isLimited(`${freedom} views`) || draw(`${freedom} in ${view}`) % 2 === 0);
  function reaches(freedom: Freedom, view: number, receiver: ReplicaId): boolean {
    if (!isLimited(`${freedom} receivers`)) return true;
    const audience = pick(draw, `${freedom} to`, audiences);
    if (audience === 'some') return draw(`${freedom} in ${view} to ${receiver}`) % 2 === 0;
    return victims.includes(receiver) === (audience === 'victims');
  }
  return {
    uses,
    usesOn: (freedom, view, receiver) => uses(freedom, view) && reaches(freedom, view, receiver),
    oneOf: (view, count) => draw(`one in ${view}`) % count,
    hides(view, now, receiver) {
      if (!uses('hide', view)) return false;
      const shownFrom = view + pick(draw, `show ${view}`, viewsHidden);
      return now < shownFrom || !reaches('hide', view, receiver);
    },
  };
}

class ProofStore<M> {
  readonly #draw: Draw;
  readonly #byView = new Map<number, Map<string, M>>();
  #replays = 0;

  constructor(draw: Draw) {
    this.#draw = draw;
  }

  readonly keep = (view: number, name: string, proof: M): void => {
    const proofs = this.#byView.get(view) ?? new Map<string, M>();
    if (proofs.size < proofsInViewMax && !proofs.has(name)) proofs.set(name, proof);
    this.#byView.set(view, proofs);
    if (this.#byView.size > viewsKeptMax) this.#byView.delete(Math.min(...this.#byView.keys()));
  };

  /** The proofs of one view that is old enough, in a new order each time. */
  nextReplay(now: number): M[] {
    const draw = this.#draw;
    const replay = `replay ${this.#replays++}`;
    const newest = now - pick(draw, 'replay age', [0, 0, 0, 0, 0, 0, 1, 3]);
    const views = [...this.#byView].filter(([view]) => view <= newest);
    if (views.length === 0) return [];
    const [, proofs] = pick(draw, replay, draw(`${replay} newest`) % 2 ? views.slice(-1) : views);
    return [...proofs]
      .sort(([a], [b]) => draw(`${replay} ${a}`) - draw(`${replay} ${b}`))
      .map(([, proof]) => proof);
  }
}

/** A valid batch that only `receiver` gets: the first request is repeated, once more for each place on the roster. */
export function batchFor(receiver: ReplicaId, batch: Batch, voters: readonly ReplicaId[]): Batch {
  const repeats = voters.slice(0, voters.indexOf(receiver) + 1).flatMap(() => batch.slice(0, 1));
  return [...batch, ...repeats];
}
