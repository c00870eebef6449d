/** The entries of HotStuff's three variants in the protocol registry: all that a page needs, without the cores. */
import { signedRequestSchema } from '#protocols/shared/contract/service/client.ts';
import type { MessageCountSpec } from '#protocols/shared/contract/display/counts.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import {
  byzantineTerms,
  type LetterMeaning,
  type Terms,
} from '#protocols/shared/contract/display/terms.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { hotStuffEvents, type HotStuffNote } from './events.ts';
import { accountabilityOf } from './evidence.ts';
import { type CommitRule, threePhaseRule, threeChainRule, twoChainRule } from './certificates.ts';
import { linearWaitTicks } from './linear-view-change.ts';
import { type HotStuffMessage, messageSchema } from './messages.ts';
import { type HotStuffState, timers } from './state.ts';
import {
  chainedMessageCounts,
  detailSchema,
  basicMessageCounts,
  jolteonMessageCounts,
  summarize,
  summarizeMessage,
} from './summary.ts';
import { certificateFormOf, linearViewChangeSwitch, pacemakerOf, switches } from './setting.ts';
import { turnsPerWrite, leadersInARow, outageWaitTicks } from './turns.ts';

const proposalAbbreviation = {
  messageType: 'PROPOSAL',
  letters: 'B',
  name: 'block',
  meaning: 'the leader of a view proposes it',
} as const;
const timeoutAbbreviation = {
  messageType: 'TIMEOUT',
  letters: 'T',
  name: 'timeout',
  meaning: 'its sender gives up on a view',
} as const;
const syncAbbreviation = {
  messageType: 'SYNC',
  letters: 'S',
  name: 'sync info',
  meaning: 'the highest certificates, for a replica that is behind',
} as const;
const heardAbbreviation = {
  messageType: 'HEARD',
  letters: 'H',
  name: 'heard',
  meaning: 'its sender got a different block than others voted for',
} as const;

