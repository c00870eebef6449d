/** A sandbox that can read the variables of a student's file. The file could forge them, so a schema validates them. */
import * as v from 'valibot';
import {
  type CompiledFile,
  FileError,
  type HostCallHandler,
  type FileIncarnation,
  type CoverageProbe,
  type FileRuntime,
  type Sandbox,
} from '#protocols/shared/contract/sandbox.ts';
import { parseSourceFile } from '#runtime/sandbox/parse.ts';
import { addAccessLogging, type LoggingFile } from './access-logging.ts';
import { inspectingRuntime, inspectionTexts, readingLimits } from './inspecting-runtime.ts';

const nameSchema = v.pipe(
  v.string(),
  v.maxLength(readingLimits.nameCharactersMax),
  v.regex(/^(disk\(\))?[\p{ID_Continue}$#.]*$/u),
);
const listSchema = <Item extends v.GenericSchema>(item: Item, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));

const variableSchema = v.object({
  name: nameSchema,
  isDurable: v.boolean(),
  value: v.object({
    open: v.picklist(['', '[', '{']),
    items: listSchema(
      v.pipe(v.string(), v.maxLength(readingLimits.itemCharactersMax)),
      readingLimits.itemsMax + 1,
    ),
    close: v.picklist(['', ']', '}']),
  }),
});

/**
 * One event of the access log. Its first item is a site's index, or marks the start of a handler or of `status()`. Its
 * second names the variable that holds the logged object.
 */
const eventSchema = v.tuple([
  v.union([v.number(), v.picklist(['call', 'status'])]),
  v.nullable(v.pipe(v.string(), v.maxLength(readingLimits.nameCharactersMax))),
]);

const readingSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    variables: listSchema(variableSchema, readingLimits.variablesMax),
    events: listSchema(eventSchema, readingLimits.eventsMax),
  }),
);

/** A snapshot of an incarnation's variables, with the accesses that it has logged since the previous snapshot. */
export type Reading = v.InferOutput<typeof readingSchema> & { readonly file: LoggingFile };

export class InspectedIncarnation implements FileIncarnation {
  readonly #incarnation: FileIncarnation;
  readonly #file: LoggingFile;
  readonly #onCall: (incarnation: InspectedIncarnation) => void;
  /** The final reading of the variables, set when the incarnation ends. Empty if the runtime could not send one. */
  #lastReading: string | null = null;

  constructor(
    incarnation: FileIncarnation,
    file: LoggingFile,
    onCall: (incarnation: InspectedIncarnation) => void,
  ) {
    this.#incarnation = incarnation;
    this.#file = file;
    this.#onCall = onCall;
  }

  /** Reads the file's variables. Returns `null` if the answer is invalid; the file must then not be called again. */
  read(): Reading | null {
    try {
      const text = this.#lastReading ?? this.#incarnation.call(inspectionTexts.read);
      const result = v.safeParse(readingSchema, text, { abortEarly: true });
      return result.success ? { ...result.output, file: this.#file } : null;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return null;
    }
  }

  /** Calls the file. If `host` throws, this first fetches a last reading, because the variables at an error matter most. */
  call(text: string, host?: HostCallHandler): string {
    this.#onCall(this);
    let refusal: FileError | null = null;
    return this.#incarnation.call(text, (output) => {
      const isLast = output.startsWith(inspectionTexts.last);
      if (isLast) this.#lastReading = output.slice(inspectionTexts.last.length);
      if (refusal) throw refusal;
      try {
        return isLast ? undefined : host?.(output);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        refusal = error;
        return inspectionTexts.ending;
      }
    });
  }

  currentLine(): number | null {
    return this.#incarnation.currentLine();
  }

  executedLines(): number[] {
    return this.#incarnation.executedLines();
  }

  executedProbes(): CoverageProbe[] {
    return this.#incarnation.executedProbes();
  }

  save(): null {
    return null;
  }

  close(): void {
    this.#lastReading ??= '';
    this.#incarnation.close();
  }
}

/** Wraps `sandbox` so that its files' variables can be read. `onCall` gets each incarnation that is called. */
export function inspectingSandbox(
  sandbox: Sandbox,
  onCall: (incarnation: InspectedIncarnation) => void,
): Sandbox {
  return {
    compile(source: string, runtime: FileRuntime): CompiledFile {
      const file = addAccessLogging(parseSourceFile(source));
      const compiled = sandbox.compile(file.script, inspectingRuntime(runtime));
      return {
        ...compiled,
        startIncarnation: (seed) =>
          new InspectedIncarnation(compiled.startIncarnation(seed), file, onCall),
      };
    },
  };
}
