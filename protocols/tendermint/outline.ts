/** The entry of Tendermint in the protocol registry: all that a page needs, without the core. */
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { countAbsentInARow, type Outage } from '#protocols/shared/contract/display/outage.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { byzantineTerms, type Terms } from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { rateLimitTimer } from '#protocols/shared/kit/answers.ts';
import { tendermintEvents, type TendermintNote } from './events.ts';
import { tendermintAccountability } from './evidence.ts';
import { messageSchema, type TendermintMessage } from './messages.ts';
import { timeoutOf } from './rules.ts';
import { type TendermintState, statusTimer, roundSteps } from './state.ts';
import { counts, detailSchema, summarize, summarizeMessage } from './summary.ts';

const terms: Terms = {
  ...byzantineTerms,
  roles: { leader: 'proposer', follower: 'replica', candidate: 'replica', stopped: 'stopped' },
  era: 'height',
  eras: 'heights',
  firstEra: 1,
  eraLabel: (height) => `h${height}`,
  leaderText: (name, height) => `${name} is the proposer for height ${height}`,
  staleLeaderText: null,
  voteCountText: (votes, quorum) => `${votes} of ${quorum} votes`,
  knownLeaderLabel: 'Proposer of its round',
  votedForLabel: null,
  votesReceivedLabel: 'Votes',
  logs: 'Chains',
  log: 'chain',
  entry: 'height',
  anEntry: 'a height',
  entries: 'heights',
  committedWord: 'committed',
  noop: 'empty batch',
  emptyLogText: 'Nothing is committed yet.',
  positionText: (index) => `command ${index}`,
  executedOneText: (index, command) => `Committed and executed: ${command} (command ${index})`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 command is' : `${count} commands are`} committed and executed, up to ${upTo}`,
  leaderChangesLabel: 'Rounds',
  leaderChangeLabel: 'round',
  durableStateText: 'its round, its votes, its lock and its decisions',
  leaderFailureText: (withinMs) => `At your turns, commands wait up to about ${seconds(withinMs)}.`,
  timeoutsText: ({ electionTicksMin }) =>
    `A replica waits ${seconds(electionTicksMin)} for a proposal, and longer after every f + 1 rounds without a decision.`,
  letters: [
    {
      messageType: 'PROPOSAL',
      letters: 'P',
      name: 'proposal',
      meaning: 'the proposer of a round offers a value',
    },
    {
      messageType: 'PREVOTE',
      letters: 'PV',
      name: 'prevote',
      meaning: 'the first vote: for the proposal, or for nothing (nil)',
    },
    {
      messageType: 'PRECOMMIT',
      letters: 'PC',
      name: 'precommit',
      meaning: 'the second vote: its sender is locked on the value, or votes nil',
    },
    {
      messageType: 'CHECKPOINT',
      letters: 'CP',
      name: 'checkpoint',
      meaning: 'the state after a height; older decisions can go',
    },
  ],
  roleLegend: {
    leader: 'Proposer of the round, at height h3',
    candidate: null,
    follower: 'Votes; the arc is the time left for its step',
  },
  describeMessage: ({ name, shape }) =>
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

export const tendermintOutline: BuiltInOutline<TendermintMessage, TendermintState, TendermintNote> =
  {
    name: 'tendermint',
    folder: 'tendermint',
    title: 'Tendermint',
    tagline: 'Two votes and a lock',
    whenToChoose: 'Some may lie too. Proposers take turns, and locks protect what may be decided.',
    terms,
    version: 4,
    message: messageSchema,
    messageCounts: counts,
    clientMessage: signedRequestSchema,
    events: tendermintEvents,
    signed: true,
    accountability: tendermintAccountability,
    // n = 3f + 1, so it takes four replicas to tolerate one Byzantine fault.
    votersMin: 4,
    votersMax: limits.votersMax,
    quorum: byzantineQuorum,
    timeouts: [...roundSteps, statusTimer],
    switches: [],
    outageDelayTicks: outageWaitTicks,
    // Among f + 1 equal replies, at least one is from an honest replica.
    repliesNeeded: (n) => faultsTolerated(n) + 1,
    readModes: () => [],
    operations: [],
    guide: async () => (await import('./guide.ts')).tendermintGuide,
    harness: async () => (await import('./faults/index.ts')).tendermintHarness,
    detail: detailSchema,
    summarize,
    summarizeMessage,
  };
