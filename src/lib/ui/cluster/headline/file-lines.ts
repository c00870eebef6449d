/** Headlines for a student's file that fails or breaks a rule. A function returns `null` if it does not apply. */
import { isBuiltIn } from '#protocols/registry.ts';
import {
  blockingFileOf,
  explainFailingFile,
  type FailingFile,
  failingFilesOf,
} from '#ui/cluster/protocols/own/failing-files.ts';
import { ruleBreachesOf } from '#ui/cluster/protocols/own/rule-breaches.ts';
import type { HeadlineLine } from './line.ts';
import {
  absenceSentences,
  namesOf,
  needSentence,
  possessive,
  progressSentence,
  sentences,
} from './phrases.ts';
import type { Situation } from './situation.ts';
import { whys } from './whys.ts';

/** Lists the students' files that fail. Skips unreachable replicas, whose last report may be out of date. */
function failingIn({ picture: { header, seats }, absences }: Situation): readonly FailingFile[] {
  if (isBuiltIn(header.protocol)) return [];
  return failingFilesOf(seats).filter(({ seat }) => absences.get(seat.id) !== 'silent');
}

const sentenceOf = (situation: Situation, { seat, predicate }: FailingFile): string =>
  `${possessive(situation, seat, 'Your')} replica ${predicate}.`;

/** Names the other failing files, so that one member's false report cannot hide another's true report. */
function othersSentence(situation: Situation, others: readonly FailingFile[]): string {
  const [second] = others;
  if (!second) return '';
  if (others.length === 1) return sentenceOf(situation, second);
  const seats = others.map(({ seat }) => seat);
  return `The files of ${namesOf(situation, seats)} fail too.`;
}

export function failingFileLine(situation: Situation): HeadlineLine | null {
  const { picture, you } = situation;
  const failing = failingIn(situation);
  const blocking = blockingFileOf(failing, picture.seats, picture.header.quorum);
  const own = failing.find(({ seat }) => seat === you);
  const first = blocking?.stopsAll && !own?.stopsAll ? blocking : (own ?? failing[0]);
  if (!first) return null;
  const others = failing.filter((one) => one !== first);
  const working = picture.seats.filter((seat) => !failing.some((one) => one.seat === seat));
  const [absence] = absenceSentences(situation, working);
  const progress = (!blocking && progressSentence(situation)) || needSentence(situation);
  const reason = sentences(
    blocking?.stopsAll && 'That keeps the others waiting.',
    othersSentence(situation, others),
    absence,
    !blocking?.stopsAll && progress,
  );
  return {
    topic: 'failing file',
    title: [sentenceOf(situation, first)],
    reason,
    tone: blocking ? 'fail' : 'warning',
    why: explainFailingFile(first),
    blamed: failing.map(({ seat }) => seat.id),
  };
}

/** The headline when a student's code has halted. It outranks those about absent replicas, because it gives the cause. */
export function endedFileLine(situation: Situation): HeadlineLine | null {
  const { you, up, picture } = situation;
  const ended = failingIn(situation).filter(({ seat }) => seat.condition === 'halted');
  const isMissed = ended.length > 0 && up.length < picture.header.quorum;
  return isMissed || ended.some(({ seat }) => seat === you) ? failingFileLine(situation) : null;
}

/** The headline if a student's replica reports that it has broken a rule. */
export function breachLine(situation: Situation): HeadlineLine | null {
  const { header, seats } = situation.picture;
  const breaches = isBuiltIn(header.protocol) ? [] : ruleBreachesOf(seats);
  const breach = breaches.find(({ seat }) => seat === situation.you) ?? breaches[0];
  if (!breach) return null;
  return {
    topic: 'harm',
    title: [`${possessive(situation, breach.seat, 'Your')} replica broke a rule of Raft.`],
    reason: breach.sentence,
    tone: 'fail',
    why: whys.breach,
    blamed: [breach.seat.id],
  };
}
