/** Leads lessons and takes part in them. Each function calls what the component of that button calls. */
import { expect } from 'vitest';
import type {
  LecturerCommand,
  StepCommand,
  WorkshopOptions,
} from '#features/workshop/lessons/runner/commands.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { remoteInvitationUrl } from '#ui/base/addresses/invitation-params.ts';
import type { LessonChoice } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import type { LessonView } from '#features/workshop/ui/lessons/view.ts';
import { describeScene } from '#ui/cluster/scene/scene-text.ts';
import { allFeaturePanelUis } from '#features/workshop/ui/lessons/panel-uis.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { screenOn, sessionOf } from './screen.ts';
import { expectWithin, screenWaitMsMax, waitFor } from './story.ts';

/** Time for the longest step of a lesson. */
const stepMsMax = 60_000;

export const roomLessonsOf = ({ screen }: Person) => present(screen?.lessons);

/** Waits until the code of lessons has loaded on this person's screen. */
export const waitForLessons = (room: SimulatedRoom, person: Person) =>
  waitFor(room, screenWaitMsMax, () => person.screen?.lessons);

/** The lesson's slide on the screen of a member; `null` on any other screen, such as the summary or a remote. */
export const slideOn = (person: Person): LessonView | null =>
  screenOn(person) === 'lesson' ? roomLessonsOf(person).view : null;

export const questionOn = (person: Person) => slideOn(person)?.question?.text;

/** The picture of the slide, live or held, in the words that a screen reader gets. Empty without one. */
export function resultPictureTextOn(person: Person): string {
  const scene = slideOn(person)?.scene;
  return scene ? describeScene(scene, allFeaturePanelUis).join(' ') : '';
}

