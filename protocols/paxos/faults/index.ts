/** What tests, the simulator and liars need from Paxos. */
import { genericCards } from '#protocols/shared/byzantine/menu.ts';
import { harnessOf, typesIn, type Milestone } from '#protocols/shared/checking/harness.ts';
import type { PaxosNote } from '../events.ts';
import { messageSchema } from '../messages.ts';
import { settingOf, type PaxosProtocol } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as rules from '../rules.ts';
import { bugsOf, compacting } from './bugs.ts';
import { paxosBehaviours } from './byzantine.ts';
import { deepStatesOf, echoRules } from './deep-states.ts';
import { PaxosInvariants } from './invariants.ts';
import { scenarios } from './scenarios.ts';

const milestones: Partial<Record<PaxosNote['note'], Milestone>> = {
  becameLeader: { type: 'leader' },
  compacted: { type: 'snapshotTaken' },
  snapshotRestored: { type: 'snapshotInstalled' },
};

export function paxosHarness(protocol: PaxosProtocol) {
  const { name } = protocol;
  return harnessOf(protocol, {
    create: (context, snapshots) =>
      createReplica(context, settingOf(name, context), compacting(rules, snapshots)),
    messageNames: [...typesIn(messageSchema), 'Heartbeat', 'HeartbeatResponse'],
    proposals: ['Accept', 'Propose'],
    fetchMessages: ['Fetch'],
    echoRules,
    deepStates: deepStatesOf(name),
    bugs: bugsOf(name),
    scenarios: scenarios.filter(({ script }) => script.protocol === name),
    behaviours: paxosBehaviours,
    cards: ['SB2', 'SB3', 'SB1', 'SB4', 'SB5', 'SB6', ...genericCards],
    firstLies: { leader: 'SB4', other: 'SB5' },
    // Without a leader, a replica that hears too few goes on outbidding the others, and only chance ends such a duel.
    ...(name === 'paxos' && { backsOff: true, answerTimeoutsMax: (failed) => 5 + 15 * failed }),
    convergence: name === 'paxos' ? 'none' : 'all',
    createChecker: (diskOf) => new PaxosInvariants(diskOf),
    milestoneOf: ({ note }) => milestones[note] ?? null,
  });
}
