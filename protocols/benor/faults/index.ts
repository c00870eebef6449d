/** What tests, the simulator and liars need from Ben-Or. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { milestoneOf } from '#protocols/shared/instances/faults.ts';
import type { BenOrNote } from '../events.ts';
import type { BenOrMessage } from '../messages.ts';
import { benOr } from '../protocol.ts';
import { faultsOf } from '../rules.ts';
import { modelOf } from '../setting.ts';
import type { BenOrState } from '../state.ts';
import { bugs, variants } from './bugs.ts';
import { behaviours } from './byzantine.ts';
import { deepStates } from './deep-states.ts';
import { BenOrInvariants } from './invariants.ts';
import { findLivelock } from './livelock.ts';
import { scenarios } from './scenarios.ts';

export const benOrHarness = harnessOf<BenOrMessage, BenOrState, BenOrNote>(benOr, {
  fetchMessages: ['STATUS'],
  deepStates,
  bugs,
  variants,
  scenarios,
  behaviours,
  cards: [
    'OL1',
    'OL2',
    'OL3',
    'OL4',
    'OL5',
    genericLie.silentToAll,
    genericLie.delay,
    genericLie.twin,
    genericLie.amnesia,
  ],
  plots: [
    ['OL1', 'OL2'],
    ['OL1', 'OL2', 'OL5'],
    ['OL3', 'OL4'],
  ],
  liarsTolerated: (n, on) => (modelOf(on) === 'crash' ? 0 : faultsOf(n, 'byzantine')),
  // If the network does not look at flips, then with a chance of 2^-n or more all flips of a phase show the one value
  // that can be adopted in it, and the next phase decides.
  phasesMax: (n) => Math.ceil(Math.log(1e9) * 2 ** n) + 2,
  convergence: 'none',
  createChecker: (diskOf) => new BenOrInvariants(diskOf),
  findLivelock: (create) => findLivelock((context) => create(context, quietWorld.snapshots)),
  milestoneOf,
});
