/**
 * The words that screens use for the parts that all protocols share, as in the paper of each protocol. A protocol that
 * tolerates only crashes starts from {@link crashTerms}, one that tolerates Byzantine replicas from {@link byzantineTerms}; each
 * overrides what differs.
 */
import { byzantineQuorum, crashesTolerated, faultsTolerated, majority } from '../quorum.ts';
import type { MessageSummary, ReplicaSummary } from './summary.ts';
import type { Timing } from '../timing.ts';
import { seconds } from './words.ts';

/** The faults that a cluster of `n` seats tolerates, in figures and in words. */
export interface FaultToleranceInfo {
  readonly figures: readonly {
    /** The symbol as in papers: `n`, `f`, `quorum`. */
    readonly symbol: string;
    readonly value: number;
    readonly meaning: string;
  }[];
  /** What the figures mean, in a sentence or two. */
  readonly text: string;
}

/** A kind of message that has letters on its dot, for the legend. */
export interface LetterMeaning {
  /** The `type` of the message. */
  readonly messageType: string;
  readonly letters: string;
  readonly name: string;
  readonly meaning: string;
}

/** What a dot without letters means, for the legend. */
export interface DotMeaning extends Pick<MessageSummary, 'shape' | 'heavy'> {
  readonly meaning: string;
}

/** Describes a timer for the controls with which a person fires it by hand. */
export interface TimerMeaning {
  /** The text for the action that the replica takes when the timer expires: `Stand for election`. */
  readonly actionText: string;
  /** The shorter timers that would expire on all replicas before this one does, in this order. */
  readonly precedingTimers?: readonly string[];
}

export interface Terms {
  readonly roles: Readonly<Record<ReplicaSummary['role'], string>>;
  /** The protocol's word for a numbered period of leadership: `term`, `view`. */
  readonly era: string;
  readonly eras: string;
  /** The first term or view that can have a leader. */
  readonly firstEra: number;
  /** The short label of a term or view on a node of the ring: `3`, `v3`. */
  readonly eraLabel: (era: number) => string;
  /** The sentence for the current leader: `Ana leads term 3`. */
  readonly leaderText: (name: string, era: number) => string;
  /** The sentence for a stale leader: `Ana still believes it leads term 2`. `null` if the leader rotates with each decision. */
  readonly staleLeaderText: ((name: string, era: number) => string) | null;
  /** The vote count shown for a candidate or the next leader: `2 votes, 3 needed`. */
  readonly voteCountText: (votes: number, quorum: number) => string;
  /** Labels on a replica's sheet; `null` for what the protocol does not have. */
  readonly knownLeaderLabel: string;
  readonly votedForLabel: string | null;
  readonly votesReceivedLabel: string;
  /** The protocol's words for the log and its entries: `Logs`, `log`, `entry`. */
  readonly logs: string;
  readonly log: string;
  readonly entry: string;
  readonly anEntry: string;
  readonly entries: string;
  /** The word for entries that the replica's state includes: `committed`. */
  readonly committedWord: string;
  /** The word for a `commit` in a protocol without a log. */
  readonly decision?: string;
  readonly noop: string;
  readonly emptyLogText: string;
  /** The position of a client's command: `entry 5`. */
  readonly positionText: (index: number) => string;
  /** The line for one executed command: `Committed at 5: put x = 1`. */
  readonly executedOneText: (index: number, command: string) => string;
  /** The line for many executed commands: `12 entries are committed, up to 17`. */
  readonly executedText: (count: number, upTo: number) => string;
  /** The name for leader changes, as an event filter and in front of one such event. */
  readonly leaderChangesLabel: string;
  readonly leaderChangeLabel: string;
  /** The text that lists the state which a replica recovers from its disk. */
  readonly durableStateText: string;
  /**
   * The text that says what happens within `withinMs` (`Protocol.outageDelayTicks`) after a current or future leader
   * fails.
   */
  readonly leaderFailureText: (withinMs: number) => string;
  /** The timeouts of a pace, in words. */
  readonly timeoutsText: (timing: Timing, switches: readonly string[]) => string;
  /** Describes the fault tolerance of `n` replicas when the switches `enabled` are on. */
  readonly faultTolerance: (n: number, enabled?: readonly string[]) => FaultToleranceInfo;
  /** How many more of `n` voters may fail when `alive` are left; never below 0. */
  readonly faultsLeft: (alive: number, n: number, enabled?: readonly string[]) => number;
  /** The verb for the tolerated faults: `fail`, or `fail or lie`. */
  readonly faultVerb: string;
  /** The legend's entries for messages with letters, and for those without. */
  readonly letters: readonly LetterMeaning[];
  readonly dotLegend: readonly DotMeaning[];
  /** The legend's text for each role; `null` for a role that the protocol does not have. */
  readonly roleLegend: Readonly<Record<'leader' | 'candidate' | 'follower', string | null>>;
  /** The name of the message that is a heartbeat when it has no payload. Absent if heartbeats have their own name. */
  readonly heartbeatMessage?: string;
  /** Says why a person cannot type another word into this protocol's proposals. Absent if they can. */
  readonly fixedWordsText?: string;
  /** The timers with which a replica waits for a leader. The arc around its node shows them. */
  readonly leaderTimers: readonly string[];
  /** Describes a message to its receiver: `asks for your vote`. Without a description, screens show its name. */
  readonly describeMessage?: (message: MessageSummary) => string | undefined;
  /** The descriptions of timers, by name. Screens show the bare name of any other timer. */
  readonly timers: Readonly<Record<string, TimerMeaning>>;
  /**
   * Whether the commit index in a summary counts commands. If not, screens count only commands that they see execute.
   */
  readonly countsCommands: boolean;
}

