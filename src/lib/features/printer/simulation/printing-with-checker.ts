/** Print clients and a print server under their checker. A violation ends the run, like one of the protocol. */
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { PrintingChecker } from './checker.ts';
import {
  SimulatedPrinting,
  simulatedTimeToLiveOf,
  type SimulatedPrintingOptions,
} from './simulated-printing.ts';

export interface PrintingWithChecker {
  readonly printing: SimulatedPrinting;
  readonly checker: PrintingChecker;
}

export function createPrintingWithChecker(
  simulation: Simulation,
  options: SimulatedPrintingOptions,
): PrintingWithChecker {
  const ttl = options.ttl ?? simulatedTimeToLiveOf(simulation);
  const checker = new PrintingChecker(simulation, ttl.full);
  // The first update of a watch comes while the clients are made, and is empty.
  let made: SimulatedPrinting | null = null;
  made = new SimulatedPrinting(simulation, {
    ...options,
    onAnswer: () => checker.checkHolders(made?.printClients ?? []),
    onSaved(state) {
      if (made?.switches.guard === 'fencing') checker.checkPaper(state);
    },
    onWatched(person, events) {
      const printClient = made?.printClients[person];
      // Skip faulty replicas, whose stores may contain anything.
      if (printClient && !simulation.isFaulty(simulation.idOf(person)))
        checker.checkWatch(printClient, events);
    },
  });
  return { printing: made, checker };
}
