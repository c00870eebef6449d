import { expect, test } from 'vitest';
import type { GroupPicture, GroupSeatPicture } from '#runtime/hall/group-messages.ts';
import { shownSeatSignsOf, shownStatesOf } from '#ui/screens/groups/key-signs.ts';

const group = (
  state: GroupPicture['state'],
  ...seats: Partial<GroupSeatPicture>[]
): GroupPicture => ({
  number: 1,
  state,
  seats: seats.map((seat) => ({ name: 'Ben', condition: 'running', liar: null, ...seat })),
  leader: state === 'commits' ? 0 : null,
  unseated: 0,
});

const keyOf = (...groups: GroupPicture[]): string[] => [
  ...shownStatesOf(groups),
  ...shownSeatSignsOf(groups).map(({ word }) => word),
];

test('the key has only the signs of the rings, each once', () => {
  expect(keyOf()).toEqual([]);
  expect(keyOf(group('commits', {}, {}), group('commits', {}))).toEqual(['commits', 'leads']);
  expect(keyOf(group('silent', { condition: 'unknown' }))).toEqual(['silent', 'unknown']);
});

test('the order of the groups does not change the key', () => {
  const groups = [group('stalled', { condition: 'paused' }), group('commits', { liar: 'lies' })];
  for (const order of [groups, groups.toReversed()])
    expect(keyOf(...order)).toEqual(['commits', 'stalled', 'leads', 'lying', 'paused']);
});

test('a broken group has its sign explained, also while its victim is down', () => {
  expect(keyOf(group('forked', { condition: 'crashed' }))).toEqual(['crashed', 'forked']);
});

test('a crashed bot has no icon of a bot, so the key has none', () => {
  expect(keyOf(group('stalled', { name: null, condition: 'crashed' }))).not.toContain('bot');
  expect(keyOf(group('stalled', { name: null }))).toContain('bot');
});
