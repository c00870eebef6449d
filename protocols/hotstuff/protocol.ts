/** The entries of HotStuff's three variants in the protocol registry. */
import * as basicRules from './basic.ts';
import * as chainedRules from './chained.ts';
import * as jolteonRules from './jolteon.ts';
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import type { MessageCountSpec } from '#protocols/shared/contract/display/counts.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import {
  byzantineTerms,
  type LetterMeaning,
  type Terms,
} from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { executedAbove } from './execution.ts';
import { hotStuffEvents, type HotStuffNote } from './events.ts';
import { accountabilityOf } from './evidence.ts';
import { type CommitRule, threePhaseRule, threeChainRule, twoChainRule } from './certificates.ts';
import { type HotStuffMessage, messageSchema } from './messages.ts';
import { relevanceOf } from './ordering.ts';
import { timers, outageWaitTicks } from './pacemaker.ts';
import { createReplica } from './replica.ts';
import type { Rules } from './rules.ts';
import type { HotStuffState } from './state.ts';
import {
  chainedMessageCounts,
  detailSchema,
  basicMessageCounts,
  summarize,
  summarizeMessage,
} from './summary.ts';
import { certificateFormOf, switches } from './setting.ts';

const proposalAbbreviation = {
  message: 'PROPOSAL',
  letters: 'B',
  name: 'block',
  meaning: 'the leader of a view proposes it',
} as const;
const timeoutAbbreviation = {
  message: 'TIMEOUT',
  letters: 'T',
  name: 'timeout',
  meaning: 'its sender gives up on a view',
} as const;
const syncAbbreviation = {
  message: 'SYNC',
  letters: 'S',
  name: 'sync info',
  meaning: 'the highest certificates, for a replica that is behind',
} as const;
const heardAbbreviation = {
  message: 'HEARD',
  letters: 'H',
  name: 'heard',
  meaning: 'its sender got a different block than others voted for',
} as const;

/** The abbreviations of messages in diagrams of chained HotStuff and Jolteon. */
const chainedAbbreviations: readonly LetterMeaning[] = [
  proposalAbbreviation,
  {
    message: 'VOTE',
    letters: 'V',
    name: 'vote',
    meaning: 'for a block, to the leader of the next view',
  },
  timeoutAbbreviation,
  syncAbbreviation,
  heardAbbreviation,
];

/** The abbreviations of messages in diagrams of basic HotStuff. */
const basicAbbreviations: readonly LetterMeaning[] = [
  proposalAbbreviation,
  {
    message: 'VOTE',
    letters: 'V',
    name: 'vote',
    meaning: 'of one phase, to the leader of the view',
  },
  {
    message: 'PRE-COMMIT',
    letters: 'PC',
    name: 'pre-commit',
    meaning: 'the leader shows that a quorum prepared the block',
  },
  {
    message: 'COMMIT',
    letters: 'C',
    name: 'commit',
    meaning: 'the leader shows that a quorum pre-committed it',
  },
  {
    message: 'DECIDE',
    letters: 'D',
    name: 'decide',
    meaning: 'the leader shows that a quorum committed it',
  },
  {
    message: 'NEW-VIEW',
    letters: 'NV',
    name: 'new-view',
    meaning: 'to the next leader: the certificates of its sender',
  },
  timeoutAbbreviation,
  syncAbbreviation,
  heardAbbreviation,
];

const sharedUiTerms: Omit<Terms, 'letters'> = {
  ...byzantineTerms,
  roles: {
    leader: 'leader',
    follower: 'replica',
    candidate: 'gave up',
    stopped: 'stopped',
  },
  era: 'view',
  eras: 'views',
  firstEra: 1,
  eraMark: (view) => `v${view}`,
  leads: (name, view) => `${name} leads view ${view}`,
  staleLeaderText: null,
  votes: (votes, quorum) => `${votes} of ${quorum} gave up this view`,
  leaderKnown: 'Leader of its view',
  votedFor: null,
  votesFor: 'Who gave up this view',
  logs: 'Chains',
  log: 'chain',
  entry: 'block',
  anEntry: 'a block',
  entries: 'blocks',
  done: 'committed',
  noop: 'empty block',
  emptyLog: 'No block yet. Write something, and watch it being agreed on.',
  position: (index) => `command ${index}`,
  executed: (index, command) => `Committed and executed: ${command} (command ${index})`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 command is' : `${count} commands are`} committed and executed, up to ${upTo}`,
  changes: 'Views',
  change: 'view',
  onDisk: 'its view, its last vote, its lock and its blocks',
  withoutLeader: (withinMs) => `At your turns, commands wait up to about ${seconds(withinMs)}.`,
  pace: ({ electionTicksMin, electionTicksMax }) =>
    `A view is given up after ${seconds(electionTicksMin)} to ${seconds(electionTicksMax)} without a commit.`,
  legend: {
    leader: 'Leads the view, v3: proposes its block',
    candidate: 'Gave up the view: 2 of 5 have, the tick is the quorum',
    follower: 'Votes; the arc is the time left for the view',
  },
  says: ({ name }) =>
    ({
      REQUEST: 'forwards a command',
      PROPOSAL: 'proposes a block',
      VOTE: 'votes for a block',
      TIMEOUT: 'gives up the view',
      'NEW-VIEW': 'enters a new view',
      FETCH: 'asks for a block',
    })[name],
  leaderTimers: [timers.view],
  timers: {
    [timers.view]: { actionText: 'Give up the view' },
    [timers.fetch]: { actionText: 'Ask again for a block' },
    [timers.laggards]: { actionText: 'Ask who is behind' },
    [timers.answers]: { actionText: 'Reset the answer quota' },
  },
};

