/** A played run as plain data. A page steps through it, and never runs the file. Replicas and lines count from 1. */
import type { FileStatus } from '#protocols/own/calls.ts';
import type { OwnEntry, OwnMessage } from '#protocols/own/messages.ts';
import type { BrokenRule } from './rules.ts';
import type { JudgedRun } from './run-schema.ts';

export interface RunTrace {
  /** The run that reproduces this trace. It still contains the skipped steps. */
  readonly run: JudgedRun;
  /** The start of each replica, before the first step. If one replica fails to start, the later ones are missing. */
  readonly start: readonly RunTraceStep[];
  readonly steps: readonly RunTraceStep[];
  /** The rule that was broken in the last step (or at the start, if there are no steps), or `null` if none was. */
  readonly failure: BrokenRule | null;
  /** The line that the failure depends on most. `null` if nothing failed, or if the variables could not be read. */
  readonly decision: TracedDecision | null;
  /** The number of steps that were skipped, for example because the edited file no longer sends their message. */
  readonly skipped: number;
}

export interface TracedMessage {
  /** The message's id, unique within a trace. */
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly message: OwnMessage;
  /** The index in `steps` of the step that sent this message; -1 for the start. */
  readonly sentIn: number;
  /** Whether no step of the trace delivers this message. */
  readonly isLost: boolean;
}

export type RunTraceStepCause =
  | { readonly type: 'start' }
  /**
   * The timers in `names` expired, and only the last can have sent anything. If `names` is empty, the replica only
   * waited.
   */
  | { readonly type: 'timer'; readonly names: readonly string[]; readonly waitedMs: number }
  | {
      readonly type: 'message';
      /** The message as the replica received it, which may have fewer entries than were sent. */
      readonly arrived: TracedMessage;
      /** Whether this is a duplicate delivery of the message. */
      readonly isRepeat: boolean;
      /** Entries that the judge left off an `Append`, as a leader with smaller batches would. */
      readonly entriesLeftOff: number;
    }
  | { readonly type: 'request'; readonly commands: readonly string[] }
  /** A crash, and a start from the disk. */
  | { readonly type: 'restart' }
  /** From now on, all clocks run and the network works between these replicas. The others are cut off. */
  | { readonly type: 'heal'; readonly among: readonly number[] }
  /** Many calls, shown as one step: timers and messages during a `heal`, or the lost heartbeats of a leader. */
  | { readonly type: 'stretch'; readonly ms: number; readonly calls: number };

/** A value as text: `open`, the `items` with commas, and `close`. A number or a string is one item without brackets. */
export interface VariableValue {
  readonly open: '' | '[' | '{';
  readonly items: readonly string[];
  readonly close: '' | ']' | '}';
}

/** A change to a file's top-level variable or to one of its fields. It is untrusted data: render it only as text. */
export interface VariableChange {
  readonly replica: number;
  /** The variable's name, such as `votes` or `saved.term`. */
  readonly name: string;
  /** The variable's new value; `null` if the variable no longer exists. */
  readonly value: VariableValue | null;
  /** Whether the variable is part of the object from `disk()`, and so survives a crash. */
  readonly isDurable: boolean;
  /** The line that last wrote the variable; `null` if it is unknown. */
  readonly line: number | null;
}

/** The line that the failure depends on most closely. The mistake itself can be elsewhere, or be a missing line. */
export interface TracedDecision {
  readonly replica: number;
  /** The index in `steps` of the step in which the line ran; -1 for the start. */
  readonly step: number;
  readonly line: number;
  /**
   * Up to three variables that the line read or wrote, directly or through locals and calls. The most relevant is
   * first.
   */
  readonly variables: readonly string[];
}

export interface TracedReplica extends FileStatus {
  readonly log: readonly OwnEntry[];
  /** The last index that the replica has committed since it last started. */
  readonly committed: number;
  readonly timers: readonly { readonly name: string; readonly leftMs: number }[];
}

export interface RunTraceStep {
  readonly cause: RunTraceStepCause;
  /** The replica whose file ran. `null` for `heal` and `stretch`, which have no lines, prints or sends. */
  readonly replica: number | null;
  /** The time since the start of the run, in ms. */
  readonly at: number;
  /** The lines that ran, ascending. */
  readonly lines: readonly number[];
  /** The number of file calls in this step, including those that a `stretch` hides. */
  readonly calls: number;
  /** The variables that this step changed (all of them at the start). `null` in every step if they could not be read. */
  readonly variableChanges: readonly VariableChange[] | null;
  readonly prints: readonly string[];
  readonly sent: readonly TracedMessage[];
  readonly commits: readonly { readonly index: number; readonly command: string | null }[];
  /** The timers that this step set or cancelled. `ms: null` means that the timer was cancelled. */
  readonly timers: readonly { readonly name: string; readonly ms: number | null }[];
  /** After the step: all replicas, S1 first. */
  readonly replicas: readonly TracedReplica[];
  /** After the step: for each direction of a link, the newest message that a later step delivers. */
  readonly inFlight: readonly TracedMessage[];
  /** The replicas that the last `heal` step excluded. Before such a step, no link is cut: only single messages are lost. */
  readonly cutOff: readonly number[];
}
