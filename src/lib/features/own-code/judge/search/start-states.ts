/**
 * Collects the states from which the search starts: one for each pair of a coverage probe in the student's file and a
 * replica situation in which that probe was hit.
 */
import type { CoverageProbe } from '#protocols/shared/contract/sandbox.ts';
import type { JudgedRunPlayer } from '../playing/run-player.ts';
import type { JudgedRun } from '../run-schema.ts';
import { callSituationOf } from './situation.ts';

/**
 * The cluster sizes of start states, the preferred first. Three replicas give the shortest runs, and five allow two
 * candidates with a voter each. Larger clusters have too many continuations, and take too long to set up.
 */
const clusterSizes = [3, 5, 4];
const callsMax = 400;

export interface StartState {
  /** The run that leads to this state. */
  readonly run: JudgedRun;
  /** The replica that has just run `probes`. */
  readonly replica: number;
  readonly probes: readonly CoverageProbe[];
  readonly situation: string;
  readonly hasLog: boolean;
  /** Ranks the state by cluster size, then by the calls to reach it. For each probe and situation, the lowest is kept. */
  readonly size: number;
}

export interface RatedState {
  readonly state: StartState;
  /** How common the state is: all hits of its rarest probe, multiplied by that probe's hits in this situation. */
  readonly frequency: number;
}

/** The record of one coverage probe in one situation. */
interface Reached {
  readonly probe: CoverageProbe;
  state: StartState;
  /** The number of steps that have hit the probe in this situation. */
  count: number;
  /** Whether {@link StartStates.takeNew} has returned a state that covers this probe in this situation. */
  isTaken: boolean;
}

export class StartStates {
  /** All probe hits so far, by situation and then by probe. */
  readonly #reached = new Map<string, Map<CoverageProbe, Reached>>();
  /** The number of steps that have hit each probe, in any situation. */
  readonly #counts = new Map<CoverageProbe, number>();

  /** Records the probes that the last step of `player` hit, and keeps its state if that is the smallest for one of them. */
  note(player: JudgedRunPlayer): void {
    const { cluster, setting } = player;
    const { lastCall, calls, ids } = cluster;
    const isSmall = clusterSizes.includes(ids.length) && calls <= callsMax;
    if (!lastCall || !isSmall || setting.neighbours || setting.pace) return;
    const { id: replica, role, probes } = lastCall;
    const situation = callSituationOf(player, replica, role);
    const byProbe = this.#reached.get(situation) ?? new Map<CoverageProbe, Reached>();
    this.#reached.set(situation, byProbe);
    const size = clusterSizes.indexOf(ids.length) * callsMax + calls;
    const hasLog = cluster.replica(replica).observed.log.length > 0;
    let state: StartState | undefined;
    for (const probe of probes) {
      this.#counts.set(probe, this.#countOf(probe) + 1);
      const known = byProbe.get(probe);
      if (known) known.count++;
      if (known && known.state.size <= size) continue;
      state ??= { run: player.run, replica, probes, situation, hasLog, size };
      if (known) known.state = state;
      else byProbe.set(probe, { probe, state, count: 1, isTaken: false });
    }
  }

  /** Returns states that cover each pair of probe and situation that is new since the last call. */
  takeNew(): RatedState[] {
    const frequencyOf = ({ probe, count }: Reached): number => count * this.#countOf(probe);
    const fresh = this.#all().filter(({ isTaken }) => !isTaken);
    const states: RatedState[] = [];
    // Take the rarest probes first. Their states also cover many common probes, which then need no state of their own.
    for (const reached of fresh.sort((a, b) => frequencyOf(a) - frequencyOf(b))) {
      if (reached.isTaken) continue;
      const { state } = reached;
      states.push({ state, frequency: frequencyOf(reached) });
      const byProbe = this.#reached.get(state.situation) as Map<CoverageProbe, Reached>;
      for (const probe of state.probes) (byProbe.get(probe) as Reached).isTaken = true;
    }
    return states;
  }

  /** Marks all probes as new, so that the next {@link takeNew} covers all of them again. */
  reset(): void {
    for (const reached of this.#all()) reached.isTaken = false;
  }

  #all(): Reached[] {
    return [...this.#reached.values()].flatMap((byProbe) => [...byProbe.values()]);
  }

  #countOf(probe: CoverageProbe): number {
    return this.#counts.get(probe) ?? 0;
  }
}
