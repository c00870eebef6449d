/** The fault-injection harness of the store without consensus, for tests and the simulator. */
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { noConsensus } from '../protocol.ts';
import { bugs } from './bugs.ts';
import { behaviours } from './byzantine.ts';
import { StoreInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';

export const noConsensusHarness = harnessOf(noConsensus, {
  deepStates: [
    { title: 'a write overwritten unseen', isReachedBy: ({ note }) => note === 'lost' },
    { title: 'a key repaired', isReachedBy: ({ note }) => note === 'repaired' },
  ],
  bugs,
  scenarios,
  behaviours,
  featuredLies: behaviours.map(({ id }) => id),
  convergence: 'none',
  createChecker: (diskOf) => new StoreInvariants(diskOf),
});
