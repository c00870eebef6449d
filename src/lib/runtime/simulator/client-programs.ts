/** Runs a program of a client in a simulated cluster. `room/run-client-program.ts` does the same in a tab. */
import type { Program } from '#protocols/shared/programs/program.ts';
import {
  ProgramRunner,
  healthyDeviceCondition,
  type DeviceCondition,
  type ProgramDevice,
  type ProgramOwner,
} from '#runtime/host/program-runner.ts';
import { SeededRandom } from './random.ts';
import type { Simulation } from './simulation.ts';

/**
 * Starts `program` now, with client number `client`. It shares the pauses and the clock of the machine with that number,
 * if there is one. It survives a crash of the replica, as the client does, and ends when the client vanishes.
 */
export function simulateClientProgram<Input, Output>(
  simulation: Simulation,
  client: number,
  program: Program<Input, Output>,
  owner: ProgramOwner<Output>,
): ProgramRunner<Input, Output> {
  const { queue, clients, options } = simulation;
  const random = new SeededRandom(options.world.seed, `program/${client}/${simulation.events}`);
  const device: ProgramDevice = {
    now: () => queue.now,
    after(ticks, run) {
      let isWanted = true;
      queue.after(ticks, () => {
        if (!isWanted) return false;
        run();
        return true;
      });
      return () => (isWanted = false);
    },
    random: () => random.next() / 2 ** 32,
    send: (command, answer) => clients.call(client, command, answer),
    ended: () => stopFollowing(),
  };
  const runner = new ProgramRunner(program, device, owner);
  const stopFollowing = simulation.afterSteps((step) => {
    if (step.type === 'vanish' && step.client === client) runner.end();
    else if (step.type === 'heal' || step.type.endsWith('freeze') || 'machine' in step) follow();
  });
  const follow = (): void => runner.setCondition(conditionOf(simulation, client));
  follow();
  return runner;
}

function conditionOf({ machines, network }: Simulation, client: number): DeviceCondition {
  const machine = machines[client];
  const isFrozen = network.frozenAt !== null;
  if (!machine) return { ...healthyDeviceCondition, isFrozen };
  const { rate, offsetMs } = machine.deviceClock;
  const drift = Math.max(1, 1_000_000 + machine.driftMillionths) / 1_000_000;
  return { rate: rate * drift, offsetMs, isPaused: machine.isUp && machine.paused, isFrozen };
}
