/** Rare states of HoneyBadger that random simulations must reach, as a measure of their coverage. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import { stateInstalledGoal } from '#protocols/shared/slots/faults.ts';
import type { BadgerNote } from '../events.ts';
import type { BadgerState } from '../state.ts';

export const deepStates: readonly DeepState<BadgerState, BadgerNote>[] = [
  {
    title: 'a batch left out of a slot',
    isReachedBy: (note) => note.note === 'subsetAgreed' && note.without.length > 0,
  },
  {
    title: 'a batch fetched from a replica that echoed it',
    isReachedBy: (note) => note.note === 'batchFetched',
  },
  stateInstalledGoal,
  {
    title: 'a recovery from a disk with votes',
    isReachedBy: (note) => note.note === 'recovered' && note.slots > 0,
  },
];
