/** The last slide of a workshop: what the class has found out, with its own counts. */
import {
  experimentNames,
  type ExperimentCount,
  type ExperimentName,
  type ExperimentResult,
} from '#runtime/hall/experiment-messages.ts';
import {
  describeApart,
  describeEffect,
  experimentTexts,
} from '#ui/screens/groups/experiments/experiment-text.ts';
import { experimentOfRun } from './lesson-run.ts';
import {
  lessonLimits,
  type Finding,
  type LessonRecord,
  type TopScores,
  type Workshop,
} from './messages.ts';
import type { WorkshopSummaryView } from './public-view.ts';

/** The id of the groups' record. */
const groupsId = 'groups';

/** An instruction, a sentence or a link concludes nothing. The id of an agenda's item begins with its type. */
const hasConclusion = ({ lesson }: LessonRecord): boolean =>
  lesson !== groupsId && !/^(groups|sentence|alone)\//.test(lesson);

function findingOf(experiment: ExperimentName, count: ExperimentCount | undefined): Finding {
  const { protocol, title, cause, lesson } = experimentTexts[experiment];
  const main = count?.clusters
    ? `${[protocol, describeEffect(count), ...(cause ? [cause] : [])].join(' ')}.`
    : `No group has a result for “${title}”.`;
  return {
    count: count?.withEffect ?? 0,
    total: count?.clusters ?? 0,
    text: `${main} ${count ? describeApart(count) : ''}`.trim(),
    ...(lesson && { lesson }),
  };
}

export const describeFinding = ({ count, total, text, lesson = '' }: Finding): string =>
  `${lesson} ${total > 0 ? `${count} of ${total} ${text}` : text}`.trim();

/**
 * Adds or renews the record of the groups, once the workshop has reached an experiment. It then has all of `agenda`, also
 * the skipped ones. Those with a sentence to take home come first.
 */
export function withGroupRecord(
  past: readonly LessonRecord[],
  results: readonly ExperimentResult[],
  { agenda, run }: Pick<Workshop, 'agenda' | 'run'>,
): readonly LessonRecord[] {
  if (results.length === 0 && !(run && experimentOfRun(run))) return past;
  const planned = agenda?.items.map((item) => item.type === 'groups' && item.experiment) ?? [];
  const findings = experimentNames
    .flatMap((name) => {
      const count = results.find((one) => one.count.experiment === name)?.count;
      return count || planned.includes(name) ? findingOf(name, count) : [];
    })
    .sort((a, b) => Number('lesson' in b) - Number('lesson' in a));
  const verdict = findings.map(describeFinding).join(' ');
  return [
    ...past.filter(({ lesson }) => lesson !== groupsId),
    { lesson: groupsId, title: 'Our groups', verdict, results: [], polls: [], findings },
  ];
}

/** Counts the last round of each question that has a right answer. */
function rightPredictionsIn(past: readonly LessonRecord[]): readonly Finding[] {
  let count = 0;
  let total = 0;
  for (const { answers, right } of past.flatMap(({ polls }) => polls)) {
    if (right === null) continue;
    count += answers[right]?.count ?? 0;
    for (const answer of answers) total += answer.count;
  }
  const text = `${total === 1 ? 'prediction' : 'predictions'} came true.`;
  return total > 0 ? [{ count, total, text }] : [];
}

/**
 * A lecturer's texts are cut to this length, so that all verdicts of a full agenda fit into one network frame to the
 * hall, in any alphabet.
 */
const ownCharactersMax = 160;

function beginningOf(own: string): string {
  const characters = Array.from(own);
  return characters.length > ownCharactersMax
    ? `${characters.slice(0, ownCharactersMax).join('')}…`
    : own;
}

/** A lesson's title and verdict for the workshop's summary. For a custom question, the title is the question's text. */
const verdictSummaryOf = ({ title, verdict, polls, isCustomText }: LessonRecord) =>
  isCustomText
    ? { title: beginningOf(polls[0]?.text ?? title), verdict: beginningOf(verdict), isCustomText }
    : { title, verdict };

/** @param topScores `null` unless the room keeps a score */
export const workshopSummaryOf = (
  past: readonly LessonRecord[],
  topScores: TopScores | null,
): WorkshopSummaryView => ({
  findings: [...past.flatMap(({ findings = [] }) => findings), ...rightPredictionsIn(past)],
  verdicts: past.filter(hasConclusion).map(verdictSummaryOf),
  topScores,
});

/** A frame to the hall has space for the verdicts of one full agenda. The counts cover all items. */
export function summaryForHall(summary: WorkshopSummaryView): WorkshopSummaryView {
  const verdictsOmitted = summary.verdicts.length - lessonLimits.recordsPerPage;
  if (verdictsOmitted <= 0) return summary;
  return { ...summary, verdicts: summary.verdicts.slice(verdictsOmitted), verdictsOmitted };
}
