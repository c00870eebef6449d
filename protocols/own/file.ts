/** Runs a Raft file in the sandbox, one call at a time, and checks all that it does against `api.d.ts`. */
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json, Write } from '#protocols/shared/contract/replica.ts';
import {
  type CompiledFile,
  FileError,
  type FileIncarnation,
  type CoverageProbe,
  type Sandbox,
} from '#protocols/shared/contract/sandbox.ts';
import type {
  CompiledRaft,
  FileAction,
  FileCall,
  FileSetting,
  FileStatus,
  FileStep,
  LogChange,
  RunningFile,
} from './calls.ts';
import type { OwnEntry, OwnMessage } from './messages.ts';
import { readStoredFields, fieldWrite, readStoredLog, logWrites } from './records.ts';
import {
  describeIssue,
  reportSchema,
  type RuntimeReport,
  statusSchema,
  tamperingErrorText,
} from './reports.ts';
import { raftRuntime } from './runtime.ts';

/** Limits on one file, so that it cannot fill the host's memory, its disk or its links. */
const fileLimits = {
  /** Each call may answer every replica of the largest cluster a few times. */
  sendsPerCallMax: 256,
  /** The maximum total size of the entries that one call sends, measured by `sizeOfEntry`. */
  sentCharactersMax: 16 * 2 ** 20,
  /** The maximum size of one Append's entries. At 3 bytes per character, they still fit into one network message. */
  appendCharactersMax: limits.messageBytesMax / 4,
  /** Further prints of a call are dropped. */
  printsPerCallMax: 50,
  printCharactersMax: 256,
  timersMax: 64,
  fieldsMax: 64,
  /** The size of one stored field as JSON. */
  fieldCharactersMax: 65_536,
  /** The maximum size of the log: the length of all commands, plus `entryCharacters` per entry. */
  logCharactersMax: 8 * 2 ** 20,
  entryCharacters: 32,
} as const;

type ReportOf<T> = Extract<RuntimeReport, { type: T }>;
type Append = Extract<OwnMessage, { type: 'Append' }>;

const sizeOfEntry = ({ command }: Pick<OwnEntry, 'command'>): number =>
  fileLimits.entryCharacters + (command?.length ?? 0);
const sizeOfEntries = (entries: readonly OwnEntry[]): number =>
  entries.reduce((sum, entry) => sum + sizeOfEntry(entry), 0);

/** The first entries that fit into one Append, and at least one. */
function firstBatchOf(entries: OwnEntry[]): OwnEntry[] {
  let charactersLeft = fileLimits.appendCharactersMax;
  const end = entries.findIndex((entry) => (charactersLeft -= sizeOfEntry(entry)) < 0);
  return end < 0 ? entries : entries.slice(0, Math.max(1, end));
}

/** What the host knows of one incarnation between two calls. */
interface FileState {
  readonly diskFields: Map<string, Json | undefined>;
  readonly log: OwnEntry[];
  logCharacters: number;
  readonly runningTimers: Set<string>;
  readonly committedCommands: (string | null)[];
  committedCharacters: number;
  status: FileStatus;
  /** The source line where the student's file called `disk()`; `undefined` until it has. */
  diskCallLine: number | null | undefined;
}

function stateAtStart({ diskRecords }: FileSetting): FileState {
  const log = readStoredLog(diskRecords);
  return {
    diskFields: readStoredFields(diskRecords),
    log,
    logCharacters: sizeOfEntries(log),
    runningTimers: new Set(),
    committedCommands: [],
    committedCharacters: 0,
    status: { role: 'follower', term: 0, leader: null },
    diskCallLine: undefined,
  };
}

const copyState = (known: FileState): FileState => ({
  ...known,
  diskFields: new Map(known.diskFields),
  log: [...known.log],
  runningTimers: new Set(known.runningTimers),
  committedCommands: [...known.committedCommands],
});

