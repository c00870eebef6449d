/** Runs a program of a client in a member's tab. `simulator/client-programs.ts` does the same in the simulator. */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { Program } from '#protocols/shared/programs/program.ts';
import {
  ProgramRunner,
  type ProgramDevice,
  type ProgramOwner,
} from '#runtime/host/program-runner.ts';
import { SleepDetector } from '#runtime/platform/clock.ts';
import { continuesEpoch } from '#runtime/membership/genesis.ts';
import type { RoomHandle } from './handle.ts';

/**
 * Starts `program` now, with the client of `room`. It follows the device's clock, *Pause* and *Freeze*, and survives
 * a crash of the replica and a new epoch. The caller must end it before the member leaves the room.
 */
export function runClientProgram<Input, Output>(
  room: RoomHandle,
  program: Program<Input, Output>,
  owner: ProgramOwner<Output>,
): ProgramRunner<Input, Output> {
  const { clock, platform } = room;
  /** The callbacks of pending commands, by their request id in this epoch's client. */
  const unanswered = new Map<number, (result: Result) => void>();
  let genesis = room.run?.genesis;
  const sleep = new SleepDetector(clock);
  const device: ProgramDevice = {
    now: () => clock.now(),
    takeMissedTicks: () => sleep.takeMissedMs(),
    after(ms, run) {
      const timer = clock.setTimeout(run, ms);
      return () => clock.clear(timer);
    },
    random: platform.random,
    send(command, answer) {
      if (room.run) unanswered.set(room.run.submit(command), answer);
    },
    ended: () => stopListening(),
  };
  const runner = new ProgramRunner(program, device, owner);
  const follow = (): void =>
    runner.setCondition({
      ...room.controls.device.clock,
      isPaused: room.machine?.condition === 'paused',
      isFrozen: room.isFrozen,
    });
  const stopListening = room.listen((event) => {
    if (event.type === 'changed') follow();
    else if (event.type === 'settled') {
      unanswered.get(event.id)?.(event.result);
      unanswered.delete(event.id);
    } else if (event.type === 'epoch' && event.run.genesis !== genesis) {
      unanswered.clear();
      const isEmpty = !genesis || !continuesEpoch(event.run.genesis, genesis);
      genesis = event.run.genesis;
      runner.onEpoch({ isEmpty });
    }
  });
  follow();
  return runner;
}
