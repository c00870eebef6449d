/** The harness of the generals: their invariants, planted bugs, lies and scenarios. */
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { milestoneOf } from '#protocols/shared/instances/faults.ts';
import { generals } from '../protocol.ts';
import { traitorsTolerated } from '../setting.ts';
import { bugs } from './bugs.ts';
import { behaviours, generalsLieCards } from './byzantine.ts';
import { deepStates } from './deep-states.ts';
import { GeneralsInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';
import { generalsLie } from './lie-ids.ts';

export const generalsHarness = harnessOf(generals, {
  bugs,
  scenarios,
  behaviours,
  featuredLies: generalsLieCards,
  defaultLies: { leader: generalsLie.equivocate, other: generalsLie.relayOpposite },
  milestoneOf: (note) => milestoneOf(note),
  messageNames: ['ATTACK', 'RETREAT'],
  deepStates,
  lieCombos: [
    [generalsLie.collude],
    [generalsLie.collude, generalsLie.sendLate],
    [generalsLie.equivocate, generalsLie.sendLate],
    [generalsLie.equivocate, generalsLie.relayOpposite, generalsLie.sendToSome],
  ],
  liarsTolerated: traitorsTolerated,
  convergence: 'none',
  createChecker: (diskOf) => new GeneralsInvariants(diskOf),
});
