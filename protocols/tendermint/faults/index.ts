/** The harness of Tendermint: its invariants, planted bugs, lies and scenarios. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { featuredLieIds } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { checkpointSetting } from '#protocols/shared/slots/setting.ts';
import { chunkReplyRule, slotMilestoneOf } from '#protocols/shared/slots/faults.ts';
import { tendermint } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as rules from '../rules.ts';
import { bugs } from './bugs.ts';
import { behaviours, lieCombos } from './byzantine.ts';
import { deepStates } from './deep-states.ts';
import { ClusterInvariants } from './invariants.ts';
import { findLivelock } from './livelock.ts';
import { scenarios } from './scenarios.ts';
import { tendermintLie } from './lie-ids.ts';
import { causes } from './causes.ts';

export const tendermintHarness = harnessOf(tendermint, {
  create: (context, snapshots) => createReplica(context, rules, checkpointSetting(snapshots)),
  proposalMessageNames: ['PROPOSAL'],
  fetchMessageNames: ['FETCH', 'FETCH-BATCH', 'FETCH-DECIDED'],
  deepStates,
  replyMatchRules: [chunkReplyRule],
  causes,
  bugs,
  scenarios,
  behaviours,
  featuredLies: [
    tendermintLie.voteTwice,
    genericLie.silentToAll,
    tendermintLie.equivocate,
    tendermintLie.prevoteForBoth,
    tendermintLie.precommitForBoth,
    tendermintLie.amnesia,
    tendermintLie.silentProposer,
    tendermintLie.falseProof,
    ...featuredLieIds,
  ],
  defaultLies: { leader: tendermintLie.twoWords, other: tendermintLie.twoWords },
  lieCombos,
  // Each Byzantine replica can stall the round in which it proposes until that round times out.
  answerTimeoutsMax: (failed) => 5 + 6 * failed,
  liarsTolerated: faultsTolerated,
  createChecker: (diskOf) => new ClusterInvariants(diskOf),
  findLivelock,
  milestoneOf: (note) =>
    note.note === 'proposed' && note.round > 0 ? { type: 'leader' } : slotMilestoneOf(note),
});
