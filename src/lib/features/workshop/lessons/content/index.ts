/** All lessons, in the order of their chapters, and the agendas of workshops. */
import { lessonFromItem } from '../agenda/agenda-lesson.ts';
import { agendaVersion, type Agenda, type AgendaItem } from '../agenda/agenda.ts';
import { experimentItemOf } from '../agenda/experiments.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonRun } from '../messages.ts';
import { aNewDiskLesson } from './crashes/a-new-disk.ts';
import { alwaysOpenLesson } from './basics/always-open.ts';
import { bothSidesLesson } from './basics/both-sides.ts';
import { copyAndRepairLesson } from './crashes/copy-and-repair.ts';
import { collectTheVotesLesson } from './byzantine/collect-the-votes.ts';
import { deadOrSlowLesson } from './basics/dead-or-slow.ts';
import { emptyDiskLesson } from './crashes/empty-disk.ts';
import { emptySeatLesson } from './byzantine/empty-seat.ts';
import { findItInThePaperLesson } from './practice/find-it-in-the-paper.ts';
import { findTheLiarLesson } from './byzantine/find-the-liar.ts';
import { fourCompaniesLesson } from './practice/four-companies.ts';
import { freshReadsLesson } from './practice/fresh-reads.ts';
import { halfAWriteLesson } from './practice/half-a-write.ts';
import { iAmHealthyLesson } from './practice/i-am-healthy.ts';
import { fortyThreeSecondsLesson } from './incidents/forty-three-seconds.ts';
import { musicalChairsLesson } from './incidents/musical-chairs.ts';
import { sydneyLesson } from './incidents/sydney.ts';
import { theDiskThatLiedLesson } from './incidents/the-disk-that-lied.ts';
import { theSlowClockLesson } from './incidents/the-slow-clock.ts';
import { theStormLesson } from './incidents/the-storm.ts';
import { isItFinalLesson } from './byzantine/is-it-final.ts';
import { keepThemFromDecidingLesson } from './basics/keep-them-from-deciding.ts';
import { lockedInLesson } from './practice/locked-in.ts';
import { noAnswerYetLesson } from './basics/no-answer-yet.ts';
import { nobodyToSlowDownLesson } from './randomized/nobody-to-slow-down.ts';
import { oneCoinForAllLesson } from './randomized/one-coin-for-all.ts';
import { oneLiarLesson } from './byzantine/one-liar.ts';
import { oneListLesson } from './basics/one-list.ts';
import { onlyOneSawItLesson } from './byzantine/only-one-saw-it.ts';
import { patchNightLesson } from './practice/patch-night.ts';
import { powerCutLesson } from './basics/power-cut.ts';
import { rollTheDiceLesson } from './basics/roll-the-dice.ts';
import { threeCustomersLesson } from './practice/three-customers.ts';
import { threeOfFiveLesson } from './crashes/three-of-five.ts';
import { trustNobodyLesson } from './byzantine/trust-nobody.ts';
import { tossForItLesson } from './randomized/toss-for-it.ts';
import { twoAreLeftLesson } from './crashes/two-are-left.ts';
import { twoBanksOrderLesson } from './practice/two-banks-order.ts';
import { twoBanksSumLesson } from './practice/two-banks-sum.ts';
import { twoBanksTellerLesson } from './practice/two-banks-teller.ts';
import { twoLedgersLesson } from './byzantine/two-ledgers.ts';
import { twoStubbornProposersLesson } from './crashes/two-stubborn-proposers.ts';
import { whatALeaderSavesLesson } from './crashes/what-a-leader-saves.ts';
import { whoCountsLesson } from './basics/who-counts.ts';
import { whoHasThePrinterLesson } from './practice/who-has-the-printer.ts';
import { whoIsHereLesson } from './practice/who-is-here.ts';
import { whoTakesOverLesson } from './crashes/who-takes-over.ts';
import { whoTalksLesson } from './byzantine/who-talks.ts';
import { whomDoYouBelieveLesson } from './byzantine/whom-do-you-believe.ts';
import { whoseLogLesson } from './crashes/whose-log.ts';
import { whoseValueWinsLesson } from './crashes/whose-value-wins.ts';

