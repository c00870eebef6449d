/**
 * A program of a client, such as a lock or a transfer. Like a core, it is pure: events go in, and effects come out. It
 * uses the store only through its ordinary commands, so it runs under every protocol with a log.
 */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type { StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';

/** The commands that a program may send. Even a `get` goes through the log. */
export type ProgramCommand = Extract<StoreCommand, { readonly op: 'get' | 'cas' }>;

/** Replaces a guest's value that is too long to be named in a `cas` (`limits.roomCommandBytesMax`). */
export type OverwriteCommand = Extract<StoreCommand, { readonly op: 'put' }>;

/** The clocks and the randomness that a program gets at each step. */
export interface StepContext {
  /**
   * The device's clock, from 0 at the program's start. It follows the rate that a person has set, never goes back, runs
   * on during a pause, and stands still during a freeze (CK2, CK5).
   */
  readonly now: Ticks;
  /** The time of day in ms, with the offset that a person has set (CK1). It may jump, so no timer should depend on it. */
  readonly timeOfDay: number;
  /** Uniform in [0, 1), and new at each step. */
  readonly random: number;
}

/** An event for a program. `Input` is the type of the commands from its user, or from another part of its device. */
export type ProgramEvent<Input> =
  /** The first event. A program has no disk: after a reload, a new one starts. */
  | { readonly type: 'start' }
  | { readonly type: 'input'; readonly input: Input }
  /** The result of a `send`, delivered at most once. The client retries until it gets one, which may never happen. */
  | { readonly type: 'answer'; readonly id: number; readonly result: Result }
  | { readonly type: 'timer'; readonly timer: string }
  /**
   * {@link StepContext.now} has missed `ticks`, because the device slept. A wall clock that was set forward looks the same,
   * so a program may shorten its own lease, but must not expire another's.
   */
  | { readonly type: 'slept'; readonly ticks: Ticks }
  /**
   * The device's own cluster has a new epoch. Its unanswered commands get no answer, and may or may not have executed.
   * `isEmpty`: the epoch did not carry the data, or the device has missed the epoch before it.
   */
  | { readonly type: 'epoch'; readonly isEmpty: boolean };

/** An effect of a program. `Output` is the type of its reports to its screen, or to something outside the cluster. */
export type ProgramEffect<Output> =
  /**
   * Submits a command under an `id` that the program chooses. `store` names another cluster, which the driver must
   * reach.
   */
  | {
      readonly type: 'send';
      readonly id: number;
      readonly command: ProgramCommand;
      readonly store?: string;
    }
  | {
      readonly type: 'send';
      readonly id: number;
      readonly command: ProgramCommand | OverwriteCommand;
      readonly store?: never;
    }
  /** Sets a timer that expires after `ticks` of {@link StepContext.now}. It replaces a running timer of this name. */
  | { readonly type: 'setTimer'; readonly timer: string; readonly ticks: Ticks }
  | { readonly type: 'clearTimer'; readonly timer: string }
  | { readonly type: 'output'; readonly output: Output };

export interface Program<Input, Output> {
  /** Must be deterministic, and accept every event in every state. The effects are performed in order. */
  step(event: ProgramEvent<Input>, context: StepContext): readonly ProgramEffect<Output>[];
}
