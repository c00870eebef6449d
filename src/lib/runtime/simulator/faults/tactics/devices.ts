/** Tactics for the faults that users can set on their own devices: wrong clocks and faulty disks (CK1, DK1). */
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import {
  clockOffsetsMs,
  clockRates,
  accurateClock,
} from '#protocols/shared/contract/device-clock.ts';
import { lyingDisk, slowDisk } from '#protocols/shared/contract/disk-fault.ts';
import type { TacticContext } from './tactic-context.ts';

/** Repeatedly applies a setting to a random machine, and resets it a few timeouts later. */
function setAndReset(
  context: TacticContext,
  draw: (machine: number) => readonly [set: ScriptAction, reset: ScriptAction],
): void {
  const { random, timeout, planner, machines } = context;
  const lasts = random.pick([1, 4]) * timeout;
  context.repeat(random.pick([2, 8]) * timeout, (at) => {
    const [set, reset] = draw(random.pick(machines));
    planner.add({ ...set, at });
    planner.add({ ...reset, at: at + 1 + random.exponential(lasts) });
    return at;
  });
}

/** Gives clocks random rates and offsets. Without consensus, the offset decides which write wins. */
export function wrongClocksTactic(context: TacticContext): void {
  const { random } = context;
  setAndReset(context, (machine) => {
    const clock = { rate: random.pick(clockRates), offsetMs: random.pick(clockOffsetsMs) };
    return [
      { type: 'clock', machine, clock },
      { type: 'clock', machine, clock: accurateClock },
    ];
  });
}

/** Slow and lying disks. `run.ts` lets a crash lose acknowledged writes only where the protocol tolerates that (DK3). */
export function faultyDisksTactic(context: TacticContext): void {
  const { random, timeout } = context;
  setAndReset(context, (machine) => {
    const disk = random.chance(500) ? lyingDisk : slowDisk(random.between(1, timeout));
    return [
      { type: 'disk', machine, disk },
      { type: 'disk', machine, disk: null },
    ];
  });
}
