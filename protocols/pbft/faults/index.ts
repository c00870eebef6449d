/** What tests, the simulator and liars need of PBFT. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { genericCards } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf, type Milestone } from '#protocols/shared/checking/harness.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { chunkEcho, slotMilestoneOf } from '#protocols/shared/slots/faults.ts';
import { bugs } from './bugs.ts';
import { pbftBehaviours, pbftPlots } from './byzantine.ts';
import type { PbftNote } from '../events.ts';
import { deepStates } from './deep-states.ts';
import { ClusterInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';
import { pbft } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as rules from '../rules.ts';
import { checkpointing } from '#protocols/shared/slots/setting.ts';

export const pbftHarness = harnessOf(pbft, {
  create: (context, snapshots) => createReplica(context, rules, checkpointing(snapshots)),
  proposals: ['PRE-PREPARE', 'NEW-VIEW'],
  fetchMessages: ['FETCH', 'FETCH-BATCH', 'FETCH-DECIDED'],
  deepStates,
  echoRules: [chunkEcho],
  bugs,
  scenarios,
  behaviours: pbftBehaviours,
  cards: [
    'PB23',
    genericLie.silentToAll,
    'PB1',
    'PB5',
    'PB2',
    'PB20',
    'PB10',
    genericLie.impersonate,
    ...genericCards,
  ],
  firstLies: { leader: 'PB24', other: 'PB23' },
  plots: pbftPlots,
  // Each liar can delay its own turn, and then let it time out.
  answerTimeoutsMax: (failed) => 5 + 6 * failed,
  backsOff: true,
  liarsTolerated: faultsTolerated,
  convergence: 'quorum',
  createChecker: (diskOf) => new ClusterInvariants(diskOf),
  milestoneOf,
});

function milestoneOf(note: PbftNote): Milestone | null {
  if (note.note !== 'viewEntered') return slotMilestoneOf(note);
  return note.leads ? { type: 'leader' } : null;
}
