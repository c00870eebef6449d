import { expect, test } from 'vitest';
import { printerDictionary, printerGlossary } from '#features/printer/ui/glossary.ts';
import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
import {
  glossary,
  splitAtGlossaryWords,
  type GlossarySubject,
} from '#ui/base/kit/glossary/glossary.ts';
import { nonEmpty } from '../../../setup/present.ts';

const marked = (text: string): string =>
  splitAtGlossaryWords(text)
    .map(({ text, word }) => (word ? `<${text}:${word.name}>` : text))
    .join('');

test('the first use of a word is found in any of its forms, and the text stays whole', () => {
  expect(marked('Terms end. Term 2 has two entries: a no-op’s entry.')).toBe(
    '<Terms:term> end. Term 2 has two <entries:entry>: a <no-op:no-op>’s entry.',
  );
});

test('parts of other words and quotations are left alone', () => {
  const text = 'Logé’s clock terminates the pre-commit of “put seat = 4”';
  expect(marked(text)).toBe(text);
});

test.each([
  ['protocols', 'protocols', glossary],
  ['the printer', printerDictionary, printerGlossary],
] as const)(
  'each word about %s has one sentence, which uses it, and a lesson',
  (_name, subject, words) => {
    for (const word of nonEmpty(words)) {
      expect(lessonNamed(word.lesson ?? ''), word.name).toBeDefined();
      expect(word.text).toMatch(/^[A-Z][^.]+\.$/);
      expect(splitAtGlossaryWords(word.text, subject).map((piece) => piece.word)).toContain(word);
    }
  },
);

test.each([
  ['log', 'state machine replication'],
  ['entry', 'fsync'],
  ['seat', 'Sybil attack'],
  ['partition', 'split brain'],
  ['convicted', 'equivocation'],
  ['batch', 'throughput'],
])('the plain word “%s” teaches the term “%s”', (word, term) => {
  expect(glossary.find(({ name }) => name === word)?.text).toContain(term);
});

test('a lock and a lease mean something else where the printer is the subject', () => {
  const lessonsOf = (subject: GlossarySubject) =>
    splitAtGlossaryWords('a lock, a lease, a session', subject).flatMap(
      ({ word }) => word?.lesson ?? [],
    );
  expect(lessonsOf('protocols')).toEqual(['is-it-final', 'the-slow-clock']);
  expect(lessonsOf(printerDictionary)).toEqual([
    'who-has-the-printer',
    'who-has-the-printer',
    'who-is-here',
  ]);
});
