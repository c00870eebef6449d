/** All lessons, in the order of their chapters, and the agendas of workshops. */
import { lessonFromItem } from '../agenda/agenda-lesson.ts';
import { agendaVersion, type Agenda, type AgendaItem } from '../agenda/agenda.ts';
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
    type: 'groups',
    protocol: 'raft',
    instruction: 'Your leader presses “Crash”, and the others only watch. Who takes over?',
    alone: twoAreLeftLesson.id,
    minutes: 3,
    note: 'The wall counts the clusters that have replaced a crashed leader. Go on when all have.',
  },
  {
    type: 'groups',
    protocol: 'raft',
    instruction:
      'Crash your leader, and then each new leader. Nobody restarts. When does your cluster stop?',
    alone: twoAreLeftLesson.id,
    minutes: 2,
    note: 'Raft needs a quorum: more than half of all replicas, also counting the crashed ones. Five survive two crashes. Three or four survive one.',
  },
];

const liesInGroups: readonly AgendaItem[] = [
  {
    type: 'groups',
    protocol: 'raft',
    instruction:
      'One of you lies: your leader presses “Lie…” and “Start lying”. Do the others still agree?',
    alone: oneLiarLesson.id,
    minutes: 3,
    note: 'The leader sends different commands to different followers: this is equivocation. Raft believes every message, so one liar breaks it.',
  },
  {
    type: 'groups',
    protocol: 'pbft',
    instruction:
      'Now you run PBFT, which expects liars. Your leader presses “Lie…” and “Start lying”. Nobody else may lie.',
    alone: oneLiarLesson.id,
    minutes: 3,
    note: 'Compare the two counts on the wall. Ask how the honest replicas could notice the lie. The next lesson shows it.',
  },
];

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
  ...liesInGroups,
  trustNobodyLesson,
]);

const longWorkshop = agendaOf('Workshop of 90 minutes', [
  whyCopies,
  oneListLesson,
  whoTakesOverLesson,
  copyAndRepairLesson,
  ...crashesInGroups,
  bothSidesLesson,
  ...liesInGroups,
  trustNobodyLesson,
  onlyOneSawItLesson,
  collectTheVotesLesson,
]);

/** The built-in agendas, by their length in minutes. That includes joining, a final discussion, and any break. */
export const builtInAgendas: ReadonlyMap<number, Agenda> = new Map([
  [45, shortWorkshop],
  [90, longWorkshop],
]);