/** `1 of 2`: how many have answered. A slide says it, and so does a remote. */
export function turnoutTextOn(person: Person): string {
  const progress = (screenOn(person) === 'remote' ? roomLessonsOf(person).view : slideOn(person))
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

/** The founder chooses *Wall screen*. */
export async function becomeWall(room: SimulatedRoom): Promise<void> {
  present(room.founder.screen).seatChoice.choose(false);
  await room.pass(500);
}

/** Gives a command, and resolves to why it did nothing; empty if it was obeyed. */
export async function tryLecturerCommand(
  room: SimulatedRoom,
  lecturer: Person,
  command: LecturerCommand,
) {
  const { controls } = await waitForLessons(room, lecturer);
  let outcome: { readonly why: string } | undefined;
  void controls.dispatch(command).then(() => (outcome = controls.ignored ?? { why: '' }));
  return (await waitFor(room, screenWaitMsMax, () => outcome)).why;
}

/** Gives a command, which must be obeyed. */
export async function giveLecturerCommand(
  room: SimulatedRoom,
  lecturer: Person,
  command: LecturerCommand,
) {
  expect(await tryLecturerCommand(room, lecturer, command)).toBe('');
}

/** Ticks an option under *Lessons*. */
export const tickOption = (room: SimulatedRoom, lecturer: Person, option: keyof WorkshopOptions) =>
  giveLecturerCommand(room, lecturer, { type: 'setOption', option, isOn: true });

/** Ticks the options of `plan`, and starts a lesson or an item of an agenda. */
export async function startLesson(
  room: SimulatedRoom,
  lecturer: Person,
  what: Lesson | LessonChoice,
  plan: Partial<WorkshopOptions> & { readonly holder?: MemberId | null } = {},
): Promise<void> {
  const choice = 'steps' in what ? { lesson: what.id } : what;
  if (plan.isScored) await tickOption(room, lecturer, 'isScored');
  if (plan.isByName) await tickOption(room, lecturer, 'isByName');
  await giveLecturerCommand(room, lecturer, { type: 'start', choice, holder: plan.holder ?? null });
}

/** Waits until the lecturer's main button has `label`, and can be pressed. */
export function waitForNextButton(
  room: SimulatedRoom,
  lecturer: Person,
  label: string,
): Promise<void> {
  const button = () => {
    const status = lecturer.screen?.lessons?.controls.status;
    return [status?.next, status?.nextRefusal];
  };
  return expectWithin(room, stepMsMax, button, [label, null]);
}

/** Presses the lecturer's main button once for each of `labels`. */
export async function pressNext(
  room: SimulatedRoom,
  lecturer: Person,
  ...labels: readonly string[]
) {
  for (const label of labels) {
    await waitForNextButton(room, lecturer, label);
    await giveLecturerCommand(room, lecturer, { type: 'next' });
  }
}

/** Waits until the lecturer's screen offers one of the smaller buttons, and presses it. */
export async function pressStepCommand(
  room: SimulatedRoom,
  lecturer: Person,
  type: StepCommand,
): Promise<void> {
  await waitFor(room, screenWaitMsMax, () => {
    const status = lecturer.screen?.lessons?.controls.status;
    return status?.isSettled && status.available.includes(type);
  });
  await giveLecturerCommand(room, lecturer, { type });
}

/** Closes the open vote without waiting for anybody, and goes on. */
export async function skipVote(room: SimulatedRoom, lecturer: Person): Promise<void> {
  await pressStepCommand(room, lecturer, 'closeVote');
  await pressNext(room, lecturer, 'Go on');
}

/** Waits for an open question that has this answer, presses it, and waits until it is counted. */
export async function castVote(room: SimulatedRoom, voter: Person, text: string): Promise<void> {
  const { answer } = await waitFor(room, stepMsMax, () => {
    const slide = slideOn(voter);
    return slide?.phase === 'ask' && slide.question?.answers.find((one) => one.text === text);
  });
  roomLessonsOf(voter).answer(answer);
  await waitFor(room, screenWaitMsMax, () => {
    const own = slideOn(voter)?.own;
    return own?.chosen === answer && own.isCounted;
  });
}

/** Waits until it is the turn of `player`, and presses the button. Resolves to its label. */
export async function playTurn(room: SimulatedRoom, player: Person): Promise<string> {
  const label = await waitFor(room, stepMsMax, () => slideOn(player)?.own?.button);
  roomLessonsOf(player).press();
  return label;
}

/** Waits until the screen of `viewer` shows the result of `step`, and resolves to its slide. */
export function waitForResult(
  room: SimulatedRoom,
  viewer: Person,
  step: number,
): Promise<LessonView> {
  return waitFor(room, stepMsMax, () => {
    const slide = slideOn(viewer);
    return slide?.phase === 'result' && slide.step === step && slide;
  });
}

/** The founder presses *Lead from your phone*. Resolves to the code on her screen. */
export function offerPairing(room: SimulatedRoom): string {
  room.facilitatorActions.offerPairing();
  const { state } = sessionOf(room.founder).config.pairing;
  return present(state.step === 'offering' ? state.code : null);
}

/** A new phone opens the address in the wall's QR code, and the founder confirms the number that it shows. */
export async function pairRemote(room: SimulatedRoom, code = offerPairing(room)): Promise<Person> {
  const remote = room.invite();
  remote.link = remoteInvitationUrl(remote.link);
  remote.tab.navigate(remote.link);
  const device = await waitFor(
    room,
    screenWaitMsMax,
    () => remote.guest ?? remote.screen?.facilitatorActions,
  );
  device.askPairing(code);
  const number = await waitFor(room, screenWaitMsMax, () => {
    const pairing = remote.guest?.state.pairing ?? remote.view?.header.facilitation.pairing;
    return pairing?.step === 'comparing' && pairing.number;
  });
  void room.facilitatorActions.confirmPairing(number);
  const screen = await waitFor(room, screenWaitMsMax, () => remote.screen);
  screen.seatChoice.setRemote(true);
  await waitFor(room, screenWaitMsMax, () => screen.lessons?.controls.status);
  return remote;
}
