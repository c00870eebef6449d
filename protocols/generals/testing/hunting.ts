/** The deep states of the generals. */
import type { DeepState } from '../../checking/harness.ts';
import type { GeneralsNote } from '../events.ts';
import type { GeneralsState } from '../state.ts';

export const deepStates: readonly DeepState<GeneralsState, GeneralsNote>[] = [
  {
    title: 'a silence counted as retreat',
    isReachedBy: (note) => note.note === 'silence',
  },
  {
    title: 'a third order decided',
    isReachedBy: (note) => note.note === 'instanceDecided' && note.instance >= 3,
  },
];
