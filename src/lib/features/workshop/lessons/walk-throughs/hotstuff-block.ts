/** Shows the stage of a HotStuff block, from proposed to committed. Both walk-throughs of HotStuff use it. */
import type { SceneCell } from '#runtime/hall/cluster-scene.ts';
import { textCell, type SeatRow } from '../scenes/step-picture.ts';
import { stateAfter, type StateAfterMessage, type Transmission } from './transmissions.ts';

/** The stage of a proposed block at a replica in `state`. It assumes that the chain has no forks. */
export function blockStageCell({ term, index }: Transmission, state: StateAfterMessage): SceneCell {
  if (state.committed >= index) return textCell('committed', 'done');
  if (state.lockedView >= term) return textCell('locked', 'locked');
  return state.certifiedView >= term ? textCell('prepared') : textCell('proposed', 'open');
}

/** A row that shows how far the block of `proposal` has come at each replica, after `messages`. */
export const blockRow = (proposal: Transmission, messages: readonly Transmission[]): SeatRow => ({
  label: 'block with pizza',
  cellOf(one) {
    const state = stateAfter(messages, one);
    return state ? blockStageCell(proposal, state) : null;
  },
});
