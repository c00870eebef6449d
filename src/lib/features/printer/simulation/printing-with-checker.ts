/** Connects the simulated print clients and server to their invariant checker. A violation ends the run. */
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
  // `made` is still `null` during each watch's first update, which is empty and arrives inside the constructor.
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
