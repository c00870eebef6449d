/** Tendermint's entry in the protocol registry. */
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { countAbsentInARow, type Outage } from '#protocols/shared/contract/display/outage.ts';
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { byzantineTerms, type Terms } from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { rateLimitTimer } from '#protocols/shared/kit/answers.ts';
import { executedAbove } from '#protocols/shared/slots/execution.ts';
import { statusTimer } from './catching-up.ts';
import { tendermintEvents, type TendermintNote } from './events.ts';
import { tendermintAccountability } from './evidence.ts';
import { messageSchema, type TendermintMessage } from './messages.ts';
import { createReplica } from './replica.ts';
import { roundSteps } from './rounds.ts';
import { timeoutOf } from './rules.ts';
import type { TendermintState } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';
import { relevanceOf } from './votes.ts';

const terms: Terms = {
  ...byzantineTerms,
  roles: { leader: 'proposer', follower: 'replica', candidate: 'replica', stopped: 'stopped' },
  era: 'height',
  eras: 'heights',
  firstEra: 1,
  eraMark: (height) => `h${height}`,
  leads: (name, height) => `${name} is the proposer for height ${height}`,
  staleLeaderText: null,
  votes: (votes, quorum) => `${votes} of ${quorum} votes`,
  leaderKnown: 'Proposer of its round',
  votedFor: null,
  votesFor: 'Votes',
  logs: 'Chains',
  log: 'chain',
  entry: 'height',
  anEntry: 'a height',
  entries: 'heights',
  done: 'committed',
  noop: 'empty batch',
  emptyLog: 'Nothing is committed yet. Write something, and watch the replicas vote.',
  position: (index) => `command ${index}`,
  executed: (index, command) => `Committed and executed: ${command} (command ${index})`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 command is' : `${count} commands are`} committed and executed, up to ${upTo}`,
  changes: 'Rounds',
  change: 'round',
  onDisk: 'its round, its votes, its lock and its decisions',
  withoutLeader: (withinMs) => `At your turns, commands wait up to about ${seconds(withinMs)}.`,
  pace: ({ electionTicksMin }) =>
    `A replica waits ${seconds(electionTicksMin)} for a proposal, and longer after every f + 1 rounds without a decision.`,
  letters: [
    {
      message: 'PROPOSAL',
      letters: 'P',
      name: 'proposal',
      meaning: 'the proposer of a round offers a value',
    },
    {
      message: 'PREVOTE',
      letters: 'PV',
      name: 'prevote',
      meaning: 'the first vote: for the proposal, or for nothing (nil)',
    },
    {
      message: 'PRECOMMIT',
      letters: 'PC',
      name: 'precommit',
      meaning: 'the second vote: its sender is locked on the value, or votes nil',
    },
    {
      message: 'CHECKPOINT',
      letters: 'CP',
      name: 'checkpoint',
      meaning: 'the state after a height; older decisions can go',
    },
  ],
  legend: {
    leader: 'Proposer of the round, at height h3',
    candidate: null,
    follower: 'Votes; the arc is the time left for its step',
  },
  says: ({ name, shape }) =>
    ({
      REQUEST: 'forwards a command',
      PROPOSAL: 'proposes a value',
      PREVOTE: shape === 'refused' ? 'prevotes nil' : 'prevotes the value',
      PRECOMMIT: shape === 'refused' ? 'precommits nil' : 'precommits the value',
      RELAY: 'passes on votes',
      DECISION: 'proves a decision',
      STATUS: 'reports progress',
    })[name],
  leaderTimers: roundSteps,
  timers: {
    propose: { actionText: 'Prevote nil' },
    prevote: { actionText: 'Precommit nil' },
    precommit: { actionText: 'Begin the next round' },
    [statusTimer]: { actionText: 'Ask for what is missing' },
    [rateLimitTimer]: { actionText: 'Reset the answer quota' },
  },
};

/** Each absent proposer in a row costs a round: the wait for its proposal, and the wait after the precommits. */
function outageWaitTicks(outage: Outage): Ticks {
  const { voters, timing } = outage;
  const rounds = Math.max(...voters.map((first) => countAbsentInARow(outage, first)));
  // At most f rounds in a row fail this way, so the timeouts do not grow (TM15).
  return (
    rounds * (timeoutOf('propose', 0, timing, outage) + timeoutOf('precommit', 0, timing, outage))
  );
}

export const tendermint: Protocol<TendermintMessage, TendermintState, TendermintNote> = {
  name: 'tendermint',
  title: 'Tendermint',
  tagline: 'Two votes and a lock',
  promise: 'Some may lie too. Proposers take turns, and locks protect what may be decided.',
  terms,
  version: 4,
  message: messageSchema,
  counts,
  clientMessage: signedRequestSchema,
  events: tendermintEvents,
  signed: true,
  accountability: tendermintAccountability,
  // n = 3f + 1, so it takes four replicas to tolerate one Byzantine fault.
  votersMin: 4,
  votersMax: limits.votersMax,
  quorum: byzantineQuorum,
  switches: [],
  waitTicks: outageWaitTicks,
  // Among f + 1 equal replies, at least one is from an honest replica.
  repliesNeeded: (n) => faultsTolerated(n) + 1,
  reads: () => [],
  operations: [],
  create: (context) => createReplica(context),
  guide: async () => (await import('./guide.ts')).tendermintGuide,
  harness: async () => (await import('./faults/index.ts')).tendermintHarness,
  relevanceOf,
  detail: detailSchema,
  summarize,
  executedAbove,
  summarizeMessage,
};
