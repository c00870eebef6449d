/** What a step adds to its picture. Seats, faults, the leader and the commands that wait are there without it. */
import { seconds } from '#protocols/shared/contract/words.ts';
import { allHaveLunch, type ReportedReplica } from '../lesson.ts';
import { memberMentionOf } from '../lesson-run.ts';
import type { SceneFact, SceneStatistic } from '#runtime/hall/cluster-scene.ts';

export interface SeatFact extends SceneFact {
  readonly of: ReportedReplica;
}

/** Its texts may name roles, such as `{L}`. */
export interface SceneExtras {
  /** Shows the logs, with this word for an entry that cannot be undone. With `look: 'logs'`, it is `committed` by default; empty: no logs. */
  readonly logs?: string;
  /** Numbers the entries of the logs: `slot`. */
  readonly place?: string;
  /** Shows each replica's term, view or ballot under this word. The lesson must have said the word. */
  readonly era?: string;
  /** They must be true at every moment of the step: the hall and *Show again* draw them before the result too. */
  readonly facts?: readonly SeatFact[];
  /** Only at the result. They must also be true if the result is unexpected. */
  readonly figures?: readonly SceneStatistic[];
  /** Only at an expected result, like `headline`. */
  readonly arrows?: readonly (readonly [from: ReportedReplica, to: ReportedReplica, string])[];
  readonly headline?: string;
}

/** `pizza` for `put lunch=pizza`, and `price = 10` for `put price=10`. */
export const formatLogEntry = (entry: string): string =>
  entry.replace(/^put (lunch|x)=/, '').replace(/^put (\w+)=/, '$1 = ');

/** By its own list of voters. */
export const isVoter = ({ voters, name }: ReportedReplica): boolean =>
  voters.some((id) => memberMentionOf(id) === name);

/** The same fact about each of `replicas` for which `holds` is true. */
export const seatFacts = (
  replicas: readonly ReportedReplica[],
  holds: (one: ReportedReplica) => unknown,
  sign: SceneFact['sign'],
  text: string,
): readonly SeatFact[] => replicas.filter(holds).map((of) => ({ of, sign, text }));

/** The answer that its client got to a command; by default, to the last one. */
export function answerFact(of: ReportedReplica, place = -1): readonly SeatFact[] {
  const answer = of.answers.at(place);
  const command = of.commands.at(place);
  if (!answer || !command || of.commands.length !== of.answers.length) return [];
  const key = /^get (\w+)/.exec(command)?.[1];
  const read = answer.value === null ? `read: no ${key}` : `read “${answer.value}”`;
  return [{ of, sign: 'told', text: key ? read : `acknowledged: ${formatLogEntry(command)}` }];
}

/** What each has decided first, in a protocol without a log. */
export const decisionFacts = (replicas: readonly ReportedReplica[]): readonly SeatFact[] =>
  replicas.flatMap((of) =>
    of.decisions.slice(0, 1).map((value) => ({ of, sign: 'yes', text: `decided ${value}` })),
  );

export const textFigure = (label: string, value: string | number): SceneStatistic => ({
  label,
  value: String(value),
  share: null,
});

/** `3 of 5`, with a bar. */
export const ratioFigure = (label: string, count: number, of: number): SceneStatistic => ({
  label,
  value: `${count} of ${of}`,
  share: Math.min(1, count / Math.max(1, of)),
});

/** Bars on one scale. `format` gives an amount its unit. */
export function barChartStatistics(
  format: (amount: number) => string,
  amounts: Readonly<Record<string, number | undefined>>,
): readonly SceneStatistic[] {
  const most = Math.max(1, ...Object.values(amounts).map((amount = 0) => amount));
  return Object.entries(amounts).flatMap(([label, amount]) =>
    amount === undefined ? [] : { label, value: format(amount), share: amount / most },
  );
}

/** Bars for the steps of a lesson that measure the same: `labels` has one for each step, and `amounts` those so far. */
export const stepBarFigures = (
  format: (amount: number) => string,
  labels: readonly string[],
  amounts: readonly number[],
): readonly SceneStatistic[] =>
  barChartStatistics(format, Object.fromEntries(labels.map((label, i) => [label, amounts[i]])));

export const formatMessageCount = (count: number): string => `${count} messages`;

/** How many have executed `lunch = food` last. */
export const lunchCopiesFigure = (
  all: readonly ReportedReplica[],
  food = 'nothing',
): SceneStatistic =>
  ratioFigure(
    `Copies with lunch = ${food}`,
    all.filter((one) => allHaveLunch([one], food)).length,
    all.length,
  );

/** How long its last command has waited, if it has no answer yet. */
export const waitTimeFigure = (of: ReportedReplica, waited: number): readonly SceneStatistic[] =>
  of.answer ? [] : [textFigure(`${of.name} has waited for`, `${waited} s`)];

/** How long its last command took, if it has an answer. */
export const answerTimeFigure = ({ name, answer }: ReportedReplica): readonly SceneStatistic[] =>
  answer ? [textFigure(`${name} got the answer after`, seconds(answer.ms))] : [];
