/**
 * Lassos: since the next state depends only on the current one, a run that returns to an earlier state loops for ever.
 * If honest replicas still have something to decide, that is a livelock, found without any time limit (Decouchant et
 * al., "Liveness Checking of the HotStuff Protocol Family", PRDC 2023).
 */
export interface Lasso {
  /** Rounds before the loop starts. */
  readonly stem: number;
  /** Rounds in the loop; at least 1. */
  readonly loop: number;
}

/**
 * Runs rounds until a state repeats.
 * @param runRound runs a round and returns everything that later rounds depend on; `null` once nothing is left to
 * decide
 * @returns `null` if the run ended, or did not repeat a state within `roundsMax`
 */
export function findLasso(runRound: () => string | null, roundsMax: number): Lasso | null {
  const seen = new Map<string, number>();
  for (let round = 0; round < roundsMax; round++) {
    const state = runRound();
    if (state === null) return null;
    const firstRound = seen.get(state);
    if (firstRound !== undefined) return { stem: firstRound, loop: round - firstRound };
    seen.set(state, round);
  }
  return null;
}
