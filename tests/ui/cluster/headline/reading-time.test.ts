import { expect, test } from 'vitest';
import type { Headline } from '#ui/cluster/headline/headline.ts';
import type { HeadlineTopic } from '#ui/cluster/headline/line.ts';
import {
  glanceMs,
  HeadlineHolder,
  holdMsOf,
  readingMs,
} from '#ui/cluster/headline/reading-time.ts';
import { testMemberId } from '../model/fixtures.ts';
import { ManualClock } from '../../../runtime/mesh/manual-clock.ts';

const headline = (topic: HeadlineTopic, reason = ''): Headline => ({
  topic,
  title: [topic],
  reason,
  tone: 'plain',
  why: { lesson: '', text: '' },
  offer: null,
  needsNewCluster: false,
  faultsKey: '',
  isLeaderless: false,
  claims: { leader: null, canCommit: [], cannotCommit: [], convicted: [] },
});

function showing(first: Headline) {
  const clock = new ManualClock();
  const shown: HeadlineTopic[] = [];
  const holder = new HeadlineHolder(clock, ({ topic }) => shown.push(topic));
  holder.update(first, 'live');
  return { clock, shown, holder };
}

test('a longer headline stays longer, up to a limit', () => {
  const holdOf = (length: number) =>
    holdMsOf(headline('election', 'x'.repeat(length)), headline('calm'));
  expect([holdOf(0), holdOf(500)]).toEqual([readingMs.min, readingMs.max]);
  expect(holdOf(100)).toBeGreaterThan(holdOf(70));
});

test('a long headline gives way sooner once somebody else leads', () => {
  const shown = headline('election', 'x'.repeat(500));
  const claims = { ...shown.claims, leader: testMemberId(1) };
  expect(holdMsOf(shown, { ...headline('new leader'), claims })).toBe(readingMs.min);
});

test('"need a new leader" gives way as soon as the ring shows a crown', () => {
  const { shown, holder } = showing({ ...headline('election'), isLeaderless: true });
  holder.update(headline('new leader'), 'live');
  expect(shown).toEqual(['election', 'new leader']);
});

test('the newest headline follows, and those in between are never shown', () => {
  const { clock, shown, holder } = showing(headline('election'));
  for (const topic of ['new leader', 'absence', 'calm'] as const) {
    clock.advance(500);
    holder.update(headline(topic), 'live');
  }
  clock.advance(readingMs.min - 1_501);
  expect(shown).toEqual(['election']);
  clock.advance(60_000);
  expect(shown).toEqual(['election', 'calm']);
});

test('a change that is undone in time is never shown, and a resting room has no timer', () => {
  const { clock, shown, holder } = showing(headline('absence'));
  holder.update(headline('election'), 'live');
  holder.update(headline('absence'), 'live');
  expect(clock.pending).toBe(0);
  clock.advance(60_000);
  holder.update(headline('absence'), 'live');
  expect([shown, clock.pending]).toEqual([['absence'], 0]);
});

test('a headline that has been read gives way at once', () => {
  const { clock, shown, holder } = showing(headline('absence'));
  clock.advance(readingMs.max);
  holder.update(headline('calm'), 'live');
  expect(shown).toEqual(['absence', 'calm']);
});

test.each([
  ['election', 'conviction'],
  ['election', 'own fault'],
  ['own fault', 'calm'],
  ['starting', 'calm'],
] as const)('%s gives way to %s after a glance', (from, to) => {
  const { clock, shown, holder } = showing(headline(from));
  holder.update(headline(to), 'live');
  clock.advance(glanceMs - 1);
  expect(shown).toEqual([from]);
  clock.advance(1);
  expect(shown).toEqual([from, to]);
});

test('nothing is held after a jump in time, or while somebody steps through the past', () => {
  const { clock, shown, holder } = showing(headline('conviction'));
  holder.update(headline('election'), null);
  holder.update(headline('absence'), null);
  holder.update(headline('new leader'), 'live');
  holder.update(headline('calm'), 'the next cluster');
  expect(shown).toEqual(['conviction', 'election', 'absence', 'new leader', 'calm']);
  expect(clock.pending).toBe(0);
});
