/**
 * Describes the rules that students' files have broken. A seat is blamed only for what its own audit reports (T4). A
 * conflict between two seats is shown as two reports, since either may be false.
 */
import { type RuleBreach, findingsIn } from '#protocols/own/room-outline.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { describeForkPosition } from '#runtime/forks/fork-detector.ts';
import { isLeading, type SeatView } from '#runtime/cluster/seat-view.ts';

interface BreachFacts extends Pick<RuleBreach, 'term' | 'index'> {
  /** The names of the candidates that the replica voted for. `second` is used only for a double vote. */
  readonly first: string;
  readonly second: string;
}

interface BreachRule {
  /** Completes the sentence "Ana’s replica …". */
  readonly describe: (facts: BreachFacts) => string;
  readonly rule: string;
}

const rules: Readonly<Record<RuleBreach['rule'], BreachRule>> = {
  'two votes': {
    describe: ({ term, first, second }) =>
      `voted twice in term ${term}: for ${first} and for ${second}`,
    rule: 'A replica has one vote in a term, also across a crash (§5.2).',
  },
  'outdated candidate': {
    describe: ({ term, first }) =>
      `voted for ${first} in term ${term}, though its own log was ahead`,
    rule: 'A candidate’s log must be at least as up to date as the voter’s (§5.4.1).',
  },
  'old term': {
    describe: ({ term }) => `went back to term ${term}`,
    rule: 'A replica’s term only grows, also across a crash (§5.1).',
  },
  'no votes': {
    describe: ({ term }) => `led term ${term} without the votes of a majority`,
    rule: 'A leader needs a majority of votes from its own term (§5.2).',
  },
  mismatch: {
    describe: ({ index }) => `accepted entries, though its log did not match at index ${index}`,
    rule: 'A follower refuses entries that do not follow its log (§5.3).',
  },
  'not stored': {
    describe: ({ index }) => `confirmed entry ${index}, which is not on its disk`,
    rule: 'A follower stores an entry before it confirms it (§5.3).',
  },
  'no majority': {
    describe: ({ index }) => `committed entry ${index} before a majority had confirmed it`,
    rule: 'A leader commits only what a majority has stored (§5.3).',
  },
  'earlier term': {
    describe: ({ index }) => `committed entry ${index} of an earlier term by counting copies`,
    rule: 'A leader counts copies only for entries of its own term (§5.4.2).',
  },
  unconfirmed: {
    describe: ({ index }) => `committed entry ${index}, which no leader had told it to`,
    rule: 'A follower commits only what the leader has committed, and only where their logs match (§5.3).',
  },
};

export interface RuleBreachView {
  readonly seat: SeatView;
  /** The violation in words: `Ana’s replica voted twice in term 3: for Ben and for Cleo.` */
  readonly sentence: string;
  /** The rule of Raft that was broken, with its section in the paper. */
  readonly rule: string;
}

export function ruleBreachesOf(seats: readonly SeatView[]): readonly RuleBreachView[] {
  return seats.flatMap((seat) => {
    const { breach } = findingsIn(seat.summary);
    if (!breach) return [];
    const [first = 'somebody', second = 'somebody'] = breach.candidates.map((place) =>
      seats[place] === seat ? 'itself' : seats[place]?.name,
    );
    const { describe, rule } = rules[breach.rule];
    return {
      seat,
      rule,
      sentence: `${seat.name}’s replica ${describe({ ...breach, first, second })}.`,
    };
  });
}

/** Describes contradictory reports (a fork, or two leaders in one term) without blame. Empty if there are none. */
export function describeConflictingReports(seats: readonly SeatView[]): string {
  const fork = seats.find((seat) => seat.fork)?.fork;
  if (fork) {
    const sides = fork.sides.slice(0, 2).map((side) => {
      const names = seats.flatMap(({ id, name }) => (side.seats.includes(id) ? name : []));
      return formatShortList(names, 2);
    });
    return `The reports differ on ${describeForkPosition(fork)}: ${sides.join(' against ')}.`;
  }
  const leaders = seats.filter(isLeading);
  for (const { summary } of leaders) {
    const rivals = leaders.filter((seat) => seat.summary?.term === summary?.term);
    const names = formatShortList(rivals.map(({ name }) => name));
    if (rivals.length > 1) return `${names} each say that they lead term ${summary?.term}.`;
  }
  return '';
}
