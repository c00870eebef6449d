/** The fault-injection harness (invariants, planted bugs, scenarios and lies) of Paxos. */
import { featuredLieIds } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf, messageTypesIn, type Milestone } from '#protocols/shared/checking/harness.ts';
import type { PaxosNote } from '../events.ts';
import { messageSchema } from '../messages.ts';
import { fastPaxos, multiPaxos, paxos, settingOf, type PaxosProtocol } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as rules from '../rules.ts';
import { bugsOf, withCompaction } from './bugs.ts';
import { paxosBehaviours } from './byzantine.ts';
import { deepStatesOf, replyMatchRules } from './deep-states.ts';
import { PaxosInvariants } from './invariants.ts';
import { paxosLie } from './lie-ids.ts';
import { scenarios } from './scenarios.ts';
import { causesOf } from './causes.ts';

const milestoneByNote: Partial<Record<PaxosNote['note'], Milestone>> = {
  becameLeader: { type: 'leader' },
  compacted: { type: 'snapshotTaken' },
  snapshotRestored: { type: 'snapshotInstalled' },
};

export function variantHarness(protocol: PaxosProtocol) {
  const { name } = protocol;
  return harnessOf(protocol, {
    create: (context, snapshots) =>
      createReplica(context, settingOf(name, context), withCompaction(rules, snapshots)),
    messageNames: [...messageTypesIn(messageSchema), 'Heartbeat', 'HeartbeatResponse'],
    proposalMessageNames: ['Accept', 'Propose'],
    fetchMessageNames: ['Fetch'],
    replyMatchRules,
    causes: causesOf(name),
    deepStates: deepStatesOf(name),
    bugs: bugsOf(name),
    scenarios: scenarios.filter(({ script }) => script.protocol === name),
    behaviours: paxosBehaviours(name === 'multipaxos' ? 'steady leader' : 'every replica'),
    featuredLies: [
      paxosLie.hideVotes,
      paxosLie.forgeVote,
      paxosLie.breakPromise,
      paxosLie.equivocate,
      paxosLie.forgeDecision,
      paxosLie.outbidAll,
      ...featuredLieIds,
    ],
    defaultLies: { leader: paxosLie.twoWords, other: paxosLie.twoWords },
    // Without a leader, a replica that gets too few responses keeps outbidding the others. Only randomness ends that.
    ...(name === 'paxos' && { answerTimeoutsMax: (failed) => 5 + 15 * failed }),
    convergence: name === 'paxos' ? 'none' : 'all',
    createChecker: (diskOf) => new PaxosInvariants(diskOf),
    milestoneOf: ({ note }) => milestoneByNote[note] ?? null,
  });
}

export const paxosHarness = variantHarness(paxos);
export const multiPaxosHarness = variantHarness(multiPaxos);
export const fastPaxosHarness = variantHarness(fastPaxos);
