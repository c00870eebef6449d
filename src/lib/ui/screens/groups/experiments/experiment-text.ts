/** The sentences about experiments. Hall screens load this file, so it must not import protocol code. */
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { offeredWords } from '#runtime/controls/sample-commands.ts';
import {
  experiments,
  type ExperimentCount,
  type ExperimentName,
  type ToldLie,
  type Trial,
} from '#runtime/hall/experiment-messages.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { groupSeatNames } from '../board-text.ts';

interface ExperimentTexts {
  readonly protocol: string;
  /** It stands above the prediction, so it must not reveal the outcome. */
  readonly title: string;
  /** The line on the wall and on all phones. */
  readonly instruction: string;
  /** For the people without a button. */
  readonly watch: string;
  /** What the counted clusters did, and the condition under which they did it. */
  readonly effect: string;
  readonly cause?: string;
  /** The sentence to take home. */
  readonly lesson?: string;
}

const watchCopies = 'Each circle is one copy. Watch the words: do they stay equal?';

export const experimentTexts: Readonly<Record<ExperimentName, ExperimentTexts>> = {
  'leader-crash': {
    protocol: 'Raft',
    title: 'The leader crashes',
    instruction: 'The leader of each group crashes. Does anybody take over?',
    watch: 'The leader has the crown. Watch who gets it next.',
    effect: 'replaced a crashed leader',
  },
  'lost-quorum': {
    protocol: 'Raft',
    title: 'Each new leader crashes',
    instruction: 'One leader after the other crashes. When does your cluster stop?',
    watch: 'Each circle is one copy. Watch the words: when do they stop changing?',
    effect: 'stopped without a quorum',
  },
  'raft-liar': {
    protocol: 'Raft',
    title: 'Raft, one liar',
    instruction: 'Raft: the leader of each group lies. Do the copies stay equal?',
    watch: watchCopies,
    effect: 'broke',
    cause: 'when a replica lied',
    lesson: 'One liar breaks Raft.',
  },
  'pbft-liar': {
    protocol: 'PBFT',
    title: 'PBFT, one liar',
    instruction: 'PBFT: the leader of each group lies. Do the copies stay equal?',
    watch: watchCopies,
    effect: 'broke',
    cause: 'when a replica lied',
    lesson: 'One liar does not break PBFT.',
  },
  'pbft-conspiracy': {
    protocol: 'PBFT',
    title: 'PBFT, several liars',
    instruction: 'PBFT: the leader lies, and has help. Do the copies stay equal?',
    watch: watchCopies,
    effect: 'broke',
    cause: 'when too many lied',
    lesson: 'Too many liars break PBFT too.',
  },
};

/** What follows the numbers of a count: `clusters broke`. */
export const describeEffect = ({ experiment, clusters }: ExperimentCount): string =>
  `${clusters === 1 ? 'cluster' : 'clusters'} ${experimentTexts[experiment].effect}`;

/** Says that some groups are not in the count; empty if all are. */
export function describeApart({ apart: { clusters, broken } }: ExperimentCount): string {
  if (clusters === 0) return '';
  const outcome = broken === 0 ? '' : clusters === 1 ? ', and broke' : `, and ${broken} broke`;
  return `Not counted: ${pluralize(clusters, 'cluster')} had further liars${outcome}.`;
}

/** The first or the second word of `lie`. */
export const wordOfLie = ({ words }: ToldLie, version: 0 | 1): string =>
  offeredWords[words[version]] ?? '';

/** The names of the lie's seats. Bots are called `Bot 1`, `Bot 2` and so on. */
export const lieSeatNames = ({ seats }: ToldLie, nameOf: (id: MemberId) => string): string[] =>
  groupSeatNames(seats.map(({ id }) => ({ name: id && nameOf(id) })));

export const namedSeatsOf = ({ seats }: ToldLie, names: readonly string[]) =>
  seats.map((seat, i) => ({ ...seat, name: names[i] ?? '' }));

export const isLiar = ({ role }: ToldLie['seats'][number]): boolean =>
  role === 'liar' || role === 'accomplice';

/** The words that the honest copies say. */
export const wordsSaidIn = (lie: ToldLie): readonly string[] =>
  ([0, 1] as const)
    .filter((version) => lie.seats.some(({ says }) => says === version))
    .map((version) => wordOfLie(lie, version));

/** What the lie has done to the honest copies. */
export function describeCopies(lie: ToldLie): string {
  const [word, other] = wordsSaidIn(lie);
  if (other) return 'The honest copies differ: a fork.';
  if (!word) return 'No honest copy has taken a word.';
  const isBehind = lie.seats.some(({ role, says }) => role === 'honest' && says === null);
  return isBehind ? `Only ${word} got into a copy.` : `The honest copies stay equal: ${word}.`;
}

/** Names the convicted liars; empty if there is none. */
export function describeEvidence({ seats }: ToldLie, names: readonly string[]): string {
  const convicted = names.filter((_, seat) => seats[seat]?.isConvicted);
  return convicted.length === 0 ? '' : `Caught: ${joinNames(convicted)} signed both words.`;
}

/** The outcome in one group, for its own phones. */
export function describeOutcome(
  experiment: ExperimentName,
  { hasEffect, hasFurtherLiars }: NonNullable<Trial['outcome']>,
): string {
  if (hasFurtherLiars)
    return 'More replicas have lied than the roles say. Your group is not counted.';
  if (experiments[experiment].fault === 'lie')
    return hasEffect ? 'The lie broke your cluster.' : 'Your cluster survived the lie.';
  if (experiment === 'lost-quorum')
    return 'Your cluster has stopped: too few are left for a quorum.';
  return hasEffect ? 'Your cluster has a new leader, and goes on.' : 'Nobody has taken over.';
}
