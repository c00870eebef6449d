/** Rare states of the agreement that random simulations must reach, as a measure of their coverage. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import type { CoinNote } from '../events.ts';
import type { CoinState } from '../state.ts';

export const deepStates: readonly DeepState<CoinState, CoinNote>[] = [
  {
    title: 'both values left in a round',
    isReachedBy: (note) => note.note === 'valuesFixed' && note.values.length === 2,
  },
  {
    title: 'a decision in round 4 or later',
    isReachedBy: (note) => note.note === 'instanceDecided' && note.phase >= 4,
  },
];
