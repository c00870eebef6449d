/** The fault-injection harness (invariants, planted bugs, scenarios and lies) of Raft. */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { featuredLieIds } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf, type Milestone, messageTypesIn } from '#protocols/shared/checking/harness.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import type { RaftNote } from '../events.ts';
import { messageSchema } from '../messages.ts';
import { raft } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import { bugs } from './bugs.ts';
import { raftBehaviours } from './byzantine.ts';
import { deepStates, replyMatchRules } from './deep-states.ts';
import { ClusterInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';
import * as rules from '../rules.ts';
import { raftLie } from './lie-ids.ts';
import { causes } from './causes.ts';

export const raftHarness = harnessOf(raft, {
  create: (context, snapshots) => createReplica(context, withSnapshotInterval(rules, snapshots)),
  // Screens and scripts name pre-votes separately, although they travel as RequestVote.
  messageNames: [...messageTypesIn(messageSchema), 'PreVote', 'PreVoteResponse'],
  proposalMessageNames: ['AppendEntries'],
  fetchMessageNames: ['InstallSnapshot'],
  deepStates,
  replyMatchRules,
  causes,
  bugs,
  scenarios,
  behaviours: raftBehaviours,
  featuredLies: [
    raftLie.inflateTerm,
    raftLie.unelectedLeader,
    genericLie.silentToAll,
    raftLie.equivocate,
    raftLie.doubleVote,
    raftLie.ackWithoutStoring,
    raftLie.overstateLog,
    ...featuredLieIds,
  ],
  defaultLies: { leader: raftLie.twoWords, other: raftLie.twoWords },
  createChecker: (diskOf) => new ClusterInvariants(diskOf),
  milestoneOf,
});

function milestoneOf(note: RaftNote): Milestone | null {
  switch (note.note) {
    case 'becameLeader':
      return { type: 'leader' };
    case 'compacted':
      return { type: 'snapshotTaken' };
    case 'snapshotRestored':
      return note.from === null ? null : { type: 'snapshotInstalled' };
    case 'membershipChanged':
      return { type: 'membership', index: note.index };
    default:
      return null;
  }
}
