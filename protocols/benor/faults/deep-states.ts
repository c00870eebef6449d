/** Hard-to-reach states of Ben-Or, which random runs must cover. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import type { BenOrNote } from '../events.ts';
import type { BenOrState } from '../state.ts';

export const deepStates: readonly DeepState<BenOrState, BenOrNote>[] = [
  {
    title: 'a value adopted without a decision',
    isReachedBy: (note) => note.note === 'adopted',
  },
  {
    title: 'a coin flipped',
    isReachedBy: (note) => note.note === 'flipped',
    isReachableWith: (switches) => !switches.includes('toss-by-hand'),
  },
  {
    title: 'a decision in phase 3 or later',
    isReachedBy: (note) => note.note === 'instanceDecided' && note.phase >= 3,
    isReachableWith: (switches) => !switches.includes('toss-by-hand'),
  },
  {
    title: 'a recovery from a disk with votes',
    isReachedBy: (note) => note.note === 'recovered' && note.phase > 0,
  },
];
