/** Rare states of Tendermint that random simulations must reach, as a measure of their coverage. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import { stateInstalledGoal } from '#protocols/shared/slots/faults.ts';
import type { TendermintNote } from '../events.ts';
import type { TendermintState } from '../state.ts';

export const deepStates: readonly DeepState<TendermintState, TendermintNote>[] = [
  {
    title: 'a value proposed again, with its proof',
    isReachedBy: (note) => note.note === 'proposed' && note.validRound !== null,
  },
  {
    title: 'a proposal refused because of a lock',
    isReachedBy: (note) =>
      note.note === 'prevotedNil' && (note.reason === 'locked' || note.reason === 'older-proof'),
  },
  {
    title: 'a lock opened',
    isReachedBy: (note) => note.note === 'lockOpened',
  },
  stateInstalledGoal,
  {
    title: 'a recovery from a disk with a lock',
    isReachedBy: (note) => note.note === 'recovered' && note.lockedRound !== null,
  },
];
