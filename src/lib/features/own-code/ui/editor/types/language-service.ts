/** Answers queries about one file with TypeScript's language service. It reads the file, and never runs it. */
import { createSystem, createVirtualTypeScriptEnvironment } from '@typescript/vfs';
import ts from 'typescript';
import { findUnmatchedBracket } from '#runtime/sandbox/unmatched-bracket.ts';

/** A query to the TypeScript service. Positions are offsets into `source`, in UTF-16 code units. */
export interface TypeScriptQuery {
  readonly source: string;
  /** The text of a `.d.ts` with all that the file may use. */
  readonly declarations: string;
  readonly at: number;
  /** In a `detail` query, the name of the completion to describe. */
  readonly name?: string;
}

export interface TypeDiagnostic {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

export interface SymbolInfo {
  readonly signature: string;
  readonly comment: string;
}

export interface TypeScriptResponses {
  readonly problems: readonly TypeDiagnostic[];
  /** The completions at the position `at`. `isNear` marks fields and the file's own names, which are ranked first. */
  readonly completions: readonly { readonly name: string; readonly isNear: boolean }[];
  readonly detail: SymbolInfo | null;
  readonly hover: (SymbolInfo & { readonly from: number; readonly to: number }) | null;
}

export type TypeScriptService = {
  readonly [Kind in keyof TypeScriptResponses]: (
    query: TypeScriptQuery,
  ) => TypeScriptResponses[Kind];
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

/**
 * Whether a diagnostic asks for a type annotation (mostly codes 7000 to 7099). We ignore those, to allow plain
 * JavaScript.
 */
const asksForType = ({ code }: ts.Diagnostic): boolean => code >= 7_000 && code < 7_100;

const symbolInfoOf = (info: ts.QuickInfo | ts.CompletionEntryDetails): SymbolInfo => ({
  signature: ts.displayPartsToString(info.displayParts),
  comment: ts.displayPartsToString(info.documentation),
});

/** Finds the line of an unmatched bracket, as the judge does. TypeScript reports a missing brace only at the file's end. */
function unmatchedBracketIn(
  source: string,
  firstError: ts.DiagnosticWithLocation,
): TypeDiagnostic | null {
  const errorLine = source.slice(0, firstError.start).split('\n').length;
  const found = findUnmatchedBracket(source, errorLine);
  if (!found) return null;
  const lines = source.split('\n').slice(0, found.line);
  const to = lines.join('\n').length;
  return { from: to - (lines.at(-1) ?? '').trimStart().length, to, message: found.text };
}

/** @param library the texts of TypeScript's `lib.*.d.ts` up to ES2023, by paths such as `/lib.es5.d.ts` */
export function createTypeScriptService(library: ReadonlyMap<string, string>): TypeScriptService {
  const system = createSystem(new Map([...library, [file, '\n'], [declared, '\n']]));
  const files = createVirtualTypeScriptEnvironment(system, [file, declared], ts, options);

  function serviceFor({ source, declarations }: TypeScriptQuery): ts.LanguageService {
    // Append a newline, because an empty file would count as missing.
    const texts = { [file]: `${source}\n`, [declared]: `${declarations}\n` };
    for (const [path, text] of Object.entries(texts)) {
      if (system.readFile(path) !== text) files.createFile(path, text);
    }
    return files.languageService;
  }

  return {
    problems(query) {
      const service = serviceFor(query);
      const syntax = service.getSyntacticDiagnostics(file);
      // After a missing bracket, the other problems are only its consequences.
      const unmatched = syntax[0] && unmatchedBracketIn(query.source, syntax[0]);
      if (unmatched) return [unmatched];
      const found = syntax.length > 0 ? syntax : service.getSemanticDiagnostics(file);
      const inText = (at: number): number => Math.min(at, query.source.length);
      return found
        .filter((problem) => !asksForType(problem))
        .slice(0, problemsMax)
        .map(({ start = 0, length = 0, messageText }) => ({
          from: inText(start),
          to: inText(start + length),
          message: ts.flattenDiagnosticMessageText(messageText, '\n'),
        }));
    },
    completions(query) {
      const found = serviceFor(query).getCompletionsAtPosition(file, query.at, {});
      return (found?.entries ?? [])
        .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
        .map(({ name, sortText }) => ({ name, isNear: sortText < '15' }));
    },
    detail(query) {
      const { at, name = '' } = query;
      const service = serviceFor(query);
      const info = service.getCompletionEntryDetails(file, at, name, {}, undefined, {}, undefined);
      return info && info.kind !== ts.ScriptElementKind.keyword ? symbolInfoOf(info) : null;
    },
    hover(query) {
      const info = serviceFor(query).getQuickInfoAtPosition(file, query.at);
      if (!info) return null;
      const { start, length } = info.textSpan;
      return { ...symbolInfoOf(info), from: start, to: start + length };
    },
  };
}
