/** Measures the cost of a command at two lengths of the log, while all followers are up to date. */
import { brokenRuleError } from '../checks/rule-monitor.ts';
import type { CommandCost } from '../command-cost.ts';
import type { JudgedCluster } from './cluster.ts';
import type { HealedCluster } from './healed-cluster.ts';

/**
 * The log length for the first cost measurement; the second uses twice as many entries. With these lengths, a leader
 * that always resends its last 256 entries still passes.
 */
const firstLength = 160;
/** The size of a batch of commands while the log grows, and the number of commands that one measurement averages. */
const commandsPerRound = 8;
/**
 * The cost (messages plus entries) counts as growing if it rises by both `factor` and `itemsMin`. The minimum excludes
 * the noise of a few heartbeats.
 */
const growth = { factor: 1.8, itemsMin: 20 } as const;

interface Measurement extends CommandCost {
  /** The mean number of log entries that the messages for one command carry. */
  readonly entries: number;
  /** The length of the leader's log before the measured commands. */
  readonly logLength: number;
}

/** @throws BrokenRuleError if the cost grows with the log */
export function measureCommandCost(cluster: JudgedCluster, healed: HealedCluster): CommandCost {
  const early = measureAt(cluster, healed, firstLength);
  const late = measureAt(cluster, healed, 2 * early.logLength);
  const before = early.messages + early.entries;
  const after = late.messages + late.entries;
  if (after >= growth.factor * before && after - before >= growth.itemsMin) {
    throw brokenRuleError(
      'steady-cost',
      healed.reachGoal().id,
      `sends more for each command as its log grows, although no follower is behind: ${early.bytes} bytes at ${early.logLength} entries, and ${late.bytes} bytes at ${late.logLength}.`,
    );
  }
  return { messages: late.messages, bytes: late.bytes };
}

function measureAt(cluster: JudgedCluster, healed: HealedCluster, length: number): Measurement {
  let leader = healed.reachGoal();
  while (leader.observed.log.length < length) {
    const count = Math.min(commandsPerRound, length - leader.observed.log.length);
    for (let i = 0; i < count && leader.observed.role === 'leader'; i++) cluster.request(leader.id);
    leader = healed.reachGoal();
  }
  const logLength = leader.observed.log.length;
  const first = cluster.posted.length;
  for (let i = 0; i < commandsPerRound; i++) {
    // Wait one heartbeat interval after each command, because some leaders resend entries only in heartbeats.
    const end = cluster.now + cluster.timing.heartbeat;
    cluster.request(healed.reachGoal().id);
    healed.playUntil(end);
    healed.reachGoal();
  }
  const messages = cluster.posted.slice(first).map(({ message }) => message);
  const entries = messages.flatMap((message) => (message.type === 'Append' ? message.entries : []));
  const bytes = messages.reduce((sum, message) => sum + JSON.stringify(message).length, 0);
  const mean = (sum: number): number => Math.round(sum / commandsPerRound);
  return {
    messages: mean(messages.length),
    bytes: mean(bytes),
    entries: mean(entries.length),
    logLength,
  };
}