/** The terminology that screens use for chained HotStuff and Jolteon. */
const chainedUiTerms: Terms = { ...sharedUiTerms, letters: chainedAbbreviations };

/** The terminology that screens use for basic HotStuff. */
const basicUiTerms: Terms = { ...sharedUiTerms, letters: basicAbbreviations };

export type HotStuffProtocol = Protocol<HotStuffMessage, HotStuffState, HotStuffNote>;

/** What differs between the three variants. */
interface VariantOptions {
  readonly rules: Rules;
  /** The variant's commit rule, which the search for culprits after a fork needs. */
  readonly chain: CommitRule;
  /** Defaults to the message counts of the chained variants. */
  readonly counts?: MessageCountSpec<HotStuffMessage>;
  readonly terms?: Terms;
  /** The variant's title and description in the protocol chooser. */
  readonly form: readonly [title: string, why: string];
  readonly guide: 'hotStuffGuide' | 'basicHotStuffGuide' | 'jolteonGuide';
  readonly harness: 'hotStuffHarness' | 'basicHotStuffHarness' | 'jolteonHarness';
}

function variantProtocol(name: string, title: string, options: VariantOptions): HotStuffProtocol {
  const {
    rules,
    chain,
    counts = chainedMessageCounts,
    terms = chainedUiTerms,
    guide,
    harness,
  } = options;
  const [formTitle, why] = options.form;
  return {
    name,
    title,
    tagline: 'All votes go through the leader',
    promise: 'Some may lie too. Leaders take turns, and messages grow with n, not with its square.',
    form: { of: 'HotStuff', title: formTitle, why },
    terms,
    version: 8,
    message: messageSchema,
    counts,
    clientMessage: signedRequestSchema,
    events: hotStuffEvents,
    signed: true,
    accountability: accountabilityOf(chain),
    // n = 3f + 1, so it takes four replicas to tolerate one Byzantine fault.
    votersMin: 4,
    votersMax: limits.votersMax,
    quorum: byzantineQuorum,
    waitTicks: (outage) => outageWaitTicks(outage, chain),
    switches,
    usesAggregates: (enabled) => certificateFormOf(enabled) === 'aggregate',
    // Among f + 1 equal replies, at least one is from an honest replica (H8).
    repliesNeeded: (n) => faultsTolerated(n) + 1,
    reads: () => [],
    operations: [],
    create: (context) => createReplica(context, rules),
    guide: async () => (await import('./guide.ts'))[guide],
    harness: async () => (await import('./faults/index.ts'))[harness],
    relevanceOf,
    detail: detailSchema,
    summarize,
    executedAbove,
    summarizeMessage,
  };
}

export const hotStuff = variantProtocol('hotstuff', 'HotStuff', {
  form: [
    'Chained',
    'A vote for a block counts for those below it too: three certificates in a row commit.',
  ],
  rules: chainedRules,
  chain: threeChainRule,
  guide: 'hotStuffGuide',
  harness: 'hotStuffHarness',
});

export const basicHotStuff = variantProtocol('basichotstuff', 'Basic HotStuff', {
  form: ['Basic', 'Each view decides one block, in three phases of votes that its leader counts.'],
  rules: basicRules,
  chain: threePhaseRule,
  counts: basicMessageCounts,
  terms: basicUiTerms,
  guide: 'basicHotStuffGuide',
  harness: 'basicHotStuffHarness',
});

export const jolteon = variantProtocol('jolteon', 'Jolteon', {
  form: ['Jolteon', 'Two certificates in a row commit. Timeouts replace the third.'],
  rules: jolteonRules,
  chain: twoChainRule,
  guide: 'jolteonGuide',
  harness: 'jolteonHarness',
});
