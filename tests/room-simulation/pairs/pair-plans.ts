/** Plans for the fuzzer that are listed, and not drawn: all pairs of faults in a demo. */
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { FuzzActionName } from '../fuzzer/acts/index.ts';
import { menuLengthOf } from '../fuzzer/first-lie-check.ts';
import type { FuzzPlan, FuzzStep } from '../fuzzer/plan.ts';

export interface PairOptions {
  readonly protocol: RoomProtocolName;
  /** Each has a tab. */
  readonly seats: number;
  readonly seed: number;
  /** From the first fault to the next press. */
  readonly pauseMs: number;
}

function step(act: FuzzActionName, details: Partial<FuzzStep> = {}): FuzzStep {
  return { act, who: 0, choice: 0, isDouble: false, pauseMs: 0, ...details };
}

function demoPlan({ protocol, seats, seed }: PairOptions, steps: readonly FuzzStep[]): FuzzPlan {
  const people = Array.from({ length: seats }, () => ({}));
  return {
    seed,
    setup: {
      protocol,
      people,
      bots: 0,
      pace: 'wifi',
      switches: [],
      keepWriting: true,
      beginning: 'demo',
      venue: 'ideal',
      isSlow: false,
    },
    steps: [...steps, step('read the screens'), step('undo'), step('expect an answer')],
    script: null,
  };
}

/**
 * Every ordered pair of four faults at each seat and one partition: with the first still on, and undone. After each
 * first fault, the second tab also presses three buttons of the first seat.
 */
export function faultPairPlans(options: PairOptions): readonly FuzzPlan[] {
  const { seats, pauseMs } = options;
  const acts = ['crash', 'cut', 'close', 'lie from the menu'] as const;
  const atSeats = acts.flatMap((act) =>
    Array.from({ length: seats }, (_, who) => step(act, { who })),
  );
  // A deputy presses it, because a step of the founder would reopen her tab.
  const faults = [...atSeats, step('press partition', { who: 1 })];
  const giveDock = step('give the dock', { who: 1, choice: 0 });
  const atDock = ['crash at the dock', 'cut at the dock', 'lie at the dock'] as const;
  return faults.flatMap((first) => [
    ...faults.flatMap((second) => [
      demoPlan(options, [{ ...first, pauseMs }, second]),
      demoPlan(options, [{ ...first, pauseMs }, step('undo'), second]),
    ]),
    ...atDock.map((act) => demoPlan(options, [{ ...first, pauseMs }, giveDock, step(act)])),
  ]);
}

/** Each lie of the menu, by the first leader and by the next. The other one crashes after *Stop lying*, or before the lie. */
export function formerLiarPlans(options: PairOptions): readonly FuzzPlan[] {
  const { protocol, pauseMs } = options;
  const places = Array.from({ length: menuLengthOf(protocol) }, (_, place) => place);
  return places.flatMap((choice) =>
    [0, 1].flatMap((who) => {
      const lie = step('lie from the menu', { who, choice, pauseMs });
      // While a lie is on, its button is *Stop lying*.
      const stop = step('lie', { who, pauseMs: 1_000 });
      const crash = step('crash', { who: 1 - who });
      return [demoPlan(options, [lie, stop, crash]), demoPlan(options, [crash, lie, stop])];
    }),
  );
}
