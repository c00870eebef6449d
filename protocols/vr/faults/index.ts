/** The fault-injection harness (invariants, planted bugs, scenarios and lies) of VR. */
import * as rules from '../rules.ts';
import { featuredLieIds } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import { vr } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import { memoryOnlySwitch } from '../state.ts';
import { bugs } from './bugs.ts';
import { behaviours } from './byzantine.ts';
import { deepStates, replyMatchRules } from './deep-states.ts';
import { VrInvariants } from './invariants.ts';
import { vrLie } from './lie-ids.ts';
import { scenarios } from './scenarios.ts';
import { causes } from './causes.ts';

export const vrHarness = harnessOf(vr, {
  create: (context, snapshots) => createReplica(context, withSnapshotInterval(rules, snapshots)),
  proposalMessageNames: ['Prepare', 'StartView'],
  fetchMessageNames: ['GetState', 'Recovery'],
  deepStates,
  replyMatchRules,
  causes,
  bugs,
  scenarios,
  behaviours,
  featuredLies: [
    vrLie.equivocate,
    vrLie.claimNewestLog,
    vrLie.hideLog,
    vrLie.forgeStartView,
    vrLie.requestViewChanges,
    vrLie.forceViewChanges,
    ...featuredLieIds,
  ],
  defaultLies: { leader: vrLie.twoWords, other: vrLie.twoWords },
  crashLosesState: (switches) => switches.includes(memoryOnlySwitch.name),
  createChecker: (diskOf) => new VrInvariants(diskOf),
  milestoneOf(note) {
    if (note.note === 'viewStarted') return { type: 'leader' };
    if (note.note === 'compacted') return { type: 'snapshotTaken' };
    return note.note === 'snapshotRestored' ? { type: 'snapshotInstalled' } : null;
  },
});
