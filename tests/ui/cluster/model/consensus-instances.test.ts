/** What screens say about a protocol without a log. */
import { expect, test } from 'vitest';
import { botsOnlyInputHint, eraOf } from '#ui/cluster/model/consensus-instances.ts';
import { seatFixture, summaryFixture } from './fixtures.ts';

test('a screen says where to give an input only if no person can give one', () => {
  const values = ['tea', 'soup'] as const;
  const bot = seatFixture(0, { bot: 'a bot in your tab' });
  expect(botsOnlyInputHint([bot, seatFixture(1)], { values, inputs: 'first' })).toContain(
    'screen of Ana',
  );
  expect(botsOnlyInputHint([bot, seatFixture(1)], { values, inputs: 'all' })).toBe('');
  expect(botsOnlyInputHint([bot], { values, inputs: 'all' })).toContain('screen of Ana');
});

test('between two instances, a replica shows the phase in which it decided', () => {
  const open = {
    instance: 2,
    input: null,
    decision: null,
    phase: 0,
    wantsInput: true,
    value: null,
    tallies: [],
    waitsFor: [],
  };
  const past = [{ instance: 1, input: 0, decision: 1, phase: 3 }] as const;
  expect(eraOf(summaryFixture({ term: 0, instances: { past, open } }))).toBe(3);
  expect(eraOf(summaryFixture({ term: 1, instances: { past, open } }))).toBe(1);
  expect(eraOf(summaryFixture({ term: 0 }))).toBe(0);
});
