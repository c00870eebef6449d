/** All lessons, in the order of their chapters, and the agendas of workshops. */
import { itemLesson } from '../agenda-lesson.ts';
import { agendaVersion, type Agenda } from '../agenda.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonRun } from '../messages.ts';
import { aNewDisk } from './crashes/a-new-disk.ts';
import { alwaysOpen } from './basics/always-open.ts';
import { bothSides } from './basics/both-sides.ts';
import { deadOrSlow } from './basics/dead-or-slow.ts';
import { emptyDisk } from './crashes/empty-disk.ts';
import { emptySeat } from './byzantine/empty-seat.ts';
import { findItInThePaper } from './practice/find-it-in-the-paper.ts';
import { findTheLiar } from './byzantine/find-the-liar.ts';
import { fourCompanies } from './practice/four-companies.ts';
import { freshReads } from './practice/fresh-reads.ts';
import { halfAWrite } from './practice/half-a-write.ts';
import { iAmHealthy } from './practice/i-am-healthy.ts';
import { fortyThreeSeconds } from './incidents/forty-three-seconds.ts';
import { musicalChairs } from './incidents/musical-chairs.ts';
import { sydney } from './incidents/sydney.ts';
import { theDiskThatLied } from './incidents/the-disk-that-lied.ts';
import { theSlowClock } from './incidents/the-slow-clock.ts';
import { theStorm } from './incidents/the-storm.ts';
import { isItFinal } from './byzantine/is-it-final.ts';
import { keepThemFromDeciding } from './basics/keep-them-from-deciding.ts';
import { lockedIn } from './practice/locked-in.ts';
import { noAnswerYet } from './basics/no-answer-yet.ts';
import { nobodyToSlowDown } from './randomized/nobody-to-slow-down.ts';
import { oneCoinForAll } from './randomized/one-coin-for-all.ts';
import { oneLiar } from './byzantine/one-liar.ts';
import { oneList } from './basics/one-list.ts';
import { onlyOneSawIt } from './byzantine/only-one-saw-it.ts';
import { patchNight } from './practice/patch-night.ts';
import { powerCut } from './basics/power-cut.ts';
import { threeCustomers } from './practice/three-customers.ts';
import { threeOfFive } from './crashes/three-of-five.ts';
import { tossForIt } from './randomized/toss-for-it.ts';
import { twoAreLeft } from './crashes/two-are-left.ts';
import { twoLedgers } from './byzantine/two-ledgers.ts';
import { twoStubbornProposers } from './crashes/two-stubborn-proposers.ts';
import { whatALeaderSaves } from './crashes/what-a-leader-saves.ts';
import { whoCounts } from './basics/who-counts.ts';
import { whoHasThePrinter } from './practice/who-has-the-printer.ts';
import { whoIsHere } from './practice/who-is-here.ts';
import { whoTakesOver } from './crashes/who-takes-over.ts';
import { whoTalks } from './byzantine/who-talks.ts';
import { whomDoYouBelieve } from './byzantine/whom-do-you-believe.ts';
import { whoseLog } from './crashes/whose-log.ts';
import { whoseValueWins } from './crashes/whose-value-wins.ts';

export const lessons: readonly Lesson[] = [
  whoCounts,
  oneList,
  noAnswerYet,
  keepThemFromDeciding,
  bothSides,
  alwaysOpen,
  deadOrSlow,
  powerCut,
  whoseValueWins,
  twoStubbornProposers,
  whatALeaderSaves,
  whoTakesOver,
  threeOfFive,
  twoAreLeft,
  aNewDisk,
  whoseLog,
  emptyDisk,
  oneLiar,
  whomDoYouBelieve,
  findTheLiar,
  onlyOneSawIt,
  twoLedgers,
  isItFinal,
  emptySeat,
  whoTalks,
  tossForIt,
  oneCoinForAll,
  nobodyToSlowDown,
  freshReads,
  patchNight,
  halfAWrite,
  whoHasThePrinter,
  whoIsHere,
  fourCompanies,
  lockedIn,
  iAmHealthy,
  fortyThreeSeconds,
  musicalChairs,
  theStorm,
  theDiskThatLied,
  theSlowClock,
  sydney,
  threeCustomers,
  findItInThePaper,
];

export const lessonNamed = (id: string | undefined): Lesson | undefined =>
  lessons.find((one) => one.id === id);

/** The lesson that `run` plays; `undefined` if this version does not have it. */
export const lessonOf = (run: LessonRun | null | undefined): Lesson | undefined =>
  run?.item ? itemLesson(run.lesson, run.item) : lessonNamed(run?.lesson);

const agendaOf = (title: string, planned: readonly Lesson[]): Agenda => ({
  version: agendaVersion,
  title,
  items: planned.map(({ id }) => ({ type: 'lesson', id })),
});

/** By their minutes, which include joining, a last round of talk, and in the long one a break. */
export const agendas: ReadonlyMap<number, Agenda> = new Map([
  [45, agendaOf('Workshop of 45 minutes', [oneList, whoTakesOver, twoAreLeft, bothSides, oneLiar])],
  [
    90,
    agendaOf('Workshop of 90 minutes', [
      oneList,
      whoTakesOver,
      twoAreLeft,
      keepThemFromDeciding,
      bothSides,
      freshReads,
      oneLiar,
      findTheLiar,
      onlyOneSawIt,
      fourCompanies,
    ]),
  ],
]);
