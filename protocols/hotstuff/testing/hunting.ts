/** The deep states of HotStuff. */
import type { DeepState } from '../../checking/harness.ts';
import type { HotStuffNote } from '../events.ts';
import type { HotStuffState } from '../state.ts';

export const deepStates: readonly DeepState<HotStuffState, HotStuffNote>[] = [
  {
    title: 'a view ended by timeouts',
    isReachedBy: (note) => note.note === 'viewEntered' && note.by === 'timeouts',
  },
  {
    title: 'missing blocks fetched',
    isReachedBy: (note) => note.note === 'blocksFetched',
  },
  {
    title: 'a state installed from another replica',
    isReachedBy: (note) => note.note === 'stateInstalled',
  },
  {
    title: 'a recovery from a disk with blocks',
    isReachedBy: (note) => note.note === 'recovered' && note.blocks > 0,
  },
];
