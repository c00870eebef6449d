/** The harness of HoneyBadger: its invariants, planted bugs, lies and scenarios. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { harnessOf } from '#protocols/shared/checking/harness.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { checkpointSetting } from '#protocols/shared/slots/setting.ts';
import { chunkReplyRule, slotMilestoneOf } from '#protocols/shared/slots/faults.ts';
import type { BadgerNote } from '../events.ts';
import { honeyBadger } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as rules from '../rules.ts';
import { bugs } from './bugs.ts';
import { behaviours } from './byzantine.ts';
import { deepStates } from './deep-states.ts';
import { createChecker } from './invariants.ts';
import { scenarios } from './scenarios.ts';
import { badgerLie } from './lie-ids.ts';
import { causes } from './causes.ts';

export const badgerHarness = harnessOf(honeyBadger, {
  create: (context, snapshots) => createReplica(context, rules, checkpointSetting(snapshots)),
  proposalMessageNames: ['VAL'],
  fetchMessageNames: ['FETCH', 'FETCH-BATCH', 'FETCH-DECIDED'],
  deepStates,
  replyMatchRules: [chunkReplyRule],
  causes,
  bugs,
  scenarios,
  behaviours,
  createChecker,
  featuredLies: [
    badgerLie.equivocate,
    badgerLie.batchToSome,
    badgerLie.falseShares,
    badgerLie.garbageBatch,
    badgerLie.forgeRequest,
    badgerLie.splitVotes,
    genericLie.falseReplies,
    genericLie.censor,
    genericLie.silentToAll,
    genericLie.delay,
    genericLie.twin,
    genericLie.amnesia,
  ],
  defaultLies: { leader: badgerLie.twoWords, other: badgerLie.twoWords },
  lieCombos: [
    [badgerLie.equivocate, badgerLie.splitVotes],
    [badgerLie.batchToSome, badgerLie.noEcho, badgerLie.falseShares],
  ],
  liarsTolerated: faultsTolerated,
  convergence: 'none',
  milestoneOf: (note: BadgerNote) => slotMilestoneOf(note),
});
