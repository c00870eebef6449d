/** The harness of the generals: their invariants, planted bugs, lies and scenarios. */
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { milestoneOf } from '#protocols/shared/instances/faults.ts';
import { generals } from '../protocol.ts';
import { tolerated } from '../setting.ts';
import { bugs } from './bugs.ts';
import { behaviours, cards } from './byzantine.ts';
import { deepStates } from './deep-states.ts';
import { GeneralsInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';

export const generalsHarness = harnessOf(generals, {
  bugs,
  scenarios,
  behaviours,
  cards,
  firstLies: { leader: 'GL1', other: 'GL2' },
  milestoneOf: (note) => milestoneOf(note),
  messageNames: ['ATTACK', 'RETREAT'],
  deepStates,
  plots: [['GL5'], ['GL5', 'GL7'], ['GL1', 'GL7'], ['GL1', 'GL2', 'GL3']],
  liarsTolerated: tolerated,
  convergence: 'none',
  createChecker: (diskOf) => new GeneralsInvariants(diskOf),
});
