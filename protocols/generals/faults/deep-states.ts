/** Rare states of the generals that random simulations must reach, as a measure of their coverage. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import type { GeneralsNote } from '../events.ts';
import { settingOf } from '../setting.ts';
import type { GeneralsState } from '../state.ts';

export const deepStates: readonly DeepState<GeneralsState, GeneralsNote>[] = [
  {
    title: 'a silence counted as retreat',
    isReachedBy: (note) => note.note === 'silence',
    isReachableWith: (enabled) => !settingOf(enabled).isSigned,
  },
  {
    title: 'a third order decided',
    isReachedBy: (note) => note.note === 'instanceDecided' && note.instance >= 3,
  },
];
