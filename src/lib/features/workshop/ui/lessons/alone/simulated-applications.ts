/** The application of a simulated cluster. `in-room/room-applications.ts` is its counterpart for a room. */
import type { PrinterStatusBoard } from '#features/printer/device/messages.ts';
import {
  bankApplicationClient,
  printerApplicationClient,
  type ApplicationClient,
  type ApplicationSettings,
} from '#features/workshop/lessons/applications/applications.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';

export interface SimulatedApplication {
  clientOf(machine: number): ApplicationClient | null;
  board?(): PrinterStatusBoard;
  /** Must be called with every event of the cluster's trace. */
  onEvent?(event: TraceEvent<unknown, unknown>): void;
}

/**
 * Starts an application on a simulated cluster. The cluster must not have executed any command yet, and must have one
 * more client than it has machines.
 */
export type ApplicationOpener = (simulation: Simulation) => SimulatedApplication;

/** Loads the code that opens the cluster's application. Resolves to `null` for a cluster without one. */
export async function loadSimulatedApplication({
  printer: guard,
  banks,
}: ApplicationSettings): Promise<ApplicationOpener | null> {
  if (banks) {
    const { simulateLessonBanks } = await import('#features/banks/simulation/lesson-banks.ts');
    return (simulation) => {
      const clients = simulateLessonBanks(simulation, banks);
      return { clientOf: (machine) => bankApplicationClient(clients[machine]) };
    };
  }
  if (!guard) return null;
  const { SimulatedPrinting } = await import('#features/printer/simulation/simulated-printing.ts');
  return (simulation) => {
    const switches = { guard, waitsAtRandom: true };
    const printing = new SimulatedPrinting(simulation, {
      people: simulation.machines.length,
      switches,
    });
    return {
      clientOf: (machine) => printerApplicationClient(printing.printClients[machine]),
      board: () => printing.printServer.board,
      onEvent: (event) => printing.onEvent(event),
    };
  };
}