/**
 * Compiles a student's Raft file for the sandbox.
 * @throws FileError if the file does not compile
 */
export function compileRaft(sandbox: Sandbox, source: string): CompiledRaft {
  const compiled = sandbox.compile(source, raftRuntime);
  const open = (setting: FileSetting): RunningFile =>
    new SandboxedFile(
      compiled,
      setting,
      compiled.startIncarnation(setting.seed),
      stateAtStart(setting),
    );
  return Object.assign(open, { probes: compiled.probes });
}

class SandboxedFile implements RunningFile {
  readonly #compiledFile: CompiledFile;
  readonly #setting: FileSetting;
  readonly #incarnation: FileIncarnation;
  readonly #state: FileState;

  // The outputs and counters of the current call into the student's file.
  #actions: FileAction[] = [];
  #logChanges: LogChange[] = [];
  #writes: Write[] = [];
  #linesRun: number[] | null = null;
  #probesHit: CoverageProbe[] = [];
  #sendCount = 0;
  #sentCharacters = 0;
  #ioCharacterCount = 0;
  #printCount = 0;

  constructor(
    compiled: CompiledFile,
    setting: FileSetting,
    instance: FileIncarnation,
    known: FileState,
  ) {
    this.#compiledFile = compiled;
    this.#setting = setting;
    this.#incarnation = instance;
    this.#state = known;
  }

