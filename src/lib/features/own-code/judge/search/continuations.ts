/**
 * Tries all short continuations of each start state, as DSLabs does from prepared states (Michael et al., EuroSys
 * 2019). Here the start states come from the file's branch coverage, so nobody has to foresee a mistake.
 */
import type { FileStep } from '#protocols/own/calls.ts';
import type { ReplicaObservation } from '../checks/checked-call.ts';
import type { JudgedFiles } from '../playing/cluster.ts';
import {
  JudgedRunPlayer,
  playRunSteps,
  type JudgedRunOutcome,
  type PlayedFiles,
} from '../playing/run-player.ts';
import type { StageNumber } from '../run-schema.ts';
import type { SearchExtent } from '../verdict.ts';
import { CallCache } from './call-cache.ts';
import { movesFor, type Move } from './moves.ts';
import { ScheduleBuilder } from './schedule-builder.ts';
import type { StartState, StartStates } from './start-states.ts';

/** The search goes two moves deep until it has used this fraction of its budget, and one move deep afterwards. */
const partForTwoMoves = 0.55;
/** The budget that every call costs, even on a cache hit. A cache miss costs at least 1 more. */
const callCost = 0.1;
/** A call with more input and output than this is charged as several calls, because the cache stores all of it. */
const charactersPerCall = 2_000;

export interface SearchOptions {
  readonly stage: StageNumber;
  /** The work that the search may do, counted in calls to the sandbox. */
  readonly budget: number;
  /** Called after each state, with the part of the budget that is used, from 0 to 1. */
  readonly onProgress: (used: number) => void;
}

export interface SearchResult {
  readonly extent: SearchExtent;
  /** The first continuation that breaks a rule. */
  readonly failed: JudgedRunOutcome | null;
}

/**
 * Searches from each start state, the rarest first, until no state or no budget is left.
 * @param states the start states. The search adds the new states that it reaches, and starts from those too.
 */
export function searchContinuations(
  judged: JudgedFiles,
  states: StartStates,
  options: SearchOptions,
): SearchResult {
  const search = new ContinuationSearch(judged, states, options);
  // Search the states of earlier stages again, since each stage adds rules and moves. Stage 4 skips empty logs.
  states.reset();
  const takeNew = () => states.takeNew().filter(({ state }) => state.hasLog || options.stage !== 4);
  const waiting = takeNew();
  const extent = { states: waiting.length, withTwoMoves: 0, withOneMove: 0 };
  for (;;) {
    const rarest = waiting.sort((a, b) => b.frequency - a.frequency).pop();
    const depth = search.usedPart < partForTwoMoves ? 2 : 1;
    if (!rarest || !search.from(rarest.state, depth)) break;
    extent[depth === 2 ? 'withTwoMoves' : 'withOneMove']++;
    const found = takeNew();
    extent.states += found.length;
    waiting.push(...found);
    options.onProgress(search.usedPart);
  }
  return { extent: { ...extent, continuations: search.continuations }, failed: search.failed };
}

const canHaveWritten = ({ probesHit, actions }: FileStep): boolean =>
  probesHit.some(({ isWriting }) => isWriting) ||
  actions.some(({ type }) => type === 'setTimer' || type === 'cancelTimer');

/** A key for deduplicating moves. It is equal if they ran the same lines and left the same observable state. */
const effectOf = (steps: readonly FileStep[], observed: ReplicaObservation): string =>
  JSON.stringify([
    steps.map(({ probesHit }) => probesHit.map(({ line }) => line)),
    { ...observed, log: observed.log.map(({ term }) => term) },
  ]);

class ContinuationSearch {
  continuations = 0;
  failed: JudgedRunOutcome | null = null;
  readonly #judged: JudgedFiles;
  readonly #cached: PlayedFiles;
  readonly #options: SearchOptions;
  #used = 0;
  /** The replica of the current state, and its calls in the current move. */
  #replica = 0;
  #steps: FileStep[] = [];

  constructor(judged: JudgedFiles, states: StartStates, options: SearchOptions) {
    this.#judged = judged;
    this.#cached = this.#withCache(states);
    this.#options = options;
  }

  /** The fraction of the budget that has been used, from 0 to 1. */
  get usedPart(): number {
    return Math.min(1, this.#used / this.#options.budget);
  }

  /** Searches from one state. Returns whether all continuations of up to `depth` moves were tried and none failed. */
  from({ run: { steps, ...setting }, replica }: StartState, depth: number): boolean {
    if (this.#isOver()) return false;
    const { stage } = this.#options;
    this.#replica = replica;
    const player = new JudgedRunPlayer(this.#cached, { ...setting, stage });
    const outcome = player.play(() => {
      for (const step of steps) player.apply(step);
      // Stage 5 tests crashes, so crash the replica if the run has not done so yet.
      const hasCrashed = steps.some((step) => step.type === 'restart' && step.replica === replica);
      if (stage === 5 && !hasCrashed) player.apply({ type: 'restart', replica });
    });
    this.#check(outcome);
    return this.#expand(player, depth) && (depth === 1 || this.#heal(player));
  }

  #withCache(states: StartStates): PlayedFiles {
    const { files, neighbour, onCall } = this.#judged;
    const cache = new CallCache(({ ioCharacterCount }) => {
      this.#used += Math.max(1, ioCharacterCount / charactersPerCall);
    });
    return {
      files: files.map((open) => cache.wrap(open)),
      neighbour,
      onCall: (id, step) => {
        this.#used += callCost;
        if (id === this.#replica) this.#steps.push(step);
        onCall(id, step);
      },
      onStep: (player) => states.note(player),
    };
  }

  #expand(player: JudgedRunPlayer, depth: number): boolean {
    const effects = new Set<string>();
    for (const move of movesFor(new ScheduleBuilder(player), this.#replica)) {
      const next = this.#play(player, move);
      if (!next) return false;
      // A move that has changed nothing leads back to the state before it.
      if (depth === 1 || !this.#steps.some(canHaveWritten)) continue;
      const effect = effectOf(this.#steps, next.cluster.replica(this.#replica).observed);
      if (effects.has(effect)) continue;
      effects.add(effect);
      if (!this.#expand(next, depth - 1)) return false;
    }
    return true;
  }

  /** Checks a leader's liveness on a healed network: a bug may break no rule at once, yet stall a follower for ever. */
  #heal(player: JudgedRunPlayer): boolean {
    if (player.cluster.replica(this.#replica).observed.role !== 'leader') return true;
    return this.#play(player, (run) => run.heal()) !== null;
  }

  /** Plays `move` on a copy of `player`. @returns that copy; `null` if the search is over */
  #play(player: JudgedRunPlayer, move: Move): JudgedRunPlayer | null {
    if (this.#isOver()) return null;
    this.continuations++;
    this.#steps = [];
    const next = player.fork();
    this.#check(next.play(() => move(new ScheduleBuilder(next))));
    return this.failed ? null : next;
  }

  /** Confirms a failure: it counts only if its run also fails when replayed from the start, without the cache. */
  #check({ failure, run }: JudgedRunOutcome): void {
    const again = failure && playRunSteps(this.#judged, run);
    if (again?.failure) this.failed = again;
  }

  #isOver(): boolean {
    return this.failed !== null || this.usedPart === 1;
  }
}
