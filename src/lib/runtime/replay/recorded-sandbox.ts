/**
 * Lets a page show a run of untrusted code without running that code. A worker replays the run, and logs every result
 * of the sandbox. The page replays the same run, so it makes the same calls in the same order, and reads the results
 * from the log.
 */
import {
  FileError,
  type FileFailure,
  type HostCallHandler,
  type Sandbox,
} from '#protocols/shared/contract/sandbox.ts';

type Entry =
  | readonly [type: 'value', value: unknown]
  | readonly [type: 'failure', failure: FileFailure]
  /** A request that the sandboxed code sent to its host during a call. */
  | readonly [type: 'host', text: string];

/** What the sandbox of one incarnation has answered, in order. Plain data. */
export type SandboxLog = Entry[];

/**
 * Stubs for probes and snapshots. Only the judge's search uses them, and they never affect a run, so they are not
 * logged.
 */
const withoutSearch = { executedProbes: () => [], save: () => null };

/**
 * Wraps `sandbox` so that every result is appended to `log`.
 * @param spend called with the approximate size of each entry in bytes; it throws if there is no more space
 */
export function recordingSandbox(
  sandbox: Sandbox,
  log: SandboxLog,
  spend: (bytes: number) => void,
): Sandbox {
  function add(entry: Entry): void {
    spend(entryBytes + String(entry[1]).length);
    log.push(entry);
  }
  function recorded<T>(ask: () => T, toLogged: (value: T) => unknown = (value) => value): T {
    try {
      const value = ask();
      add(['value', toLogged(value)]);
      return value;
    } catch (error) {
      if (error instanceof FileError) add(['failure', error.failure]);
      throw error;
    }
  }
  const recordingHost =
    (host?: HostCallHandler): HostCallHandler =>
    (text) => {
      add(['host', text]);
      return host?.(text);
    };
  return {
    compile(source, runtime) {
      const file = recorded(
        () => sandbox.compile(source, runtime),
        () => null,
      );
      return {
        probes: [],
        linesWriting: (name) => recorded(() => file.linesWriting(name)),
        startIncarnation(seed) {
          const instance = file.startIncarnation(seed);
          return {
            call: (text, host) => recorded(() => instance.call(text, recordingHost(host))),
            currentLine: () => recorded(() => instance.currentLine()),
            executedLines: () => recorded(() => instance.executedLines()),
            ...withoutSearch,
            close: () => instance.close(),
          };
        },
      };
    },
  };
}

/** The memory overhead of one log entry, in addition to its text. */
const entryBytes = 48;

/** A sandbox that runs nothing, and answers from the start of `log`. It throws at the end of the log. */
export function replayingSandbox(log: Readonly<SandboxLog>): Sandbox {
  let index = 0;
  function next<T>(host?: HostCallHandler): T {
    for (;;) {
      const entry = log[index++];
      if (!entry) throw new Error('the tape has ended');
      if (entry[0] === 'value') return entry[1] as T;
      if (entry[0] === 'failure') throw new FileError(entry[1].text, entry[1].line);
      try {
        host?.(entry[1]);
      } catch (error) {
        // A `FileError` is ignored here: the next log entry holds the same failure, and throws it.
        if (!(error instanceof FileError)) throw error;
      }
    }
  }
  const instance = {
    call: (_text: string, host?: HostCallHandler) => next<string>(host),
    currentLine: () => next<number | null>(),
    executedLines: () => next<number[]>(),
    ...withoutSearch,
    close: () => undefined,
  };
  return {
    compile() {
      next();
      return { probes: [], startIncarnation: () => instance, linesWriting: () => next() };
    },
  };
}
