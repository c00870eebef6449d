/** What a print client and the print server need of the tab or the simulated device that they run on. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LockRules } from '#features/printer/program/rules.ts';
import { printerLockKey, sessionKeyPrefix } from '#features/printer/program/lock-encoding.ts';
import type { TimeToLive } from '#features/printer/program/time-to-live.ts';
import type { Program } from '#protocols/shared/programs/program.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import type { PrinterSwitches } from './messages.ts';

/** A driver calls `tick` of each print client and server this often, in true ms. */
export const printerTickMs = 250;

/** The key prefixes that a driver watches in the device's replica. It passes the updates to each `lockView`. */
export const lockWatchKeyPrefixes: readonly string[] = [printerLockKey, sessionKeyPrefix];

export interface PrintingDevice {
  readonly self: MemberId;
  readonly rules: LockRules;
  /** The time to live of locks and sessions in the current epoch. */
  readonly ttl: () => TimeToLive;
  /** The real time in ms, without clock faults. It must keep increasing across page loads. */
  now(): number;
  /** Returns a uniform random number in [0, 1). */
  random(): number;
  epoch(): number;
  /** The members with a replica. Only they have sessions, so there are at most 31. */
  seats(): readonly MemberId[];
  switches(): PrinterSwitches;
  run<Input, Output>(
    program: Program<Input, Output>,
    output: (output: Output) => void,
  ): ProgramRunner<Input, Output>;
}
