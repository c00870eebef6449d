/**
 * The interface for running an untrusted file. `src/lib/runtime/sandbox` implements it, and a driver passes it in. The
 * same file, seed and calls give the same answers on every device.
 */

/** The reason why a sandboxed file was stopped. It is plain data, so a worker can post it. */
export interface FileFailure {
  /** The error in one or two sentences, without the line number. It may quote the file, so render it only as text. */
  readonly text: string;
  /** The line of the error, counted from 1; `null` if no single line caused it. */
  readonly line: number | null;
}

export const failureCharactersMax = 300;

/** An error caused by the untrusted file, and not by a bug in Synod. */
export class FileError extends Error {
  readonly failure: FileFailure;

  constructor(text: string, line: number | null) {
    super(
      text.length > failureCharactersMax ? `${text.slice(0, failureCharactersMax - 1)}…` : text,
    );
    this.failure = { text: this.message, line };
  }
}

/** Formats a failure as `Line 12: This call does not end.` */
export const formatFailure = ({ text, line }: FileFailure): string =>
  line === null ? text : `Line ${line}: ${text}`;

/** The maximum length of a source file. The sample Raft has about a tenth of this. */
export const sourceCharactersMax = 64_000;

/** Our own code that runs in the sandbox beside a file, and gives one kind of file its API. */
export interface FileRuntime {
  /** The names that the file may use without declaring them. */
  readonly globals: readonly string[];
  /** The functions that the file may declare for the runtime. */
  readonly functions: readonly string[];
  /**
   * JavaScript of the form `({ load, host, show }) => (text) => text`. The inner function serves {@link FileIncarnation.call}.
   *
   * - `load(globals)` runs the file from its top, and returns its `functions`; a missing one is `undefined`.
   * - `host(text)` calls the `host` of the current call, and returns its answer.
   * - `show(values)` makes one line of the arguments of a `console.log`.
   *
   * The file can change prototypes under this code. So check everything that comes out.
   */
  readonly source: string;
  /** Replaces {@link sourceCharactersMax}, for files that our own code has made longer. */
  readonly sourceCharactersMax?: number;
}

/** Handles a call from inside the sandbox. If it throws, the incarnation ends, and the file cannot catch that. */
export type HostCallHandler = (text: string) => string | undefined;

/** A coverage probe: a place in a file whose execution the sandbox records. One line can have several. */
export interface CoverageProbe {
  /** The probe's line number, counted from 1. */
  readonly line: number;
  /** An `operand` is a part of `?:`, `&&`, `||` or `??` that runs only sometimes. A `statement` is any other place. */
  readonly kind: 'statement' | 'operand';
  /** Whether the code at this probe assigns to something, or calls a mutating method such as `push` or `add`. */
  readonly isWriting: boolean;
}

/** One run of a file, with its own memory. */
export interface FileIncarnation {
  /**
   * @returns what the runtime returned; the empty text if that is nothing
   * @throws FileError if the file throws, or passes a limit on work, memory, depth or output. The incarnation has then ended.
   */
  call(text: string, host?: HostCallHandler): string;
  /** The line that runs now, or that ran last; `null` if none has run in this call. */
  currentLine(): number | null;
  /** The lines that ran in the current or last call, ascending. This method has no side effects. */
  executedLines(): number[];
  /** The {@link CompiledFile.probes} that ran in the current or last call, in source order. */
  executedProbes(): CoverageProbe[];
  /**
   * Takes a snapshot between two calls. It costs about as much as a call.
   *
   * @returns a function that starts a new incarnation from this state, as often as it is called; `null` if the file uses more
   * than 1 MiB of memory
   */
  save(): (() => FileIncarnation) | null;
  /** Ends the incarnation, so that the next one can use its memory. It may be called twice. */
  close(): void;
}

export interface CompiledFile {
  /** All coverage probes of the file, in source order. */
  readonly probes: readonly CoverageProbe[];
  /** Starts an incarnation. Nothing of the file runs before the first call. @param seed of `Math.random`, below 2^32 */
  startIncarnation(seed: number): FileIncarnation;
  /** The lines that assign to something called `name`, or change it with a method such as `push`. */
  linesWriting(name: string): readonly number[];
}

export interface Sandbox {
  /**
   * Compiles a file without running any of it. This takes some milliseconds, so cache the result.
   *
   * @param source TypeScript or JavaScript
   * @throws FileError for wrong syntax, `import`, `async`, and a file that is too long or too deeply nested
   */
  compile(source: string, runtime: FileRuntime): CompiledFile;
}

/** A worker that is silent for this many ms is terminated. The sandbox limits each call, so the hang is outside it. */
export const workerSilenceMsMax = 15_000;

/** The failure that is shown when a hanging worker is terminated. */
export const hungWorkerFailure: FileFailure = {
  text: 'The file kept its worker busy for too long, so it was stopped.',
  line: null,
};
