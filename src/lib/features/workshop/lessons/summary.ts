/** The last slide of a workshop: what the class has found out, with its own counts. */
import type { GroupResult } from '#runtime/hall/group-messages.ts';
import { lessonLimits, type Finding, type LessonRecord, type TopScores } from './messages.ts';
import type { WorkshopSummaryView } from './public-view.ts';

/** The id of the groups' record. */
const groupsId = 'groups';

/** An instruction, a sentence or a link concludes nothing. The id of an agenda's item begins with its type. */
const hasConclusion = ({ lesson }: LessonRecord): boolean =>
  lesson !== groupsId && !/^(groups|sentence|alone)\//.test(lesson);

const findingOf = (protocol: string, count: number, total: number, what: string): Finding => ({
  count,
  total,
  text: `${protocol} ${total === 1 ? 'cluster' : 'clusters'} ${what}.`,
});

const crashOutcomes = [
  ['replacedLeader', 'replaced a crashed leader'],
  ['lostQuorum', 'stopped without a quorum'],
] as const;

/** Takes the protocol under which most groups have tried it. One curious group would else read as a failure of the rest. */
const crashFindingsOf = (results: readonly GroupResult[]): readonly Finding[] =>
  crashOutcomes.flatMap(([outcome, what]) => {
    const [most] = results.toSorted((a, b) => b[outcome] - a[outcome]);
    if (!most || most[outcome] === 0) return [];
    return findingOf(
      most.protocol,
      most[outcome],
      most.clusters + most.beyondTolerance.clusters,
      what,
    );
  });

/** Counts only the groups in which somebody has lied. */
const lieFindingsOf = ({ protocol, broken, withLiar, beyondTolerance: beyond }: GroupResult) =>
  [
    findingOf(protocol, broken, withLiar, 'broke when a replica lied'),
    findingOf(protocol, beyond.broken, beyond.clusters, 'broke when too many lied'),
  ].filter(({ total }) => total > 0);

export const describeFinding = ({ count, total, text }: Finding): string =>
  `${count} of ${total} ${text}`;

/** Adds or renews the record of the groups. */
export function withGroupRecord(
  past: readonly LessonRecord[],
  results: readonly GroupResult[],
): readonly LessonRecord[] {
  const findings = [...crashFindingsOf(results), ...results.flatMap(lieFindingsOf)];
  if (findings.length === 0) return past;
  const verdict = findings.map(describeFinding).join(' ');
  return [
    ...past.filter(({ lesson }) => lesson !== groupsId),
    { lesson: groupsId, title: 'Our groups', verdict, results: [], polls: [], findings },
  ].slice(-lessonLimits.pastMax);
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
