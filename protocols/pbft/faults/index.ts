/** The harness of PBFT: its invariants, planted bugs, lies and scenarios. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { featuredLieIds } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf, type Milestone } from '#protocols/shared/checking/harness.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { chunkReplyRule, slotMilestoneOf } from '#protocols/shared/slots/faults.ts';
import { bugs } from './bugs.ts';
import { pbftBehaviours, pbftLieCombos } from './byzantine.ts';
import type { PbftNote } from '../events.ts';
import { deepStates } from './deep-states.ts';
import { hoardCertificates } from './hoarding.ts';
import { ClusterInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';
import { pbft } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as rules from '../rules.ts';
import { checkpointSetting } from '#protocols/shared/slots/setting.ts';
import { pbftLie } from './lie-ids.ts';
import { causes } from './causes.ts';

export const pbftHarness = harnessOf(pbft, {
  create: (context, snapshots) => createReplica(context, rules, checkpointSetting(snapshots)),
  proposalMessageNames: ['PRE-PREPARE', 'NEW-VIEW'],
  fetchMessageNames: ['FETCH', 'FETCH-BATCH', 'FETCH-DECIDED'],
  deepStates,
  replyMatchRules: [chunkReplyRule],
  causes,
  bugs,
  scenarios,
  behaviours: pbftBehaviours,
  featuredLies: [
    pbftLie.voteTwice,
    genericLie.silentToAll,
    pbftLie.equivocate,
    pbftLie.voteForBoth,
    pbftLie.proposeToSome,
    pbftLie.forgeRequest,
    pbftLie.spamViewChanges,
    genericLie.impersonate,
    ...featuredLieIds,
  ],
  defaultLies: { leader: pbftLie.twoWords, other: pbftLie.twoWords },
  hoardingLie: hoardCertificates,
  lieCombos: pbftLieCombos,
  // Each Byzantine replica can stall the view that it leads until that view times out.
  answerTimeoutsMax: (failed) => 5 + 6 * failed,
  liarsTolerated: faultsTolerated,
  convergence: 'quorum',
  createChecker: (diskOf) => new ClusterInvariants(diskOf),
  milestoneOf,
});

function milestoneOf(note: PbftNote): Milestone | null {
  if (note.note !== 'viewEntered') return slotMilestoneOf(note);
  return note.leads ? { type: 'leader' } : null;
}
