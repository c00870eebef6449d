/** What people do in lessons, at the printer and in the hall. */
import { printerGuards } from '#features/printer/device/messages.ts';
import { openPrinter } from '#features/printer/ui/controller.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import {
  screenFuzzAction,
  facilitatorFuzzAction,
  withRandomItem,
  type FuzzAction,
  type FuzzActionContext,
} from './fuzz-action.ts';

const goingThroughMs = 12_000;
const lessonCommands = ['next', 'next', 'next', 'skip', 'back', 'playAgain', 'leave'] as const;

/** Somebody in the hall who looks at the screen. */
export function inHall(
  weight: number,
  press: (guest: Guest, context: FuzzActionContext) => unknown,
): FuzzAction {
  return {
    weight,
    by: 'whoever',
    run(context) {
      const guests = context.room.people.flatMap((person) =>
        person.isLooking && person.guest ? { person, guest: person.guest } : [],
      );
      return withRandomItem(context.random, guests, ({ person, guest }) =>
        press(guest, { ...context, person }),
      );
    },
  };
}

type Guest = NonNullable<FuzzActionContext['person']['guest']>;

export const activityFuzzActions = {
  printer: facilitatorFuzzAction(1, ({ screen, view, random }) => {
    const { printer } = screen.activities;
    if (printer.config) return printer.set(() => null);
    return view.header.phase === 'running' && openPrinter(printer, random.pick(printerGuards));
  }),
  'start a lesson': facilitatorFuzzAction(2, ({ screen, view, random, oracle }) => {
    if (view.split.plan || !screen.lessons) return false;
    const choice = { lesson: random.pick(lessons).id };
    oracle.noteLesson();
    void screen.lessons.controls.dispatch({
      type: 'setOption',
      option: 'isScored',
      isOn: random.chance(500),
    });
    return screen.lessons.controls.dispatch({ type: 'start', choice, holder: null });
  }),
  'lead the lesson': facilitatorFuzzAction(
    8,
    ({ screen: { lessons }, random }) =>
      lessons !== null &&
      lessons.isOn &&
      lessons.controls.dispatch({ type: random.pick(lessonCommands) }),
  ),
  /** Presses *Next* again and again, and closes each vote. */
  'go through the lesson': {
    ...facilitatorFuzzAction(3, ({ screen: { lessons }, person, room }) => {
      if (!lessons?.isOn) return false;
      const press = (): void => {
        const type = lessons.controls.status?.available.includes('closeVote')
          ? 'closeVote'
          : 'next';
        if (person.isLooking && person.screen?.lessons === lessons)
          void lessons.controls.dispatch({ type });
      };
      for (let ms = 0; ms < goingThroughMs; ms += 2_000) room.world.scheduler.after(ms, press);
      return true;
    }),
    lastsMs: goingThroughMs,
  },
  'take part in the lesson': screenFuzzAction(
    4,
    ({ screen: { lessons }, random, oracle, person }) => {
      if (!lessons?.view) return false;
      if (lessons.view.phase !== 'ask') return lessons.press();
      if (lessons.view.question) oracle.script?.noteVote(person, lessons.view.question.turn);
      return lessons.answer(random.between(0, 1));
    },
  ),
  print: screenFuzzAction(2, ({ screen }) => {
    const printClient = screen.activities.printer.instance?.printClient;
    return printClient ? printClient.perform({ type: 'print' }) : false;
  }),
  'write in the hall': inHall(4, (guest, { oracle }) => guest.write(oracle.writes.newPut())),
  'raise a hand': inHall(2, (guest) => guest.raiseHand(!guest.state.isHandRaised)),
  'vote in the hall': inHall(3, (guest, { random, oracle, person }) => {
    const question = guest.state.view.lesson?.question;
    if (!question) return false;
    oracle.script?.noteVote(person, question.turn);
    return guest.vote({ turn: question.turn, answer: random.between(0, 1) });
  }),
} satisfies Record<string, FuzzAction>;