  call(call: FileCall): FileStep {
    const { me, others, timing, isTraced } = this.#setting;
    this.#actions = [];
    this.#logChanges = [];
    this.#writes = [];
    this.#linesRun = null;
    this.#probesHit = [];
    this.#sendCount = this.#sentCharacters = this.#printCount = 0;
    if (call.type === 'timer') this.#state.runningTimers.delete(call.name);
    try {
      const input = call.type === 'start' ? { ...call, me, others, timing } : call;
      const text = JSON.stringify(input);
      this.#ioCharacterCount = text.length;
      this.#incarnation.call(text, this.#receiveReport);
      this.#linesRun = this.#incarnation.executedLines();
      this.#probesHit = this.#incarnation.executedProbes();
      this.#readStatus(this.#incarnation.call('', this.#receiveReport));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return this.#failedStep(error);
    }
    return {
      status: this.#state.status,
      actions: this.#actions,
      logChanges: this.#logChanges,
      writes: this.#writes,
      linesRun: isTraced ? this.#linesRun : [],
      probesHit: [...this.#probesHit, ...this.#incarnation.executedProbes()],
      ioCharacterCount: this.#ioCharacterCount,
      failure: null,
    };
  }

  save(): (() => RunningFile) | null {
    const openCopy = this.#incarnation.save();
    if (!openCopy) return null;
    const known = copyState(this.#state);
    return () => new SandboxedFile(this.#compiledFile, this.#setting, openCopy(), copyState(known));
  }

  close(): void {
    this.#incarnation.close();
  }

  #failedStep({ failure: { text, line } }: FileError): FileStep {
    this.close();
    return {
      status: this.#state.status,
      actions: this.#actions.filter(({ type }) => type === 'print'),
      logChanges: [],
      writes: [],
      linesRun: this.#setting.isTraced ? (this.#linesRun ?? this.#incarnation.executedLines()) : [],
      probesHit: [...this.#probesHit, ...this.#incarnation.executedProbes()],
      ioCharacterCount: this.#ioCharacterCount,
      // A failure without a line arose while the runtime read the disk or looked for a missing function.
      failure: { text, line: line ?? this.#state.diskCallLine ?? 1 },
    };
  }

  #throwFileError(text: string, line = this.#incarnation.currentLine()): never {
    throw new FileError(text, line);
  }

  /** Throws an error about a stored field, at the last source line of this call that writes to that field. */
  #throwFieldError(name: string, text: string): never {
    const writingLines = this.#compiledFile.linesWriting(name);
    this.#throwFileError(
      text,
      writingLines.findLast((line) => this.#linesRun?.includes(line)) ?? null,
    );
  }

  #parseOrThrow<T>(schema: v.GenericSchema<unknown, T>, text: string): T {
    let value: unknown;
    try {
      value = JSON.parse(text);
    } catch {
      this.#throwFileError(tamperingErrorText);
    }
    const result = v.safeParse(schema, value, { abortEarly: true });
    if (result.success) return result.output;
    const problem = describeIssue(value, result.issues[0]);
    const isAboutLog = (value as Partial<RuntimeReport> | null)?.type === 'log';
    return isAboutLog ? this.#throwFieldError('log', problem) : this.#throwFileError(problem);
  }

  #readStatus(text: string): void {
    if (text === '') return;
    const status = this.#parseOrThrow(statusSchema, text);
    const { me, others } = this.#setting;
    const { leader } = status;
    if (leader !== null && leader !== me && !others.includes(leader)) {
      this.#throwFileError(
        `In status(), leader is ${leader}, but no replica has this number. Use null for none.`,
      );
    }
    this.#state.status = status;
  }

  readonly #receiveReport = (text: string): string | undefined => {
    this.#ioCharacterCount += text.length;
    const report = this.#parseOrThrow(reportSchema, text);
    if (report.type === 'disk') {
      const content = this.#openDisk(report);
      this.#ioCharacterCount += content.length;
      return content;
    }
    this.#applyReport(report, text.length);
    return undefined;
  };

  #applyReport(report: Exclude<RuntimeReport, { type: 'disk' }>, characters: number): void {
    switch (report.type) {
      case 'send':
        return this.#send(report, characters);
      case 'setTimer':
        return this.#setTimer(report);
      case 'cancelTimer':
        if (this.#state.runningTimers.delete(report.name))
          this.#actions.push({ ...report, line: this.#incarnation.currentLine() });
        return;
      case 'commit':
        return this.#commit(report);
      case 'print':
        return this.#print(report);
      case 'field':
        return this.#storeField(report, characters);
      case 'log':
        return this.#storeLog(report);
      case 'unstorable':
        return this.#throwFieldError(
          report.name,
          `The disk cannot store ${report.kind} in ${report.name}. Use numbers, strings, booleans, null, lists and plain objects.`,
        );
      case 'no log':
        return this.#throwFieldError('log', 'On the disk, log must be a list of entries.');
      case 'missing':
        return this.#throwFileError(`The file must declare a function ${report.name}.`, 1);
    }
  }

  #send({ to, message: listed, stored }: ReportOf<'send'>, characters: number): void {
    const { me, others } = this.#setting;
    // A replica that sends to itself could block the host's event loop for ever.
    if (to === me)
      this.#throwFileError('A replica cannot send to itself. Send only to the others.');
    if (!others.includes(to))
      this.#throwFileError(`There is no replica ${to}. The others are ${others.join(', ')}.`);
    if (++this.#sendCount > fileLimits.sendsPerCallMax) {
      this.#throwFileError(`This call sends more than ${fileLimits.sendsPerCallMax} messages.`);
    }
    if (characters > limits.messageBytesMax)
      this.#throwFileError('This message is too large. Send fewer entries at once.');
    const message = listed.type === 'Append' ? this.#restoreAppendEntries(listed, stored) : listed;
    this.#actions.push({ type: 'send', to, message, line: this.#incarnation.currentLine() });
  }

  /**
   * Restores an Append's `stored` entries from the log, and cuts the batch to fit a message, as Figure 2 allows.
   * The file cannot do that itself, because commands are opaque to it.
   */
  #restoreAppendEntries(append: Append, stored: number): Append {
    const { prevLogIndex, entries: listed } = append;
    if (stored + listed.length > limits.entriesPerAppendMax)
      this.#throwFileError(tamperingErrorText);
    const known = this.#state.log.slice(prevLogIndex, prevLogIndex + stored);
    const entries = firstBatchOf(known.concat(listed));
    this.#sentCharacters += sizeOfEntries(entries);
    if (this.#sentCharacters > fileLimits.sentCharactersMax)
      this.#throwFileError('This call sends far too many entries.');
    return { ...append, entries };
  }

  #setTimer({ name, min, max }: ReportOf<'setTimer'>): void {
    if (max < min)
      this.#throwFileError(`In setTimer(), max is ${max}, which is less than min, ${min}.`);
    if (this.#state.runningTimers.add(name).size > fileLimits.timersMax) {
      this.#throwFileError(`More than ${fileLimits.timersMax} timers run at once.`);
    }
    this.#actions.push({ type: 'setTimer', name, min, max, line: this.#incarnation.currentLine() });
  }

  #commit({ index, command }: ReportOf<'commit'>): void {
    const next = this.#state.committedCommands.length + 1;
    if (index >= 1 && index < next) {
      if (this.#state.committedCommands[index - 1] === command) return;
      this.#throwFileError(`This commits index ${index} again, with another command.`);
    }
    if (index !== next) {
      this.#throwFileError(
        `This commits index ${index}, but ${next} is next. Commit in order, from 1 after every start.`,
      );
    }
    this.#state.committedCharacters += sizeOfEntry({ command });
    if (this.#state.committedCharacters > fileLimits.logCharactersMax) {
      this.#throwFileError('The file has committed more than a log can hold.');
    }
    this.#state.committedCommands.push(command);
    this.#actions.push({ type: 'commit', index, command, line: this.#incarnation.currentLine() });
  }

  #print({ text }: ReportOf<'print'>): void {
    const { printsPerCallMax, printCharactersMax } = fileLimits;
    if (++this.#printCount > printsPerCallMax + 1) return;
    const fullText =
      this.#printCount > printsPerCallMax ? '(further lines of this call are left out)' : text;
    const shortText =
      fullText.length > printCharactersMax
        ? `${fullText.slice(0, printCharactersMax - 1)}…`
        : fullText;
    this.#actions.push({ type: 'print', text: shortText, line: this.#incarnation.currentLine() });
  }

  #openDisk({ isObject }: ReportOf<'disk'>): string {
    if (this.#state.diskCallLine !== undefined)
      this.#throwFileError('Call disk() only once. One object holds all that survives a crash.');
    if (!isObject) this.#throwFileError('Give disk() an object, such as { term: 0, log: [] }.');
    this.#state.diskCallLine = this.#incarnation.currentLine();
    const fields = [...this.#state.diskFields].map(([name, value]) => [
      name,
      value === undefined ? [] : [value],
    ]);
    return JSON.stringify({ fields, log: this.#state.log });
  }

  #storeField({ name, value }: ReportOf<'field'>, characters: number): void {
    if (characters > fileLimits.fieldCharactersMax) {
      this.#throwFieldError(name, `On the disk, ${name} is too large. Only the list log may grow.`);
    }
    if (this.#state.diskFields.set(name, value).size > fileLimits.fieldsMax) {
      this.#throwFieldError(name, `The disk has more than ${fileLimits.fieldsMax} fields.`);
    }
    this.#writes.push(fieldWrite(name, value));
  }

  #storeLog({ kept, added }: ReportOf<'log'>): void {
    if (kept > this.#state.log.length) this.#throwFileError(tamperingErrorText);
    const removed = this.#state.log.splice(kept);
    for (const entry of added) this.#state.log.push(entry);
    this.#state.logCharacters += sizeOfEntries(added) - sizeOfEntries(removed);
    if (this.#state.logCharacters > fileLimits.logCharactersMax)
      this.#throwFieldError('log', 'The log has filled the disk.');
    for (const write of logWrites(kept, added)) this.#writes.push(write);
    this.#logChanges.push({ keptCount: kept, addedEntries: added });
  }
}
