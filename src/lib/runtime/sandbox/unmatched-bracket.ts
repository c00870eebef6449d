/**
 * Locates a missing or extra bracket, which a parser often notices only at the end of the file. We omit each bracket in
 * turn, and blame the one whose removal makes the remaining pairs agree best with the indentation.
 */
import { tokenizer } from 'acorn';

export interface BracketProblem {
  /** The line number, from 1. */
  readonly line: number;
  /** The error message, in whole sentences. It never quotes the file. */
  readonly text: string;
}

interface Bracket {
  readonly sign: string;
  /** The line number, from 1. */
  readonly line: number;
  /** The indentation of the bracket's line, or of the first line of a multi-line header such as `if (…) {`. */
  readonly indent: number;
  /** Whether only closing brackets precede this bracket on its line. */
  readonly isLeading: boolean;
  /** Whether this bracket is the last code on its line. */
  readonly isTrailing: boolean;
}

interface Layout {
  readonly lines: readonly string[];
  /** The lines that begin with code, and not inside a comment or a template. */
  readonly codeLines: readonly { readonly line: number; readonly indent: number }[];
  readonly brackets: readonly Bracket[];
}

const kinds = [
  { open: '{', close: '}' },
  { open: '(', close: ')' },
  { open: '[', close: ']' },
] as const;
type BracketKind = (typeof kinds)[number];

const isClosing = (sign: string): boolean => kinds.some(({ close }) => close === sign);

/** Files with more brackets are not analysed, because the search is quadratic. A Raft has about 400. */
const bracketsMax = 3_000;

/** The indentation in units of two columns. Rounding down ignores the space left when `} else` loses its `}`. */
function indentOf(line = ''): number {
  const margin = line.slice(0, line.length - line.trimStart().length);
  return Math.floor(margin.replaceAll('\t', '    ').length / 2);
}

/**
 * Tokenizes the source, and lists its brackets and the indentation of its lines.
 * @throws if a string, a template, a comment or a regular expression does not end
 */
function layoutOf(source: string): Layout {
  const lines = source.split('\n');
  const codeLines: { line: number; indent: number }[] = [];
  const brackets: Bracket[] = [];
  const parenthesisIndents: number[] = [];
  let lastLine = 0;
  let indent = 0;
  let isLeading = false;
  const opensBlock = lines.map((line) => line.trimEnd().endsWith('{'));
  const tokens = [...tokenizer(source, { ecmaVersion: 2024, locations: true })];
  for (const [i, { type, loc }] of tokens.entries()) {
    const line = loc?.start.line ?? lastLine;
    if (line > lastLine) {
      indent = indentOf(lines[line - 1]);
      isLeading = true;
      codeLines.push({ line, indent });
    }
    lastLine = loc?.end.line ?? line;
    const sign = type.label === '${' ? '{' : type.label;
    const isTrailing = tokens[i + 1]?.loc?.start.line !== line;
    if (isClosing(sign) || kinds.some(({ open }) => open === sign))
      brackets.push({ sign, line, indent, isLeading, isTrailing });
    isLeading &&= isClosing(sign);
    // After a condition of several lines, the block belongs to the line of its `if`.
    if (sign === '(') parenthesisIndents.push(indent);
    if (sign === ')') {
      const headIndent = parenthesisIndents.pop() ?? indent;
      if (opensBlock[line - 1]) indent = Math.min(indent, headIndent);
    }
  }
  return { lines, codeLines, brackets };
}

/** The first line of code after `opening` that is not indented deeper. By the indentation, its block has ended there. */
const dedentAfter = ({ codeLines }: Layout, opening: Bracket): number =>
  codeLines.find(({ line, indent }) => line > opening.line && indent <= opening.indent)?.line ??
  Infinity;

/** The brackets of one kind, and how they pair. */
class Pairing {
  readonly brackets: readonly Bracket[];
  /** For each opening bracket, its {@link dedentAfter}. */
  readonly #dedents: ReadonlyMap<Bracket, number>;
  readonly #open: string;

  constructor(layout: Layout, { open, close }: BracketKind) {
    this.#open = open;
    this.brackets = layout.brackets.filter(({ sign }) => sign === open || sign === close);
    const openings = this.brackets.filter(({ sign }) => sign === open);
    this.#dedents = new Map(openings.map((opening) => [opening, dedentAfter(layout, opening)]));
  }

  /** Opening brackets minus closing ones. */
  get surplus(): number {
    return 2 * this.#dedents.size - this.brackets.length;
  }

