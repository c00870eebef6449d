/** What all acts of the fuzzer share. */
import type { Random } from '#runtime/simulator/random.ts';
import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
import type { RoomView } from '#ui/screens/room/view.ts';
import type { Classroom } from '../../classroom.ts';
import type { Person } from '../../person.ts';
import type { Ledger } from '../ledger.ts';

export interface ActContext {
  readonly room: Classroom;
  readonly ledger: Ledger;
  readonly person: Person;
  /** A second press of the same step draws the same values. */
  readonly random: Random;
}

export interface Act {
  /** How often it is drawn, beside the weights of the others. */
  readonly weight: number;
  /** Who does it: the person that the step names, among all or among the facilitators; or `whoever` can, as it finds. */
  readonly by?: 'facilitator' | 'whoever';
  /** The least time until the next step, in ms. */
  readonly lastsMs?: number;
  /** Returns `false` if it is not possible now. It must not wait. */
  run(context: ActContext): boolean;
}

export interface ScreenContext extends ActContext {
  /** The screen that the person sees, and what it has drawn last. That may be a bot's. */
  readonly screen: RoomScreen;
  readonly view: RoomView;
}

/** An act on a member's screen. It is possible unless `press` returns `false`. */
export const onScreen = (weight: number, press: (context: ScreenContext) => unknown): Act => ({
  weight,
  run(context) {
    const screen = context.person.tab.app?.screen;
    return screen?.view ? press({ ...context, screen, view: screen.view }) !== false : false;
  },
});

/** An act on a facilitator's own screen. */
export const order = (weight: number, press: (context: ScreenContext) => unknown): Act => ({
  weight,
  by: 'facilitator',
  run(context) {
    const { screen, view } = context.person;
    return screen && view?.header.facilitator
      ? press({ ...context, screen, view }) !== false
      : false;
  },
});

/** Calls `use` with one of `list`; `false` if that is empty. */
export function withOne<T>(random: Random, list: readonly T[], use: (one: T) => unknown): boolean {
  return list.length > 0 && use(random.pick(list)) !== false;
}
