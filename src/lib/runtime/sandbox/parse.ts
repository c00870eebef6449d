/** Reads a stranger's TypeScript: strips the types, keeps the lines, and refuses what is too long or too deep. */
import { parse, type Program } from 'acorn';
import { transform } from 'sucrase';
import { FileError, sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
import { findUnmatchedBracket } from './unmatched-bracket.ts';

export interface ParsedSourceFile {
  /** JavaScript, with every statement on the line that it has in the source. */
  readonly script: string;
  readonly tree: Program;
}

/** Parsers call themselves for each level, and devices differ in how deep they can go. No device fails at this depth. */
const bracketsMax = 64;
export const nestedTooDeeplyText = 'The code is nested too deeply here.';

/** Counts also in strings and comments, where nobody leaves so many brackets open. */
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

/** Sucrase reads a usual character about three times. Some nestings double that with each level. */
const readsMax = (characters: number): number => 50_000 + 12 * characters;

/** A source that counts how often Sucrase reads it, and knows where. Sucrase itself has no limit. */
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

/** Firefox calls an overflow of the stack an `InternalError`, and acorn has its own words. */
const isOverflow = (error: unknown): boolean =>
  error instanceof RangeError || /too much recursion|stack space/.test(String(error));

/** @throws FileError */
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
  // JavaScript also ends a line at these two characters, and editors do not.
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
