/** What all acts of the fuzzer share. */
import type { SeededRandom } from '#runtime/simulator/random.ts';
import type { RoomView } from '#ui/screens/room/room-view.ts';
import type { InspectedScreen } from '../../../setup/inspected-app.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import type { FuzzOracle } from '../oracle.ts';

export interface FuzzActionContext {
  readonly room: SimulatedRoom;
  readonly oracle: FuzzOracle;
  readonly person: Person;
  /** The step's number that decides its details. It is the seed of `random`. */
  readonly choice: number;
  /** A second press of the same step draws the same values. */
  readonly random: SeededRandom;
}

export interface FuzzAction {
  /** How often it is drawn, beside the weights of the others. */
  readonly weight: number;
  /** Who does it: the person that the step names, among all or among the facilitators; or `whoever` can, as it finds. */
  readonly by?: 'facilitator' | 'whoever';
  /** The least time until the next step, in ms. */
  readonly lastsMs?: number;
  /** Returns `false` if it is not possible now. It must not wait. */
  run(context: FuzzActionContext): boolean;
  /** Follows the act, while nobody does anything else. It throws a `RoomFailure` if the room breaks a promise. */
  check?(context: Omit<FuzzActionContext, 'random'>): Promise<unknown>;
}

export interface ScreenFuzzContext extends FuzzActionContext {
  /** The screen that the person sees, and what it has drawn last. That may be a bot's. */
  readonly screen: InspectedScreen;
  readonly view: RoomView;
}

/** An act on a member's screen. It is possible unless `press` returns `false`. */
export const screenFuzzAction = (
  weight: number,
  press: (context: ScreenFuzzContext) => unknown,
): FuzzAction => ({
  weight,
  run(context) {
    const screen = context.person.tab.app?.screen as InspectedScreen | null | undefined;
    return screen?.view ? press({ ...context, screen, view: screen.view }) !== false : false;
  },
});

/** An act on a facilitator's own screen. */
export const facilitatorFuzzAction = (
  weight: number,
  press: (context: ScreenFuzzContext) => unknown,
): FuzzAction => ({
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
export function withRandomItem<T>(
  random: SeededRandom,
  list: readonly T[],
  use: (one: T) => unknown,
): boolean {
  return list.length > 0 && use(random.pick(list)) !== false;
}
