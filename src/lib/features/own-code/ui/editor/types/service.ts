/** Answers queries about one file with TypeScript's language service. It reads the file, and never runs it. */
import { createSystem, createVirtualTypeScriptEnvironment } from '@typescript/vfs';
import ts from 'typescript';

/** Positions count UTF-16 units from the beginning of `source`. */
export interface TypesQuestion {
  readonly source: string;
  /** The text of a `.d.ts` with all that the file may use. */
  readonly declarations: string;
  readonly at: number;
  /** For `detail`: the completion that is meant. */
  readonly name?: string;
}

export interface TypeProblem {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

export interface NameMeaning {
  readonly signature: string;
  readonly comment: string;
}

export interface TypesAnswers {
  readonly problems: readonly TypeProblem[];
  /** The names that fit at `at`. Those with `isNear` are the file's own, or fields. */
  readonly completions: readonly { readonly name: string; readonly isNear: boolean }[];
  readonly detail: NameMeaning | null;
  readonly hover: (NameMeaning & { readonly from: number; readonly to: number }) | null;
}

export type TypesService = {
  readonly [Kind in keyof TypesAnswers]: (question: TypesQuestion) => TypesAnswers[Kind];
};

const file = '/file.ts';
const declared = '/declared.d.ts';
const problemsMax = 50;

const options: ts.CompilerOptions = {
  strict: true,
  target: ts.ScriptTarget.ES2023,
  lib: ['lib.es2023.d.ts'],
  types: [],
};

/** Codes from 7000 to 7099 mostly ask for a type that is missing. A file may be plain JavaScript. */
const asksForType = ({ code }: ts.Diagnostic): boolean => code >= 7_000 && code < 7_100;

const meaningOf = (info: ts.QuickInfo | ts.CompletionEntryDetails): NameMeaning => ({
  signature: ts.displayPartsToString(info.displayParts),
  comment: ts.displayPartsToString(info.documentation),
});

/** @param library the texts of TypeScript's `lib.*.d.ts` up to ES2023, by paths such as `/lib.es5.d.ts` */
export function createTypesService(library: ReadonlyMap<string, string>): TypesService {
  const system = createSystem(new Map([...library, [file, '\n'], [declared, '\n']]));
  const files = createVirtualTypeScriptEnvironment(system, [file, declared], ts, options);

  function serviceFor({ source, declarations }: TypesQuestion): ts.LanguageService {
    // An empty file would count as missing.
    const texts = { [file]: `${source}\n`, [declared]: `${declarations}\n` };
    for (const [path, text] of Object.entries(texts)) {
      if (system.readFile(path) !== text) files.createFile(path, text);
    }
    return files.languageService;
  }

  return {
    problems(question) {
      const service = serviceFor(question);
      const syntax = service.getSyntacticDiagnostics(file);
      // After a missing bracket, the other problems are only its consequences.
      const found = syntax.length > 0 ? syntax : service.getSemanticDiagnostics(file);
      const inText = (at: number): number => Math.min(at, question.source.length);
      return found
        .filter((problem) => !asksForType(problem))
        .slice(0, problemsMax)
        .map(({ start = 0, length = 0, messageText }) => ({
          from: inText(start),
          to: inText(start + length),
          message: ts.flattenDiagnosticMessageText(messageText, '\n'),
        }));
    },
    completions(question) {
      const found = serviceFor(question).getCompletionsAtPosition(file, question.at, {});
      return (found?.entries ?? [])
        .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
        .map(({ name, sortText }) => ({ name, isNear: sortText < '15' }));
    },
    detail(question) {
      const { at, name = '' } = question;
      const service = serviceFor(question);
      const info = service.getCompletionEntryDetails(file, at, name, {}, undefined, {}, undefined);
      return info && info.kind !== ts.ScriptElementKind.keyword ? meaningOf(info) : null;
    },
    hover(question) {
      const info = serviceFor(question).getQuickInfoAtPosition(file, question.at);
      if (!info) return null;
      const { start, length } = info.textSpan;
      return { ...meaningOf(info), from: start, to: start + length };
    },
  };
}
