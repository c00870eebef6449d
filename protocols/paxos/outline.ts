/** The three variants of Paxos as entries of the protocol registry: all that a page needs, without the cores. */
import * as v from 'valibot';
import {
  clientQuerySchema,
  clientRequestSchema,
} from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import {
  crashTerms,
  type LetterMeaning,
  type Terms,
} from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { logReadModes } from '#protocols/shared/log/messages.ts';
import { paxosEvents, type PaxosNote } from './events.ts';
import { codec, messageSchema, type PaxosMessage } from './messages.ts';
import { backOff, fastQuorum } from './rules.ts';
import { timers, type PaxosState } from './state.ts';
import {
  detailSchema,
  fastPaxosMessageCounts,
  multiPaxosMessageCounts,
  singleDecreeMessageCounts,
  summarize,
  summarizeMessage,
} from './summary.ts';
import { quotaPeriodTimer } from '#protocols/shared/log/state.ts';

export type PaxosOutline = BuiltInOutline<PaxosMessage, PaxosState, PaxosNote>;

const messageCaptions: Readonly<Record<string, string>> = {
  Prepare: 'asks for your promise',
  Promise: 'promises, and reports its votes',
  Accept: 'asks you to accept a value',
  Accepted: 'has accepted your value',
  Refused: 'has promised a higher ballot',
  Decided: 'tells you what is decided',
  Commit: 'tells you what is decided',
  Fetch: 'asks what is decided',
  Help: 'asks you to propose its command too',
  Heartbeat: 'sends a heartbeat',
  HeartbeatResponse: 'answers your heartbeat',
  PreVote: 'asks if you would promise',
  PreVoteResponse: 'would promise',
  ForwardRequests: 'forwards a command',
  Propose: 'asks for your vote',
  Vote: 'tells you its vote',
};

const legendEntry = (messageType: string, letters: string, meaning: string): LetterMeaning => ({
  messageType,
  letters,
  name: messageType,
  meaning,
});

const multiPaxosTerms: Terms = {
  ...crashTerms,
  era: 'ballot',
  eras: 'ballots',
  logs: 'Slots',
  log: 'slots',
  entry: 'slot',
  anEntry: 'a slot',
  entries: 'slots',
  countsCommands: false,
  leaderText: (name, ballot) => `${name} leads ballot ${ballot}`,
  staleLeaderText: (name, ballot) => `${name} still believes it leads ballot ${ballot}`,
  voteCountText: (votes, quorum) => `${votes} of ${quorum} have answered`,
  votedForLabel: 'Promised to',
  votesReceivedLabel: 'Answered it',
  leaderChangesLabel: 'Ballots',
  leaderChangeLabel: 'ballot',
  emptyLogText: 'No slot is used yet.',
  positionText: (index) => `command ${index}`,
  executedOneText: (index, command) => `Decided and executed: ${command} (command ${index})`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 command is' : `${count} commands are`} decided and executed, up to ${upTo}`,
  durableStateText: 'its promises and its votes',
  letters: [
    legendEntry('Prepare', '1a', 'a proposer asks for promises for its ballot'),
    legendEntry('Promise', '1b', 'an acceptor promises, and reports what it has accepted'),
    legendEntry('Accept', '2a', 'the proposer asks to accept a value'),
    legendEntry('Accepted', '2b', 'an acceptor has accepted it'),
  ],
  dotLegend: [
    { shape: 'request', heavy: false, meaning: 'Heartbeat, or a question for decisions' },
    { shape: 'request', heavy: true, meaning: 'Brings a decision, a snapshot or a command' },
    { shape: 'granted', heavy: false, meaning: 'Answer: yes' },
    { shape: 'refused', heavy: true, meaning: 'Answer: it has promised a higher ballot' },
  ],
  roleLegend: { ...crashTerms.roleLegend, leader: 'Leader, with its ballot' },
  describeMessage: ({ name }) => messageCaptions[name],
  timers: {
    [timers.election]: {
      actionText: 'Begin a ballot',
      precedingTimers: [timers.lease, timers.leaderHeard],
    },
    [timers.lease]: { actionText: 'End the lease' },
    [timers.leaderHeard]: { actionText: 'Allow an election', precedingTimers: [timers.lease] },
    [timers.heartbeat]: { actionText: 'Send a heartbeat' },
    [timers.commitNews]: { actionText: 'Announce the decision' },
    [timers.checkQuorum]: { actionText: 'Check the majority' },
    [timers.retry]: { actionText: 'Propose again' },
    [timers.poll]: { actionText: 'Ask what is decided' },
    [timers.help]: { actionText: 'Stop waiting for help' },
    [timers.forward]: { actionText: 'Forward more commands' },
    [timers.answers]: { actionText: 'Reset the answer quota' },
    [timers.fetch]: { actionText: 'Stop waiting for decisions' },
    [quotaPeriodTimer]: { actionText: 'Check the transfers of state' },
  },
};

