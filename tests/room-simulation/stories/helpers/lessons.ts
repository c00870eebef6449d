/** Leads lessons and takes part in them. Each function calls what the component of that button calls. */
import { expect } from 'vitest';
import type { LecturerCommand, StepCommand } from '#features/workshop/lessons/commands.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { invitationToRemote } from '#ui/base/addresses/room-name.ts';
import type { LessonChoice } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import type { LessonPlan } from '#features/workshop/in-room/conducting.ts';
import type { LessonView } from '#features/workshop/ui/lessons/view.ts';
import { sceneSentences } from '#ui/cluster/scene/words.ts';
import { present } from '../../../setup/present.ts';
import type { Classroom } from '../../classroom.ts';
import type { Person } from '../../person.ts';
import { screenOn } from './screen.ts';
import { expectWithin, screensMsMax, waitFor } from './story.ts';

/** Time for the longest step of a lesson. */
const stepMsMax = 60_000;

export const lessonsOf = ({ screen }: Person) => present(screen).lessons;

/** The lesson's slide on the screen of a member; `null` on any other screen, such as the summary or a remote. */
export const slideOn = (person: Person): LessonView | null =>
  screenOn(person) === 'lesson' ? lessonsOf(person).view : null;

export const questionOn = (person: Person) => slideOn(person)?.question?.text;

/** The held picture of a result, in the words that a screen reader gets. Empty without one. */
export function pictureOn(person: Person): string {
  const scene = slideOn(person)?.scene;
  return scene ? sceneSentences(scene).join(' ') : '';
}

/** `1 of 2`: how many have answered. A slide says it, and so does a remote. */
export function turnoutOn(person: Person): string {
  const progress = (screenOn(person) === 'remote' ? lessonsOf(person).view : slideOn(person))
    ?.progress;
  return progress ? `${progress.answered} of ${progress.voters}` : '';
}

/** The answers that have votes below a result, with their counts. */
export function votesOn(person: Person) {
  const { answers, right } = present(slideOn(person)?.poll);
  return answers
    .map(({ text, count }, i) => ({ text, count, isRight: i === right }))
    .filter(({ count }) => count > 0);
}

/** The founder chooses *Be a screen*. */
export async function beWall(room: Classroom): Promise<void> {
  present(room.founder.screen).becomeSeatless();
  await room.pass(500);
}

/** Gives a command, and resolves to why it did nothing; empty if it was obeyed. */
export async function tryCommand(room: Classroom, lecturer: Person, command: LecturerCommand) {
  const { lead } = lessonsOf(lecturer);
  let outcome: { readonly why: string } | undefined;
  void lead.give(command).then(() => (outcome = lead.ignored ?? { why: '' }));
  return (await waitFor(room, screensMsMax, () => outcome)).why;
}

/** Gives a command, which must be obeyed. */
export async function give(room: Classroom, lecturer: Person, command: LecturerCommand) {
  expect(await tryCommand(room, lecturer, command)).toBe('');
}

/** Starts a lesson, or an item of an agenda. */
export function start(
  room: Classroom,
  lecturer: Person,
  what: Lesson | LessonChoice,
  plan: Partial<LessonPlan> = {},
): Promise<void> {
  const choice = 'steps' in what ? { lesson: what.id } : what;
  const plain = { isScored: false, isByName: false, holder: null };
  return give(room, lecturer, { type: 'start', choice, ...plain, ...plan });
}

/** Waits until the lecturer's main button has `label`, and can be pressed. */
export function waitForNext(room: Classroom, lecturer: Person, label: string): Promise<void> {
  const button = () => {
    const desk = lecturer.screen?.lessons.lead.desk;
    return [desk?.next, desk?.wait];
  };
  return expectWithin(room, stepMsMax, button, [label, null]);
}

/** Presses the lecturer's main button once for each of `labels`. */
export async function goOn(room: Classroom, lecturer: Person, ...labels: readonly string[]) {
  for (const label of labels) {
    await waitForNext(room, lecturer, label);
    await give(room, lecturer, { type: 'next' });
  }
}

/** Waits until the lecturer's screen offers one of the smaller buttons, and presses it. */
export async function choose(room: Classroom, lecturer: Person, type: StepCommand): Promise<void> {
  await waitFor(room, screensMsMax, () => {
    const desk = lecturer.screen?.lessons.lead.desk;
    return desk?.isSettled && desk.offers.includes(type);
  });
  await give(room, lecturer, { type });
}

/** Closes the open vote without waiting for anybody, and goes on. */
export async function skipVote(room: Classroom, lecturer: Person): Promise<void> {
  await choose(room, lecturer, 'closeVote');
  await goOn(room, lecturer, 'Go on');
}

/** Waits for an open question that has this answer, presses it, and waits until it is counted. */
export async function vote(room: Classroom, voter: Person, text: string): Promise<void> {
  const { answer } = await waitFor(room, stepMsMax, () => {
    const slide = slideOn(voter);
    return slide?.phase === 'ask' && slide.question?.answers.find((one) => one.text === text);
  });
  lessonsOf(voter).answer(answer);
  await waitFor(room, screensMsMax, () => {
    const own = slideOn(voter)?.own;
    return own?.chosen === answer && own.isCounted;
  });
}

/** Waits until it is the turn of `player`, and presses the button. Resolves to its label. */
export async function act(room: Classroom, player: Person): Promise<string> {
  const label = await waitFor(room, stepMsMax, () => slideOn(player)?.own?.button);
  lessonsOf(player).press();
  return label;
}

/** Waits until the screen of `viewer` shows the result of `step`, and resolves to its slide. */
export function waitForResult(room: Classroom, viewer: Person, step: number): Promise<LessonView> {
  return waitFor(room, stepMsMax, () => {
    const slide = slideOn(viewer);
    return slide?.phase === 'result' && slide.step === step && slide;
  });
}

/** A new phone opens the address in the wall's QR code, and the founder confirms it. */
export async function pairRemote(room: Classroom): Promise<Person> {
  const pairing = () => room.founder.view?.header.facilitation.pairing;
  room.orders.offerPairing();
  const code = await waitFor(room, screensMsMax, () => {
    const offer = pairing();
    return offer?.step === 'offering' && offer.code;
  });
  const remote = room.invite();
  remote.link = invitationToRemote(remote.link);
  remote.tab.navigate(remote.link);
  await waitFor(room, screensMsMax, () => remote.guest ?? remote.screen);
  remote.guest?.askPairing(code);
  const screen = await waitFor(room, screensMsMax, () => remote.screen);
  screen.lessons.lead.beRemote(true);
  screen.orders.askPairing(code);
  await expectWithin(room, screensMsMax, () => pairing()?.step, 'confirming');
  void room.orders.confirmPairing();
  await waitFor(room, screensMsMax, () => screen.lessons.lead.desk);
  return remote;
}
