import { tokenizer } from 'acorn';
import { describe, expect, test } from 'vitest';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { FileError, type FileFailure } from '#protocols/shared/contract/sandbox.ts';
import { parseSourceFile } from '#runtime/sandbox/parse.ts';
import { findUnmatchedBracket } from '#runtime/sandbox/unmatched-bracket.ts';
import { correctRaftFiles } from '../../features/own-code/judge/files/index.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

function failureOf(source: string): FileFailure | null {
  try {
    parseSourceFile(source);
    return null;
  } catch (error) {
    if (error instanceof FileError) return error.failure;
    throw error;
  }
}

/** `source` without each of its `signs` in turn, and with each brace twice. `line` is that of the mistake. */
function* filesWithMistake(source: string, signs: string) {
  const tokens = [...tokenizer(source, { ecmaVersion: 2024, locations: true })];
  for (const [i, { start, end, loc, type }] of tokens.entries()) {
    // Without the } of a template, nobody can tell code from text.
    if (!signs.includes(type.label) || tokens[i + 1]?.type.label === 'template') continue;
    const { line } = present(loc).start;
    for (const sign of '{}'.includes(type.label) ? ['', type.label.repeat(2)] : [''])
      yield { line, text: source.slice(0, start) + sign + source.slice(end) };
  }
}

describe('each single bracket of a Raft', () => {
  const all = [
    ...([5, 4, 3, 2, 1] as const).map((stage) => ({
      name: `skeleton ${stage}`,
      source: codeSkeletonOf(stage),
    })),
    { name: 'the sample', source: sampleSource },
    ...correctRaftFiles,
  ];
  const files = bySuiteSize({ quick: all.slice(0, 1), full: all });
  const signs = bySuiteSize({ quick: '{}', full: '{}()[]' });

  test.each(files)('is found if $name lacks it, and so is a brace too many', ({ source }) => {
    const distances = nonEmpty([...filesWithMistake(source, signs)]).flatMap(({ text, line }) => {
      const failure = failureOf(text);
      // Sucrase does not look closely at an enum or an interface.
      if (!failure) return [];
      const distance = Math.abs(present(failure.line) - line);
      return [{ line, failure, distance, isNamed: failure.text.endsWith(`in line ${line}.`) }];
    });
    const far = distances.filter(({ distance }) => distance > 1);
    expect(far.filter(({ isNamed }) => !isNamed)).toEqual([]);
    expect(far.length / distances.length).toBeLessThan(0.01);
  });
});

const after = '\nfunction g() {\n  if (a) {\n    b();\n  }\n}\n';
const unclosed = 'function f() {\n  if (a) {\n    b();\n  c();\n}';
const missingBrace = 'A } is missing here, for the { in line 2.';

test.each([
  ['a missing }', unclosed, 3, missingBrace],
  ['tabs and CR LF', unclosed.replaceAll('  ', '\t').replaceAll('\n', '\r\n'), 3, missingBrace],
  ['a missing {', 'function f()\n  a();\n  b();\n}', 1, 'A { is missing here, or the } in line 4'],
  ['a } too many', 'function f() {\n  a();\n  }\n  b();\n}', 3, 'A } in this line has no {.'],
  ['a missing )', 'f(1, {\n  a,\n}\n\nb()', 3, 'for the ( in line 1.'],
  ['a missing ]', 'let a = [\n  1,\n  2,\n\nlet b;', 3, 'for the [ in line 1.'],
  [
    'a missing ) after parameters',
    'const f = (a: A: B => [\n  a,\n  a,\n];',
    1,
    'A ( in this line has no ).',
  ],
  [
    'a missing ( after a block',
    'const a = (() => {\n  b();\n  c();\n}));',
    4,
    'A ) in this line has no (.',
  ],
  ['two missing }', `function f() {\n  if (a) {\n    b();`, 3, 'A } is missing here'],
  ['a missing });', 'f(() => {\n  a();\n', 2, 'is missing here'],
  [
    'brackets that are no code',
    "function f() {\n  a('}', /[}]/, `}\n${1}`); // }\n  /* } */ b();",
    4,
    'for the { in line 1.',
  ],
  [
    'braces on lines of their own',
    'function f()\n{\n  if (a)\n  {\n    b();\n  c();\n}',
    5,
    'for the { in line 4.',
  ],
  [
    'a condition of two lines',
    'function f() {\n  if (a &&\n      b) {\n    c();\n  d();\n}',
    4,
    'for the { in line 3.',
  ],
  [
    'careless indentation elsewhere',
    `function d() {\na();\n  }\n${unclosed}\nfunction e() {\na();\n}${after.replace('g', 'h')}`,
    6,
    'for the { in line 5.',
  ],
  ['another mistake', 'function f() {\n  let a = ;\n}', 2, 'Unexpected token'],
  ['a string without an end', `f('a);\n${unclosed}`, 1, 'Unterminated string'],
])('%s', (_, source, line, text) => {
  expect(failureOf(source + after)).toEqual({ line, text: expect.stringContaining(text) });
});

test('a file without indentation gets the function that lacks the brace', () => {
  expect(failureOf(`a();\n${unclosed}${after}`.replaceAll('  ', ''))).toEqual({
    line: 2,
    text: expect.stringContaining('in the block that begins here'),
  });
});

test('a file with very many brackets is left to the parser', () => {
  expect(findUnmatchedBracket(`{${'{}'.repeat(1_000)}`, 1)).not.toBeNull();
  expect(findUnmatchedBracket(`{${'{}'.repeat(30_000)}`, 1)).toBeNull();
});
