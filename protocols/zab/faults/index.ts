/** The fault-injection harness (invariants, planted bugs, scenarios and lies) of Zab. */
import { featuredLieIds } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import { zab } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as rules from '../rules.ts';
import { bugs } from './bugs.ts';
import { behaviours } from './byzantine.ts';
import { deepStates, replyMatchRules } from './deep-states.ts';
import { ZabInvariants } from './invariants.ts';
import { zabLie } from './lie-ids.ts';
import { scenarios } from './scenarios.ts';
import { causes } from './causes.ts';

export const zabHarness = harnessOf(zab, {
  create: (context, snapshots) => createReplica(context, withSnapshotInterval(rules, snapshots)),
  proposalMessageNames: ['Propose', 'NewLeader'],
  fetchMessageNames: ['GetHistory'],
  deepStates,
  replyMatchRules,
  causes,
  bugs,
  scenarios,
  behaviours,
  featuredLies: [
    zabLie.equivocate,
    zabLie.claimBestHistory,
    zabLie.ackWithoutStoring,
    ...featuredLieIds,
  ],
  defaultLies: { leader: zabLie.twoWords, other: zabLie.twoWords },
  createChecker: (diskOf) => new ZabInvariants(diskOf),
  milestoneOf(note) {
    if (note.note === 'established') return { type: 'leader' };
    if (note.note === 'compacted') return { type: 'snapshotTaken' };
    return note.note === 'snapshotRestored' && note.from ? { type: 'snapshotInstalled' } : null;
  },
});