const singleDecreeTerms: Terms = {
  ...multiPaxosTerms,
  roles: { ...crashTerms.roles, follower: 'acceptor', candidate: 'proposer' },
  leaderFailureText: () => 'The others go on.',
  timeoutsText: ({ electionTicksMin: ticks }) =>
    `After a lost ballot, a proposer waits ${seconds(ticks)} to ${seconds(2 * ticks)}, and longer each time.`,
  roleLegend: {
    leader: null,
    candidate: 'Proposer: 2 answers of 5, the tick is the majority',
    follower: 'Acceptor, with its promise; the arc is its wait before the next ballot',
  },
  leaderTimers: [timers.retry],
};

const fastPaxosTerms: Terms = {
  ...multiPaxosTerms,
  roles: { ...crashTerms.roles, leader: 'coordinator', follower: 'acceptor' },
  letters: [
    ...multiPaxosTerms.letters,
    legendEntry('Propose', 'P', 'a replica sends its command straight to all acceptors'),
    legendEntry('Vote', 'V', 'an acceptor votes for the first value that it got'),
  ],
  faultTolerance(n) {
    const { figures, text } = crashTerms.faultTolerance(n);
    const fast = {
      symbol: 'fast quorum',
      value: fastQuorum(n),
      meaning: 'decide without a leader',
    };
    return {
      figures: [...figures, fast],
      text: `${text} The fast path needs ${fast.value}. Its two delays begin at the replica that takes a command.`,
    };
  },
};

export const uncoordinatedSwitch = 'uncoordinated';

function defineVariant(
  overrides: Pick<PaxosOutline, 'name' | 'title' | 'terms' | 'guide' | 'harness'> &
    Partial<PaxosOutline>,
  { title, why }: { readonly title: string; readonly why: string },
): PaxosOutline {
  return {
    folder: 'paxos',
    tagline: 'The higher ballot wins',
    whenToChoose:
      'For replicas that crash: the original, in which any replica may propose at any time.',
    variant: { familyTitle: 'Paxos', title, description: why },
    version: 4,
    message: messageSchema,
    codec,
    clientMessage: clientRequestSchema,
    events: paxosEvents,
    signed: false,
    accountability: null,
    switches: [],
    operations: [],
    votersMin: 1,
    votersMax: limits.votersMax,
    quorum: majority,
    timeouts: [
      timers.retry,
      timers.fetch,
      timers.help,
      timers.forward,
      timers.election,
      timers.checkQuorum,
    ],
    detail: detailSchema,
    summarize,
    summarizeMessage,
    repliesNeeded: () => 1,
    readModes: () => [],
    ...overrides,
  };
}

export const paxosOutline = defineVariant(
  {
    name: 'paxos',
    title: 'Paxos',
    terms: singleDecreeTerms,
    messageCounts: singleDecreeMessageCounts,
    // If all write at once, all propose, and duel: the last answer takes 7.6 s with 19 seats, and 12.5 s with 25.
    phonesMax: 19,
    // A proposer may lose duels until its back-off has stopped growing (SP7).
    tailLatencyTicks: ({ electionTicksMin }) => backOff(Infinity, electionTicksMin)[1],
    guide: async () => (await import('./guide.ts')).paxosGuide,
    harness: async () => (await import('./faults/index.ts')).paxosHarness,
  },
  {
    title: 'Single-decree',
    why: 'No leader. Each slot takes both phases, and proposers can duel.',
  },
);

export const multiPaxosOutline = defineVariant(
  {
    name: 'multipaxos',
    title: 'Multi-Paxos',
    terms: multiPaxosTerms,
    messageCounts: multiPaxosMessageCounts,
    electionTimer: timers.election,
    guide: async () => (await import('./guide.ts')).multiPaxosGuide,
    harness: async () => (await import('./faults/index.ts')).multiPaxosHarness,
    clientMessage: v.union([clientRequestSchema, clientQuerySchema(logReadModes)]),
    readModes: () => logReadModes,
  },
  { title: 'Multi-Paxos', why: 'A leader runs the first phase once, for all slots.' },
);

export const fastPaxosOutline = defineVariant(
  {
    name: 'fastpaxos',
    title: 'Fast Paxos',
    terms: fastPaxosTerms,
    messageCounts: fastPaxosMessageCounts,
    electionTimer: timers.election,
    guide: async () => (await import('./guide.ts')).fastPaxosGuide,
    harness: async () => (await import('./faults/index.ts')).fastPaxosHarness,
    switches: [
      {
        name: uncoordinatedSwitch,
        title: 'Uncoordinated recovery',
        benefit: 'After a collision the acceptors vote again by themselves, which saves one delay.',
        costs: 'All tell their second vote to all, and they may collide again.',
      },
    ],
  },
  {
    title: 'Fast Paxos',
    why: 'Commands skip the leader. That needs three quarters of the votes, and they can collide.',
  },
);
