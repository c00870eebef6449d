/** The inputs and outputs of a student's Raft file, as plain data. Replicas are numbered from 1, as in `api.d.ts`. */
import type { DurableState, Write } from '#protocols/shared/contract/replica.ts';
import type { FileFailure, CoverageProbe } from '#protocols/shared/contract/sandbox.ts';
import type { OwnEntry, OwnMessage } from './messages.ts';

/** The configuration with which an incarnation of a student's file starts. */
export interface FileSetting {
  readonly me: number;
  readonly others: readonly number[];
  /** The heartbeat interval and the election timeouts, in ms. */
  readonly timing: {
    readonly heartbeat: number;
    readonly electionMin: number;
    readonly electionMax: number;
  };
  /** The seed of `Math.random`, below 2^32. */
  readonly seed: number;
  /** The `writes` of earlier incarnations; empty at the first start. `records.ts` reads and makes such records. */
  readonly diskRecords: DurableState;
  /** Whether steps list the lines that ran. The file cannot tell, so this never changes what it does. */
  readonly isTraced: boolean;
}

/** One call into the student's file. `start` comes first, and only once. */
export type FileCall =
  | { readonly type: 'start' }
  | { readonly type: 'timer'; readonly name: string }
  | { readonly type: 'message'; readonly from: number; readonly message: OwnMessage }
  | { readonly type: 'request'; readonly command: string };

export interface FileStatus {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly term: number;
  readonly leader: number | null;
}

/** One API call by a student's file, with its source line. A repeated `commit` of the same command is left out. */
export type FileAction = { readonly line: number | null } & (
  | { readonly type: 'send'; readonly to: number; readonly message: OwnMessage }
  /** Sets a timer. `min` and `max` are whole milliseconds, with 1 <= `min` <= `max`. */
  | { readonly type: 'setTimer'; readonly name: string; readonly min: number; readonly max: number }
  | { readonly type: 'cancelTimer'; readonly name: string }
  | { readonly type: 'commit'; readonly index: number; readonly command: string | null }
  | { readonly type: 'print'; readonly text: string }
);

/** The first `keptCount` entries of the disk's log stay, and `addedEntries` replace the rest. */
export interface LogChange {
  readonly keptCount: number;
  readonly addedEntries: readonly OwnEntry[];
}

/** The result of one call into the student's file. */
export interface FileStep {
  /** The status after the call; after a failure, the last one before it. */
  readonly status: FileStatus;
  /** The file's API calls, in order. */
  readonly actions: readonly FileAction[];
  readonly logChanges: readonly LogChange[];
  /** All changes of the disk. They must be durable before a message of `actions` leaves. */
  readonly writes: readonly Write[];
  /** The lines that ran, ascending, without those of `status()`. Empty unless the incarnation is traced. */
  readonly linesRun: readonly number[];
  /** The coverage probes that ran in the call, followed by those that ran in `status()`. A probe may be in both. */
  readonly probesHit: readonly CoverageProbe[];
  /** The length of all texts that went into the sandbox and came out of it. */
  readonly ioCharacterCount: number;
  /** The error that ended the incarnation, or `null`. A failed step has only its console output and executed lines. */
  readonly failure: FileFailure | null;
}

/** One incarnation of a Raft file: from a start to a crash. */
export interface RunningFile {
  /** Runs one call. An error in the file is returned as `failure`, after which no further call is allowed. */
  call(call: FileCall): FileStep;
  /** A function that starts copies of this incarnation as it is now; `null` if the file uses too much memory for that. */
  save(): (() => RunningFile) | null;
  close(): void;
}

export type OpenFile = (setting: FileSetting) => RunningFile;

/** A compiled student's file: a function that starts an incarnation, with all probes of the file. */
export type CompiledRaft = OpenFile & { readonly probes: readonly CoverageProbe[] };
