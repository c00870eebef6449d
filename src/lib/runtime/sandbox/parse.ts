/** Parses untrusted TypeScript: strips the types, keeps line numbers, and rejects code that is too long or too deep. */
import { parse, type Program } from 'acorn';
import { transform } from 'sucrase';
import { FileError, sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
import { findUnmatchedBracket } from './unmatched-bracket.ts';

export interface ParsedSourceFile {
  /** JavaScript, with every statement on the line that it has in the source. */
  readonly script: string;
  readonly tree: Program;
}

/** The limit on nested brackets. Parsers recurse, and stack sizes differ, but every device handles this depth. */
const bracketsMax = 64;
export const nestedTooDeeplyText = 'The code is nested too deeply here.';

/** Rejects deep nesting. Brackets in strings and comments count too: normal text never reaches the limit. */
function checkBrackets(lines: readonly string[]): void {
  let depth = 0;
  for (const [i, line] of lines.entries()) {
    for (const character of line) {
      if (')]}'.includes(character)) depth = Math.max(0, depth - 1);
      if ('([{'.includes(character) && ++depth > bracketsMax)
        throw new FileError(nestedTooDeeplyText, i + 1);
    }
  }
}

/** Bounds the parser's work. Sucrase reads a character about three times, but some nestings double that per level. */
const readsMax = (characters: number): number => 50_000 + 12 * characters;

/** A string that tracks where Sucrase reads, and throws after too many reads. Sucrase itself has no limit. */
class CountedSource extends String {
  #reads = 0;
  #at = 0;

  get line(): number {
    return this.slice(0, this.#at).split('\n').length;
  }

  override charCodeAt(at: number): number {
    this.#at = at;
    if (++this.#reads > readsMax(this.length)) throw new RangeError();
    return super.charCodeAt(at);
  }
}

function read(source: CountedSource): ParsedSourceFile {
  const { code: script } = transform(source as unknown as string, {
    transforms: ['typescript'],
    disableESTransforms: true,
    keepUnusedImports: true,
  });
  const options = { sourceType: 'module', allowHashBang: false, locations: true } as const;
  return { script, tree: parse(script, { ...options, ecmaVersion: 2024 }) };
}

/** Detects a stack overflow. Firefox throws an `InternalError` for it, and acorn has a message of its own. */
const isOverflow = (error: unknown): boolean =>
  error instanceof RangeError || /too much recursion|stack space/.test(String(error));

/** @throws FileError if the source is too long, is nested too deeply or has a syntax error */
export function parseSourceFile(
  source: string,
  charactersMax = sourceCharactersMax,
): ParsedSourceFile {
  const lines = source.split(/\r\n?|\n/);
  if (source.length > charactersMax) {
    const line = source.slice(0, charactersMax).split('\n').length;
    const limit = charactersMax.toLocaleString('en');
    throw new FileError(`The file is too long: it may have ${limit} characters.`, line);
  }
  checkBrackets(lines);
  // Replace U+2028 and U+2029 to keep line numbers right: JavaScript treats them as line breaks, editors do not.
  const counted = new CountedSource(lines.join('\n').replaceAll(/[\u2028\u2029]/g, ' '));
  try {
    return read(counted);
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } };
    const line = loc?.line ?? counted.line;
    if (isOverflow(error)) throw new FileError(nestedTooDeeplyText, line);
    const unmatched = findUnmatchedBracket(counted.valueOf(), line);
    if (unmatched) throw new FileError(`The syntax is wrong. ${unmatched.text}`, unmatched.line);
    const reason = message.replace(/\.? \(\d+:\d+\)$/, '');
    throw new FileError(`The syntax is wrong: ${reason}.`, line);
  }
}