/** The abbreviations of messages in diagrams of chained HotStuff and Jolteon. */
const chainedAbbreviations: readonly LetterMeaning[] = [
  proposalAbbreviation,
  {
    messageType: 'VOTE',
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
    messageType: 'VOTE',
    letters: 'V',
    name: 'vote',
    meaning: 'of one phase, to the leader of the view',
  },
  {
    messageType: 'PRE-COMMIT',
    letters: 'PC',
    name: 'pre-commit',
    meaning: 'the leader shows that a quorum prepared the block',
  },
  {
    messageType: 'COMMIT',
    letters: 'C',
    name: 'commit',
    meaning: 'the leader shows that a quorum pre-committed it',
  },
  {
    messageType: 'DECIDE',
    letters: 'D',
    name: 'decide',
    meaning: 'the leader shows that a quorum committed it',
  },
  {
    messageType: 'NEW-VIEW',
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
  eraLabel: (view) => `v${view}`,
  leaderText: (name, view) => `${name} leads view ${view}`,
  staleLeaderText: null,
  voteCountText: (votes, quorum) => `${votes} of ${quorum} gave up this view`,
  knownLeaderLabel: 'Leader of its view',
  votedForLabel: null,
  votesReceivedLabel: 'Who gave up this view',
  logs: 'Chains',
  log: 'chain',
  entry: 'block',
  anEntry: 'a block',
  entries: 'blocks',
  committedWord: 'committed',
  noop: 'empty block',
  emptyLogText: 'No block yet.',
  positionText: (index) => `command ${index}`,
  executedOneText: (index, command) => `Committed and executed: ${command} (command ${index})`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 command is' : `${count} commands are`} committed and executed, up to ${upTo}`,
  leaderChangesLabel: 'Views',
  leaderChangeLabel: 'view',
  durableStateText: 'its view, its last vote, its lock and its blocks',
  leaderFailureText: (withinMs) => `At your turns, commands wait up to about ${seconds(withinMs)}.`,
  timeoutsText: (timing, enabled) =>
    pacemakerOf(enabled) === 'linear'
      ? `A silent leader is given up after ${seconds(linearWaitTicks('leader', timing))}, or up to ${seconds(linearWaitTicks('leader', timing, 1))} if many write.`
      : `A view is given up after ${seconds(timing.electionTicksMin)} to ${seconds(timing.electionTicksMax)} without a commit.`,
  roleLegend: {
    leader: 'Leads the view, v3: proposes its block',
    candidate: 'Gave up the view: 2 of 5 have, the tick is the quorum',
    follower: 'Votes; the arc is the time left for the view',
  },
  describeMessage: ({ name }) =>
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

export type HotStuffOutline = BuiltInOutline<HotStuffMessage, HotStuffState, HotStuffNote>;

/** What differs between the three variants. */
interface VariantOptions {
  /** The variant's commit rule, which the search for culprits after a fork needs. */
  readonly commitRule: CommitRule;
  /** Defaults to the message counts of chained HotStuff. */
  readonly messageCounts?: MessageCountSpec<HotStuffMessage>;
  readonly uiTerms?: Terms;
  /** Defaults to all switches. */
  readonly offeredSwitches?: readonly Switch[];
  /** The variant's title and description in the protocol chooser. */
  readonly chooserText: readonly [title: string, why: string];
  readonly guideName: 'hotStuffGuide' | 'basicHotStuffGuide' | 'jolteonGuide';
  readonly harnessName: 'hotStuffHarness' | 'basicHotStuffHarness' | 'jolteonHarness';
}

function variantOutline(name: string, title: string, options: VariantOptions): HotStuffOutline {
  const {
    commitRule,
    messageCounts: counts = chainedMessageCounts,
    uiTerms: terms = chainedUiTerms,
    offeredSwitches = [linearViewChangeSwitch, ...switches],
    guideName,
    harnessName,
  } = options;
  const [formTitle, description] = options.chooserText;
  return {
    name,
    folder: 'hotstuff',
    title,
    tagline: 'All votes go through the leader',
    whenToChoose: 'Some may lie too. Leaders take turns, and messages grow only with n.',
    variant: { familyTitle: 'HotStuff', title: formTitle, description },
    terms,
    version: 9,
    message: messageSchema,
    messageCounts: counts,
    clientMessage: signedRequestSchema,
    events: hotStuffEvents,
    signed: true,
    accountability: accountabilityOf(commitRule),
    // n = 3f + 1, so it takes four replicas to tolerate one Byzantine fault.
    votersMin: 4,
    votersMax: limits.votersMax,
    quorum: byzantineQuorum,
    timeouts: [timers.view, timers.fetch, timers.laggards],
    outageDelayTicks: (outage) => outageWaitTicks(outage, commitRule),
    turnsPerWrite: (enabled) => turnsPerWrite(enabled, commitRule),
    leadersInARow: (enabled) => leadersInARow(enabled, commitRule),
    switches: offeredSwitches,
    usesAggregates: (enabled) => certificateFormOf(enabled) === 'aggregate',
    // Among f + 1 equal replies, at least one is from an honest replica (H8).
    repliesNeeded: (n) => faultsTolerated(n) + 1,
    readModes: () => [],
    operations: [],
    guide: async () => (await import('./guide.ts'))[guideName],
    harness: async () => (await import('./faults/index.ts'))[harnessName],
    detail: detailSchema,
    summarize,
    summarizeMessage,
  };
}

export const hotStuffOutline = variantOutline('hotstuff', 'HotStuff', {
  chooserText: [
    'Chained',
    'A vote for a block counts for those below it too: three certificates in a row commit.',
  ],
  commitRule: threeChainRule,
  guideName: 'hotStuffGuide',
  harnessName: 'hotStuffHarness',
});

export const basicHotStuffOutline = variantOutline('basichotstuff', 'Basic HotStuff', {
  chooserText: [
    'Basic',
    'Each view decides one block, in three phases of votes that its leader counts.',
  ],
  commitRule: threePhaseRule,
  messageCounts: basicMessageCounts,
  uiTerms: basicUiTerms,
  guideName: 'basicHotStuffGuide',
  harnessName: 'basicHotStuffHarness',
});

export const jolteonOutline = variantOutline('jolteon', 'Jolteon', {
  chooserText: ['Jolteon', 'Two certificates in a row commit. Timeouts replace the third.'],
  commitRule: twoChainRule,
  // Its paper pays for the shorter chain with a quadratic view change.
  offeredSwitches: switches,
  messageCounts: jolteonMessageCounts,
  guideName: 'jolteonGuide',
  harnessName: 'jolteonHarness',
});
