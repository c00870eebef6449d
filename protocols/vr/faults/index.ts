/** What tests, the simulator and liars need from VR. */
import * as rules from '../rules.ts';
import { genericCards } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import { vr } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import { memoryOnly } from '../state.ts';
import { bugs } from './bugs.ts';
import { behaviours } from './byzantine.ts';
import { deepStates, echoRules } from './deep-states.ts';
import { VrInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';

export const vrHarness = harnessOf(vr, {
  create: (context, snapshots) => createReplica(context, withSnapshotInterval(rules, snapshots)),
  proposals: ['Prepare', 'StartView'],
  fetchMessages: ['GetState', 'Recovery'],
  deepStates,
  echoRules,
  bugs,
  scenarios,
  behaviours,
  cards: ['VB3', 'VB2', 'VB1', 'VB4', 'VB5', 'VB6', ...genericCards],
  firstLies: { leader: 'VB3', other: 'VB7' },
  crashLosesState: (switches) => switches.includes(memoryOnly.name),
  createChecker: (diskOf) => new VrInvariants(diskOf),
  milestoneOf(note) {
    if (note.note === 'viewStarted') return { type: 'leader' };
    if (note.note === 'compacted') return { type: 'snapshotTaken' };
    return note.note === 'snapshotRestored' ? { type: 'snapshotInstalled' } : null;
  },
});