export const lessons: readonly Lesson[] = [
  whoCountsLesson,
  oneListLesson,
  rollTheDiceLesson,
  noAnswerYetLesson,
  keepThemFromDecidingLesson,
  bothSidesLesson,
  alwaysOpenLesson,
  deadOrSlowLesson,
  powerCutLesson,
  whoseValueWinsLesson,
  twoStubbornProposersLesson,
  whatALeaderSavesLesson,
  whoTakesOverLesson,
  copyAndRepairLesson,
  twoAreLeftLesson,
  threeOfFiveLesson,
  aNewDiskLesson,
  whoseLogLesson,
  emptyDiskLesson,
  oneLiarLesson,
  whomDoYouBelieveLesson,
  findTheLiarLesson,
  trustNobodyLesson,
  onlyOneSawItLesson,
  twoLedgersLesson,
  collectTheVotesLesson,
  isItFinalLesson,
  emptySeatLesson,
  whoTalksLesson,
  tossForItLesson,
  oneCoinForAllLesson,
  nobodyToSlowDownLesson,
  freshReadsLesson,
  patchNightLesson,
  halfAWriteLesson,
  whoHasThePrinterLesson,
  whoIsHereLesson,
  twoBanksSumLesson,
  twoBanksTellerLesson,
  twoBanksOrderLesson,
  fourCompaniesLesson,
  lockedInLesson,
  iAmHealthyLesson,
  fortyThreeSecondsLesson,
  musicalChairsLesson,
  theStormLesson,
  theDiskThatLiedLesson,
  theSlowClockLesson,
  sydneyLesson,
  threeCustomersLesson,
  findItInThePaperLesson,
];

export const lessonNamed = (id: string | undefined): Lesson | undefined =>
  lessons.find((one) => one.id === id);

/** The lesson that `run` plays; `undefined` if this version does not have it. */
export const lessonOf = (run: LessonRun | null | undefined): Lesson | undefined =>
  run?.item ? lessonFromItem(run.lesson, run.item) : lessonNamed(run?.lesson);

const whyCopies: AgendaItem = {
  type: 'sentence',
  text: [
    'Why keep copies?',
    'One server can crash and lose your data.',
    'So several servers, the replicas, each keep a copy.',
    'Today, you run replicas yourself.',
  ].join('\n'),
};

const crashesInGroups: readonly AgendaItem[] = [
  {
    ...experimentItemOf('leader-crash'),
    note: 'One phone in each group gets the button. After 30 seconds it acts by itself. Go on when all groups are done.',
  },
  {
    ...experimentItemOf('lost-quorum'),
    note: 'Raft needs a quorum: more than half of all replicas, also counting the crashed ones. Five survive two crashes. Three or four survive one.',
  },
];

const oneLiarInGroups: readonly AgendaItem[] = [
  {
    ...experimentItemOf('raft-liar'),
    note: 'Ask the liar of the picture what they told whom. Then ask two of the others what their copies say.',
  },
  {
    ...experimentItemOf('pbft-liar'),
    note: 'At the votes, ask the class to find a better split for the liar. There is none: the second word always lacks an honest vote.',
  },
];

const conspiracyInGroups: AgendaItem = {
  ...experimentItemOf('pbft-conspiracy'),
  note: 'Groups of four and six need two liars, and groups of five and seven need three. So a fifth replica tolerates no second liar: two of five cannot fork it, but they can stop it.',
};

const agendaOf = (title: string, planned: readonly (Lesson | AgendaItem)[]): Agenda => ({
  version: agendaVersion,
  title,
  items: planned.map((one) => ('steps' in one ? { type: 'lesson', id: one.id } : one)),
});

export const shortWorkshop = agendaOf('Workshop of 45 minutes', [
  whyCopies,
  oneListLesson,
  whoTakesOverLesson,
  ...crashesInGroups,
  ...oneLiarInGroups,
  conspiracyInGroups,
]);

const longWorkshop = agendaOf('Workshop of 90 minutes', [
  whyCopies,
  oneListLesson,
  whoTakesOverLesson,
  copyAndRepairLesson,
  ...crashesInGroups,
  bothSidesLesson,
  ...oneLiarInGroups,
  trustNobodyLesson,
  onlyOneSawItLesson,
  conspiracyInGroups,
]);

/** The built-in agendas, by their length in minutes. That includes joining, a final discussion, and any break. */
export const builtInAgendas: ReadonlyMap<number, Agenda> = new Map([
  [45, shortWorkshop],
  [90, longWorkshop],
]);
