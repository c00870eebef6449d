/** The banks of a single-player lesson, whose simulated cluster is River Bank. For rooms, see `../in-room.ts`. */
import { BankClient } from '#features/banks/device/bank-client.ts';
import { lessonAccounts } from '#features/banks/device/bank-client-report.ts';
import { HillBank } from '#features/banks/device/hill-bank.ts';
import type { BankSwitches } from '#features/banks/program/ledger.ts';
import { simulateClientProgram } from '#runtime/simulator/client-programs.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';

/** How long a command takes to Hill Bank and back. */
const roundTripTicks = 40;

/** Returns the client of each account, which belongs to the machine with that number. `river` must run Raft. */
export function simulateLessonBanks(
  river: Simulation,
  switches: BankSwitches,
): readonly BankClient[] {
  const { queue, options } = river;
  const hillBank = new HillBank(options.harness);
  const clientOf = (self: number) =>
    new BankClient({
      self,
      switches,
      roomTime: () => ({ ms: queue.now, errorMs: 0 }),
      run: (program, owner) => simulateClientProgram(river, self, program, owner),
      sendToOtherBank: (command, answer) =>
        queue.after(roundTripTicks, () => {
          const result = hillBank.execute(command, self);
          if (result) answer(result);
          return true;
        }),
    });
  return Array.from({ length: lessonAccounts }, (_, self) => clientOf(self));
}