const pluralize = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count} ${count === 1 ? singular : plural}`;

export const crashTerms: Terms = {
  roles: {
    leader: 'leader',
    follower: 'follower',
    candidate: 'candidate',
    stopped: 'stopped',
  },
  era: 'term',
  eras: 'terms',
  firstEra: 1,
  eraLabel: (term) => `${term}`,
  leaderText: (name, term) => `${name} leads term ${term}`,
  staleLeaderText: (name, term) => `${name} still believes it leads term ${term}`,
  voteCountText: (votes, quorum) => `${pluralize(votes, 'vote')}, ${quorum} needed`,
  knownLeaderLabel: 'Leader it knows',
  votedForLabel: 'Voted for',
  votesReceivedLabel: 'Votes for it',
  logs: 'Logs',
  log: 'log',
  entry: 'entry',
  anEntry: 'an entry',
  entries: 'entries',
  committedWord: 'committed',
  noop: 'no-op',
  emptyLogText: 'No entry yet.',
  positionText: (index) => `entry ${index}`,
  executedOneText: (index, command) => `Committed at ${index}: ${command}`,
  executedText: (count, upTo) =>
    `${count === 1 ? '1 entry is' : `${count} entries are`} committed, up to ${upTo}`,
  leaderChangesLabel: 'Elections',
  leaderChangeLabel: 'election',
  durableStateText: 'its term, vote and log',
  leaderFailureText: (withinMs) => `A new leader within about ${seconds(withinMs)}.`,
  timeoutsText: ({ heartbeatTicks, electionTicksMin, electionTicksMax }) =>
    `Heartbeat ${heartbeatTicks} ms, election after ${seconds(electionTicksMin)} to ${seconds(electionTicksMax)}.`,
  faultTolerance: crashTolerance,
  faultsLeft: (alive, n) => Math.max(0, alive - majority(n)),
  faultVerb: 'fail',
  letters: [],
  dotLegend: [
    { shape: 'request', heavy: false, meaning: 'Heartbeat, in the colour of its term' },
    {
      shape: 'request',
      heavy: true,
      meaning: 'Asks for a vote, or brings entries, a snapshot or a command',
    },
    { shape: 'granted', heavy: false, meaning: 'Answer: yes' },
    { shape: 'refused', heavy: false, meaning: 'Answer: no' },
  ],
  roleLegend: {
    leader: 'Leader, with its term',
    candidate: 'Candidate: 2 votes of 5, the tick is the majority',
    follower: 'Follower; the arc is its election timer running down',
  },
  leaderTimers: ['election'],
  timers: {},
  countsCommands: true,
};

function crashTolerance(n: number): FaultToleranceInfo {
  const crashes = crashesTolerated(n);
  const needed = majority(n);
  const evenSizeRemark = n > 2 && n % 2 === 0 ? ' The last replica adds no fault tolerance.' : '';
  const tolerance =
    crashes === 0
      ? `${pluralize(n, 'replica')}: no crash is tolerated, all are needed.`
      : `n = ${n} tolerates ${pluralize(crashes, 'crash', 'crashes')}: a majority of ${needed} goes on.`;
  return {
    figures: [
      { symbol: 'n', value: n, meaning: n === 1 ? 'replica' : 'replicas' },
      { symbol: 'crashes', value: crashes, meaning: 'may be down or cut off' },
      { symbol: 'majority', value: needed, meaning: 'must have an entry' },
    ],
    text: `${tolerance}${evenSizeRemark} Lies tolerated: none.`,
  };
}

/** The dots of a protocol whose main messages have letters. */
const unletteredDots: readonly DotMeaning[] = [
  { shape: 'request', heavy: true, meaning: 'Passed on or fetched: commands, proofs, state' },
  { shape: 'request', heavy: false, meaning: 'Reports what it has, or asks for what it lacks' },
];

/** The fewest seats that tolerate a fault. */
const bftReplicasMin = 4;

/** How many more of `n` replicas may fail when `alive` are left; never below 0. */
function byzantineFaultsLeft(alive: number, n: number): number {
  return Math.max(0, faultsTolerated(n) - (n - alive));
}

function byzantineTolerance(n: number): FaultToleranceInfo {
  const f = faultsTolerated(n);
  const quorum = byzantineQuorum(n);
  return {
    figures: [
      { symbol: 'n', value: n, meaning: n === 1 ? 'replica' : 'replicas' },
      { symbol: 'f', value: f, meaning: 'may fail or lie' },
      { symbol: 'quorum', value: quorum, meaning: 'must agree' },
    ],
    text: toleranceText(n, f, quorum),
  };
}

const ordinals: Readonly<Record<number, string>> = { 5: 'fifth', 8: 'eighth', 11: 'eleventh' };

function toleranceText(n: number, f: number, quorum: number): string {
  if (f === 0) {
    const missing = bftReplicasMin - n;
    const plural = missing === 1 ? 'One more replica is' : `${missing} more replicas are`;
    return `n = ${n} tolerates no fault. ${plural} needed: n = 3f + 1 = ${bftReplicasMin} tolerate f = 1.`;
  }
  const full = 3 * f + 1;
  const faultyText = f === 1 ? 'any one replica' : `any ${f} replicas`;
  if (n > full) return surplusSeatsText(n, { f, quorum, full });
  const overlap = 2 * quorum - n;
  return (
    `n = ${n} tolerates f = ${f}: ${faultyText} may crash, be cut off or lie. ` +
    `${quorum} must agree, because any two groups of ${quorum} share ${overlap} replicas, ` +
    `and at least one of them is honest.`
  );
}

/** The text for rooms with more than 3f + 1 seats but too few for the next f. */
function surplusSeatsText(
  n: number,
  { f, quorum, full }: { readonly f: number; readonly quorum: number; readonly full: number },
): string {
  const faultsLeft =
    n === full + 1
      ? `the ${ordinals[n] ?? 'last'} replica adds no fault tolerance`
      : 'the last two replicas add no fault tolerance';
  return `n = ${n} tolerates f = ${f}, like n = ${full}: ${faultsLeft}. ${quorum} must agree; f = ${f + 1} needs ${full + 3} replicas.`;
}

/** Terms for protocols that tolerate f Byzantine replicas among 3f + 1 replicas. */
export const byzantineTerms = {
  faultTolerance: byzantineTolerance,
  faultsLeft: byzantineFaultsLeft,
  faultVerb: 'fail or lie',
  dotLegend: unletteredDots,
  countsCommands: false,
} as const satisfies Partial<Terms>;

/** Terms for protocols whose replicas are the primary in turn. */
export const viewTerms = {
  roles: {
    leader: 'primary',
    follower: 'backup',
    candidate: 'changing view',
    stopped: 'stopped',
  },
  era: 'view',
  eras: 'views',
  firstEra: 0,
  eraLabel: (view) => `v${view}`,
  leaderText: (name, view) => `${name} is the primary of view ${view}`,
  staleLeaderText: (name, view) => `${name} still believes it is the primary of view ${view}`,
  knownLeaderLabel: 'Primary it follows',
  votedForLabel: null,
  votesReceivedLabel: 'Who asks for this view',
  leaderChangesLabel: 'Views',
  leaderChangeLabel: 'view',
  timeoutsText: ({ electionTicksMin, electionTicksMax }) =>
    seconds(electionTicksMin) === seconds(electionTicksMax)
      ? `A backup’s patience: ${seconds(electionTicksMin)}.`
      : `A backup’s patience: ${seconds(electionTicksMin)} to ${seconds(electionTicksMax)}.`,
} as const satisfies Partial<Terms>;