  /**
   * Pairs all brackets except `omitted`. `cost` measures how much the pairs contradict the indentation. `flatShare` is
   * the fraction of blocks (0 to 1) that contain a line that is not indented.
   */
  without(omitted: Bracket | null): { cost: number; flatShare: number; unclosed: Bracket[] } {
    const unclosed: Bracket[] = [];
    const count = { unopened: 0, blocks: 0, flat: 0, hanging: 0, shifted: 0 };
    for (const bracket of this.brackets) {
      if (bracket === omitted) continue;
      if (bracket.sign === this.#open) {
        unclosed.push(bracket);
        continue;
      }
      const opening = unclosed.pop();
      if (!opening) count.unopened++;
      if (!opening || opening.line === bracket.line) continue;
      count.blocks++;
      const lastInnerLine = bracket.isLeading ? bracket.line - 1 : bracket.line;
      if ((this.#dedents.get(opening) as number) <= lastInnerLine) count.flat++;
      if (!bracket.isLeading) count.hanging++;
      else if (bracket.indent !== opening.indent) count.shifted++;
    }
    const { unopened, blocks, flat, hanging, shifted } = count;
    // People rarely misindent a closing bracket, so that counts twice. An unmatched bracket costs the most.
    const cost = flat + hanging + 2 * shifted + 4 * (unopened + unclosed.length);
    return { cost, flatShare: flat / Math.max(blocks, 1), unclosed };
  }
}

/** Whether `line` has text, and is indented deeper than `bracket`. */
const isInside = (line: string, bracket: Bracket): boolean =>
  line.trim() !== '' && indentOf(line) > bracket.indent;

/** The line in which, or after which, the closing bracket for `opening` is missing. */
function placeOfClosing(layout: Layout, opening: Bracket, errorLine: number | null): number {
  const { lines, brackets } = layout;
  const dedent = dedentAfter(layout, opening);
  const block = lines.slice(opening.line - 1, dedent - 1);
  if (opening.sign === '{' && !opening.isTrailing) return opening.line;
  if (opening.sign !== '{') {
    // If the parser failed on the opening line, as in an arrow function's parameters, the bracket is missing there.
    if (errorLine === opening.line && !opening.isTrailing) return opening.line;
    // A condition must close on the line that opens its block. A `{` of an object or arrow function does not count,
    // because it may be inside an argument.
    const head = block.findIndex((line) => line.trimEnd().endsWith('{'));
    if (head >= 0 && !/(=> ?|, ?|[([])\{\s*$/.test(block[head] ?? '')) return opening.line + head;
  }
  const last = block.findLastIndex((line) => isInside(line, opening));
  if (last < 0) return opening.line;
  // The next line may hold what is left of a sequence such as `});`. Then the bracket is missing there.
  const rest = brackets.find(({ line }) => line === dedent);
  const hasRest = rest?.isLeading && isClosing(rest.sign) && rest.indent === opening.indent;
  return hasRest ? dedent : opening.line + last;
}

/**
 * The line where the opening bracket for `closing` is missing: the line above the indented block, if it opens no
 * bracket; otherwise the line of `closing`.
 */
function placeOfOpening(layout: Layout, pairing: Pairing, closing: Bracket): number {
  const head = layout.codeLines.findLast(
    ({ line, indent }) => line < closing.line && indent <= closing.indent,
  );
  if (!head || !closing.isLeading) return closing.line;
  const leftOpen = pairing.brackets
    .filter(({ line }) => line === head.line)
    .reduce((open, { sign }) => (isClosing(sign) ? Math.max(0, open - 1) : open + 1), 0);
  if (leftOpen > 0) return closing.line;
  const block = layout.lines.slice(head.line, closing.line - 1);
  return block.some((line) => isInside(line, closing)) ? head.line : closing.line;
}

function describeUnclosed({ open, close }: BracketKind, from: number, line: number) {
  const text =
    line === from
      ? `A ${open} in this line has no ${close}.`
      : `A ${close} is missing here, for the ${open} in line ${from}.`;
  return { line, text };
}

function describeUnopened({ open, close }: BracketKind, at: number, line: number) {
  const text =
    line === at
      ? `A ${close} in this line has no ${open}.`
      : `A ${open} is missing here, or the ${close} in line ${at} is one too many.`;
  return { line, text };
}

function problemOf(
  layout: Layout,
  kind: BracketKind,
  errorLine: number | null,
): BracketProblem | null {
  const pairing = new Pairing(layout, kind);
  // The order breaks ties: we prefer the suspect nearest to the bracket that a parser would leave unmatched.
  const suspects =
    pairing.surplus > 0
      ? pairing.brackets.filter(({ sign }) => sign === kind.open)
      : pairing.brackets.filter(({ sign }) => sign === kind.close).reverse();
  const { bracket, flatShare } = suspects
    .map((suspect) => ({ bracket: suspect, ...pairing.without(suspect) }))
    .reduce((best, other) => (other.cost < best.cost ? other : best));

  if (kind.open === '{' && flatShare > 0.5) {
    // The file is not indented. Only the outermost block around a missing } is known.
    const [outermost] = pairing.without(null).unclosed;
    const text = 'A } is missing in the block that begins here, or at its end.';
    return outermost ? { line: outermost.line, text } : null;
  }
  return pairing.surplus > 0
    ? describeUnclosed(kind, bracket.line, placeOfClosing(layout, bracket, errorLine))
    : describeUnopened(kind, bracket.line, placeOfOpening(layout, pairing, bracket));
}

/**
 * Locates the missing or extra bracket in a file that does not parse.
 * @param source TypeScript, with LF line endings
 * @param errorLine where the parser has stopped, from 1
 * @returns `null` if the parser's own error is the better guess
 */
export function findUnmatchedBracket(source: string, errorLine: number): BracketProblem | null {
  let layout: Layout;
  try {
    layout = layoutOf(source);
  } catch {
    return null;
  }
  if (layout.brackets.length > bracketsMax) return null;
  const unbalanced = kinds.filter((kind) => new Pairing(layout, kind).surplus !== 0);
  // Trust the parser's line only if one kind of bracket is unbalanced: it may report an error in an arrow function's
  // body at the function's head.
  const trustedLine = unbalanced.length === 1 ? errorLine : null;
  const problems = unbalanced.flatMap((kind) => problemOf(layout, kind, trustedLine) ?? []);
  return problems.toSorted((a, b) => a.line - b.line)[0] ?? null;
}
