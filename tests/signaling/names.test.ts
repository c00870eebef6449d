/** Names in all scripts are valid, and no two names in a room look the same. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { graphemesOf, areNamesConfusable, nameLimits, parseName } from '#signaling/rules/names.ts';

describe('what is a name', () => {
  const names = {
    'a joined emoji': '👨‍👩‍👧‍👦 Müller',
    'a Persian half-space': 'علی\u200cرضا',
    'a Sinhala joiner': 'ශ්\u200dරී',
    'Devanagari vowel signs': 'श्रीमती लक्ष्मीबाई कुलकर्णी',
    'Burmese marks, one above the other': 'မြွှေ့',
    'Hebrew points': 'עִבְרִית',
    'a Japanese variant': '葛\u{e0100}城',
    'a flag made of tags': '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f} Iain',
    'an apostrophe': 'Aoife O’Brien',
    'one letter': '李',
    'as many letters as there may be': 'é'.repeat(nameLimits.lettersMax),
  };
  test.each(Object.entries(names))('%s', (_, name) => {
    expect(parseName(name)).toBe(name.normalize('NFC'));
  });

  const cleaned = {
    'spaces round it and several in it': ['  Jo \u00a0 Ann ', 'Jo Ann'],
    'a mark that turns the direction': ['A\u202ena\u200f', 'Ana'],
    'a joiner that joins nothing': ['\u200dAna\u200c', 'Ana'],
    'what came along when it was copied': ['\ufeffA\u00adna\u200b\u0007', 'Ana'],
    'a letter and its accent apart': ['Zoe\u0308', 'Zoë'],
    'a tower of accents': [`Z${'\u0301'.repeat(40)}`, 'Ź\u0301'],
    'a tower of different accents': ['x\u0300\u0301\u200d\u0302\u0303\u0304', 'x\u0300\u0301'],
    'a tower of Thai marks': [`ก${'\u0e49\u200d'.repeat(12)}`, 'ก\u0e49'],
    'a character as wide as a line': ['Ana \ufdfd\u2e3b\u{1242b}', 'Ana'],
    'what kept a letter from its accent': ['Zoe\u200b\u0308 \u200b B', 'Zoë B'],
  };
  test.each(Object.entries(cleaned))('without %s', (_, [typed = '', name = '']) => {
    expect(parseName(typed)).toBe(name);
    expect(parseName(name)).toBe(name);
  });

  test('[T6] a name stays the same however often it is parsed', async () => {
    const unit = fc.constantFrom(
      ...'ae \u200b\u200d\u0301\u0308\u0323\u0e49\ufdfd\ufe0f\u1100\u1161',
    );
    await fc.assert(
      fc.property(fc.string({ unit, maxLength: 24 }), (typed) => {
        const name = parseName(typed);
        expect(name && parseName(name)).toBe(name);
      }),
    );
  });

  const none = ['', ' \u2800\u3000', '\u200d', '\u3164', '\u0301', '\ud800', 'a'.repeat(25)];
  test.each([...none, '👨‍👩‍👧‍👦'.repeat(5)])('%j is none', (typed) => {
    expect(parseName(typed)).toBeNull();
  });
});

describe('two names that look the same', () => {
  test.each([
    ['Ana', 'ANA'],
    ['Ana', 'ａｎａ'],
    ['Ana', 'Аnа'],
    ['Νina', 'Nina'],
    ['Ana', 'A\u200dna\u{e0100}'],
    ['Zoë', 'Zoe\u0308'],
    ['Jo Ann', 'jo\u2003ann'],
    ['Ian', 'lan'],
    ['Otto', '0tto'],
    ['𝓐𝓷𝓪', 'ana'],
    ['علی\u200cرضا', 'عليرضا'],
  ])('%s, %s', (one, other) => {
    expect([areNamesConfusable(one, other), areNamesConfusable(other, one)]).toEqual([true, true]);
  });

  test.each([
    ['Ian', 'Lan'],
    ['Zoe', 'Zoë'],
    ['Eva', 'Ева'],
    ['Jo Ann', 'Joann'],
    ['👩🏽‍🚀', '👩🏿‍🚀'],
    ['👨‍👩‍👧', '👨‍👩‍👦'],
  ])('%s and %s are two', (one, other) => {
    expect(areNamesConfusable(one, other)).toBe(false);
  });
});

test.each([
  '👨‍👩‍👧‍👦1️⃣🏳️‍🌈🇩🇪🇫🇷🏴󠁧󠁢󠁳󠁣󠁴󠁿',
  'Nguyễn 한국'.normalize('NFD'),
  '한국 山田',
  'علی\u200cرضا مُحَمَّد',
  'श्रीमती लक्ष्मीबाई क्\u200dष क्\u200cष',
  'লক্ষ্মী లక్ష్మి ലക്ഷ്മി லக்ஷ்மி ශ්\u200dරී',
  'น้ำผึ้ง ស្រី မြွှေ့',
  'a\u200db\nc',
])('the letters of %s are those of Unicode', (text) => {
  const segments = [...new Intl.Segmenter().segment(text)];
  expect(graphemesOf(text)).toEqual(segments.map(({ segment }) => segment));
});

test('splitting a text into letters loses nothing', async () => {
  const texts = fc.string({ unit: 'binary' });
  await fc.assert(
    fc.property(texts, (text) => {
      expect(graphemesOf(text).join('')).toBe(text);
    }),
  );
});

test('a letter is what readers see as one', () => {
  expect(graphemesOf('👩🏽‍🚀é')).toEqual(['👩🏽‍🚀', 'é']);
});
