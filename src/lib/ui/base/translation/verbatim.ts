/** Finds the parts of a sentence that the browser must not translate: names, keys, values, commands, identifiers. */
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';

export interface TextSegment {
  readonly text: string;
  readonly isVerbatim: boolean;
}

/** A half-open range of characters: `start` is included, `end` is not. */
type Range = readonly [start: number, end: number];

/** The page remembers at most this many names, and as many values. Further ones evict the oldest. */
const rememberedMax = 500;
const names = new Set<string>();
const values = new Set<string>();

function remember(known: Set<string>, text: string): void {
  if (!/\p{L}/u.test(text)) return;
  known.delete(text);
  known.add(text);
  evictOldest(known, rememberedMax);
}

/** Registers the name of a person or bot, so that the browser does not translate it in any sentence. */
export const addVerbatimName = (name: string): void => remember(names, name);

/** Registers a key or value, so that the browser does not translate it where a sentence quotes it. */
export const addVerbatimValue = (text: string): void => remember(values, text);

const operations = 'put|get|cas|delete|append';
/** Verbs that are followed by a value, as in “decided soup”. */
const verbs = 'decided|has|have|proposes?|locked on|(?:prevotes|proof) for';

/** The words in our own texts that must not be translated. A test checks them against lessons, protocols and commands. */
const ownWords = [
  'Ana|Ben|Eva|Ida|Leo|Max|Noa|Uma|Zoe|Kim',
  '[Pp]izza|[Ss]oup|[Tt]ea|[Rr]ice|[Cc]ake|[Cc]offee|[Cc]urry|[Ss]alad',
  String.raw`(?<!\b(?:[Aa]n|[Tt]he|[Tt]his|Sybil) )(?:attack|retreat)`,
  'Synod|Raft|(?:Multi-)?Paxos|Viewstamped Replication|Zab|Tendermint|Jolteon|Ben-Or|etcd',
  // Matches camel-case identifiers (AppendEntries, votedFor) and upper-case ones (PRE-PREPARE, S1, R17, room codes).
  String.raw`[A-Za-z][a-z]+[A-Z]\w*|\d*[A-Z][A-Z\d]+(?:-[A-Z]+)*`,
  // Matches commands and formulas with an equals sign: `put x = 1`, `lunch=soup`, `f = 1`.
  String.raw`(?:(?:${operations}) )?\w+ ?= ?\w+`,
];
const ownPattern = new RegExp(
  String.raw`(?<![\p{L}\d])(?:${ownWords.join('|')})(?![\p{L}\d])|\u2068[^\u2069]*\u2069`,
  'gu',
);

/** Matches a number together with its unit, because the unit changes as the number grows. */
const numberPattern = /(?<![\p{L}\d])\d+(?:[.,:]\d+)*(?:\s(?:ms|s|min|[kM]?B|%)(?!\p{L}))?/gu;

/** A value such as `a` or `leader` is also an ordinary word. It counts as a value only next to these two patterns. */
const beforeValue = new RegExp(
  String.raw`(?:\b(?:${operations}) |: | ?[=→] ?|(?<=“|\b(?:${verbs}) ))\u2068?$`,
);
const afterValue = /^(?: ?[=→]|\)| and \d+ more)/;

function* occurrences(word: string, text: string): Generator<Range> {
  for (let start = text.indexOf(word); start >= 0; start = text.indexOf(word, start + 1)) {
    const end = start + word.length;
    if (!/[\p{L}\d]/u.test(text.charAt(start - 1) + text.charAt(end))) yield [start, end];
  }
}

function* valueRanges(value: string, text: string): Generator<Range> {
  for (const [start, end] of occurrences(value, text)) {
    const before = beforeValue.exec(text.slice(0, start));
    const isOneWord = /^\p{L}+$/u.test(value);
    if (before || !isOneWord || afterValue.test(text.slice(end))) {
      yield [before?.index ?? start, end];
    }
  }
}

const matches = (pattern: RegExp, text: string): Range[] =>
  [...text.matchAll(pattern)].map((match) => [match.index, match.index + match[0].length]);

/** Whether `text` matches the built-in verbatim words. Names and values registered at run time do not count. */
export const hasOwnVerbatimWord = (text: string): boolean => matches(ownPattern, text).length > 0;

function verbatimRanges(text: string): Range[] {
  const ranges = matches(ownPattern, text);
  for (const name of names) if (text.includes(name)) ranges.push(...occurrences(name, text));
  for (const value of values) if (text.includes(value)) ranges.push(...valueRanges(value, text));
  return ranges;
}

function splitAt(ranges: readonly Range[], text: string): TextSegment[] {
  const isVerbatim = new Uint8Array(text.length);
  for (const [start, end] of ranges) isVerbatim.fill(1, start, end);
  const pieces: TextSegment[] = [];
  for (let start = 0, end = 1; end <= text.length; end++) {
    if (isVerbatim[end] === isVerbatim[start]) continue;
    pieces.push({ text: text.slice(start, end), isVerbatim: isVerbatim[start] === 1 });
    start = end;
  }
  return pieces;
}

/** Splits `text` into non-empty segments that alternate between translatable prose and verbatim text. */
export const splitVerbatim = (text: string): TextSegment[] => splitAt(verbatimRanges(text), text);

/** Like {@link splitVerbatim}, and numbers are verbatim too. */
export const splitVerbatimAndNumbers = (text: string): TextSegment[] =>
  splitAt([...verbatimRanges(text), ...matches(numberPattern, text)], text);
