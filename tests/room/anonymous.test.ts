/** A run saved without names and values has none of them left, and keeps its form. */
import { expect, test } from 'vitest';
import { anonymous } from '#lib/room/recording/anonymous.ts';
import type { Line } from '#lib/room/recording/lines.ts';
import { harnessOf, withLog } from '../protocols/fixtures/harnesses.ts';
import { livesOf } from '../protocols/fixtures/lives.ts';

/** All texts in `lines`; with `fields`, only those directly in one of them. */
function textsIn(lines: readonly Line[], fields: readonly string[] | null): Set<string> {
  const texts = new Set<string>();
  JSON.stringify(lines, (field, value: unknown) => {
    if (typeof value === 'string' && (fields?.includes(field) ?? true)) texts.add(value);
    return value;
  });
  return texts;
}

// Without a log, people write no texts.
test.each(withLog)('no key and no value is left in the steps of %s', (name) => {
  const texts = livesOf(harnessOf(name), 1).flatMap(({ text }) => text.trimEnd().split('\n'));
  const lines = texts.map((text) => JSON.parse(text) as Line);
  const requests = lines.filter((line) => line.type === 'step' && line.event.type === 'request');
  const written = textsIn(requests, ['key', 'value', 'expected']);
  expect(written.size).toBeGreaterThan(4);
  const without = lines.map((line) => anonymous(line, () => 'Replica 1'));
  const left = textsIn(without, null);
  expect([...written].filter((text) => text !== '' && left.has(text))).toEqual([]);
  expect(without.map(({ type }) => type)).toEqual(lines.map(({ type }) => type));
});
