/** What tests, the simulator and liars need from Zab. */
import { genericCards } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import { zab } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as rules from '../rules.ts';
import { bugs } from './bugs.ts';
import { behaviours } from './byzantine.ts';
import { deepStates, echoRules } from './deep-states.ts';
import { ZabInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';

export const zabHarness = harnessOf(zab, {
  create: (context, snapshots) => createReplica(context, withSnapshotInterval(rules, snapshots)),
  proposals: ['Propose', 'NewLeader'],
  fetchMessages: ['GetHistory'],
  deepStates,
  echoRules,
  bugs,
  scenarios,
  behaviours,
  cards: ['ZL3', 'ZL2', 'ZL1', ...genericCards],
  firstLies: { leader: 'ZL3', other: 'ZL1' },
  createChecker: (diskOf) => new ZabInvariants(diskOf),
  milestoneOf(note) {
    if (note.note === 'established') return { type: 'leader' };
    if (note.note === 'compacted') return { type: 'snapshotTaken' };
    return note.note === 'snapshotRestored' && note.from ? { type: 'snapshotInstalled' } : null;
  },
});
