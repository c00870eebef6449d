/** Print clients and a print server under their checker. A violation ends the run, like one of the protocol. */
import { timeToLiveOf } from '#features/printer/program/text.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { PrintingChecker } from './checker.ts';
import { SimulatedPrinting, type PrintingOptions } from './printing.ts';

export interface CheckedPrinting {
  readonly printing: SimulatedPrinting;
  readonly checker: PrintingChecker;
}

export function checkedPrinting(simulation: Simulation, options: PrintingOptions): CheckedPrinting {
  const checker = new PrintingChecker(simulation, options.ttl ?? timeToLiveOf(simulation.timing));
  // The first update of a watch comes while the clients are made, and is empty.
  let made: SimulatedPrinting | null = null;
  made = new SimulatedPrinting(simulation, {
    ...options,
    onAnswer: () => checker.checkHolders(made?.desks ?? []),
    onKept(memory) {
      if (made?.switches.guard === 'fencing') checker.checkPaper(memory);
    },
    onWatched(person, events) {
      const desk = made?.desks[person];
      // A liar's store may have anything.
      if (desk && !simulation.isFaulty(simulation.idOf(person))) checker.checkWatch(desk, events);
    },
  });
  return { printing: made, checker };
}
