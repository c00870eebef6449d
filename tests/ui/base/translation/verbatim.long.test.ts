import { expect, test } from 'vitest';
import { describeCommand, shortCommand } from '#protocols/shared/contract/service/command-text.ts';
import { fieldsOf, storeOps, type Command } from '#protocols/shared/contract/service/commands.ts';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { simulatedMemberNames } from '#ui/screens/alone/setups/scenarios.ts';
import { splitAtGlossaryWords } from '#ui/base/kit/glossary/glossary.ts';
import { markCommandVerbatim } from '#ui/cluster/model/untrusted/mark-verbatim.ts';
import {
  addVerbatimName,
  addVerbatimValue,
  splitVerbatim,
  splitVerbatimAndNumbers,
} from '#ui/base/translation/verbatim.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { readSources } from '../../../setup/parsed-sources.ts';

/** `text` with brackets around what stays as it is. */
const marked = (text: string, split = splitVerbatim): string =>
  split(text)
    .map((piece) => (piece.isVerbatim ? `[${piece.text}]` : piece.text))
    .join('');

test('a name stays as a whole word, whatever characters it has', () => {
  for (const name of ['Rose', 'Mr. (X+']) addVerbatimName(name);
  expect(marked('Rose’s vote for Mr. (X+ rose; Roses do not.')).toBe(
    '[Rose]’s vote for [Mr. (X+] rose; Roses do not.',
  );
});

test('a value that is also a word of ours stays only where it is quoted', () => {
  for (const value of ['house', 'good morning']) addVerbatimValue(value);
  expect(marked('The house decided house, not “house” or good morning.')).toBe(
    'The house decided [house], not “[house]” or [good morning].',
  );
});

test.each(storeOps)('the command %s stays as a whole', (op) => {
  const fields = fieldsOf(op).map(({ name }) => [name, `my ${name}`]);
  const command = { op, ...Object.fromEntries(fields) } as Command;
  markCommandVerbatim(command);
  for (const text of [describeCommand(command), shortCommand(command)])
    expect(marked(`It sends ${text} again`)).toBe(`It sends [${text}] again`);
});

test('the names and values of our own texts stay', () => {
  const values = protocolNames.flatMap((name) => protocolNamed(name).instances?.values ?? []);
  const foods = readSources()
    .filter(({ path }) => path.startsWith('src/lib/features/workshop/lessons/content/'))
    .flatMap(({ text }) => [
      ...text.matchAll(/(?:writeLunchAct\('\w+'|putAction\('lunch'), '(\w+)'/g),
    ])
    .map(([, food = '']) => food);
  const words = [
    ...simulatedMemberNames,
    ...nonEmpty(values),
    ...nonEmpty(foods),
    'Raft',
    'PRE-PREPARE',
  ];
  expect(words.filter((word) => marked(`so ${word} wins`) !== `so [${word}] wins`)).toEqual([]);
});

test('a number takes its unit along', () => {
  expect(marked('In 1.5 s, 3 seats get 80 ms.', splitVerbatimAndNumbers)).toBe(
    'In [1.5 s], [3] seats get [80 ms].',
  );
});

test('a word of the glossary inside a command is not explained', () => {
  addVerbatimValue('our new leader');
  expect(splitAtGlossaryWords('put k = our new leader')).toEqual([
    { text: 'put k = our new leader', isVerbatim: true, word: null },
  ]);
});

test.each([
  [
    'a style or a script reads a label',
    /\[(aria-label|title|placeholder)\b|\.(innerText|textContent)\b/,
  ],
  ['code may be translated', /<(code|kbd)\b(?![^>]*translate="no")/],
  ['a style has prose', /\bcontent: *['"][^'"]*\p{L}{2}/u],
])('in no component, %s', (_, pattern) => {
  const components = nonEmpty(readSources().filter(({ path }) => /^src\/.*\.svelte$/.test(path)));
  expect(components.filter(({ text }) => pattern.test(text)).map(({ path }) => path)).toEqual([]);
});
