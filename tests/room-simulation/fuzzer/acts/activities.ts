/** What people do in lessons, at the printer and in the hall. */
import { guards } from '#features/printer/device/messages.ts';
import { openPrinter } from '#features/printer/ui/controller.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { onScreen, order, withOne, type Act, type ActContext } from './act.ts';

const goingThroughMs = 12_000;
const lessonCommands = ['next', 'next', 'next', 'skip', 'back', 'playAgain', 'leave'] as const;

/** Somebody in the hall who looks at the screen. */
function inHall(weight: number, press: (guest: Guest, context: ActContext) => unknown): Act {
  return {
    weight,
    by: 'whoever',
    run(context) {
      const guests = context.room.people.flatMap(
        ({ guest, isLooking }) => (isLooking && guest) || [],
      );
      return withOne(context.random, guests, (guest) => press(guest, context));
    },
  };
}

type Guest = NonNullable<ActContext['person']['guest']>;

export const activityActs = {
  printer: order(1, ({ screen, view, random }) => {
    const { printer } = screen.activities;
    if (printer.config) return printer.set(() => null);
    return view.header.phase === 'running' && openPrinter(printer, random.pick(guards));
  }),
  'start a lesson': order(2, ({ screen, random, ledger }) => {
    const choice = { lesson: random.pick(lessons).id };
    ledger.noteLesson();
    const isScored = random.chance(500);
    return screen.lessons.lead.give({
      type: 'start',
      choice,
      isScored,
      isByName: false,
      holder: null,
    });
  }),
  'lead the lesson': order(
    8,
    ({ screen: { lessons }, random }) =>
      lessons.isOn && lessons.lead.give({ type: random.pick(lessonCommands) }),
  ),
  /** Presses *Next* again and again, and closes each vote. */
  'go through the lesson': {
    ...order(3, ({ screen: { lessons }, person, room }) => {
      if (!lessons.isOn) return false;
      const press = (): void => {
        const type = lessons.lead.desk?.offers.includes('closeVote') ? 'closeVote' : 'next';
        if (person.isLooking && person.screen?.lessons === lessons)
          void lessons.lead.give({ type });
      };
      for (let ms = 0; ms < goingThroughMs; ms += 2_000) room.world.scheduler.after(ms, press);
      return true;
    }),
    lastsMs: goingThroughMs,
  },
  'take part in the lesson': onScreen(4, ({ screen: { lessons }, random }) => {
    if (!lessons.view) return false;
    return lessons.view.phase === 'ask' ? lessons.answer(random.between(0, 1)) : lessons.press();
  }),
  print: onScreen(2, ({ screen }) => {
    const desk = screen.activities.printer.instance?.desk;
    return desk ? desk.perform({ type: 'print' }) : false;
  }),
  'write in the hall': inHall(4, (guest, { ledger }) =>
    guest.write({ key: ledger.newKey(), value: 'x' }),
  ),
  'raise a hand': inHall(2, (guest) => guest.raiseHand(!guest.state.isHandRaised)),
  'vote in the hall': inHall(3, (guest, { random }) => {
    const question = guest.state.view.lesson?.question;
    return question ? guest.vote({ turn: question.turn, answer: random.between(0, 1) }) : false;
  }),
} satisfies Record<string, Act>;
