import { expect, test } from 'vitest';
import { roomProtocolNames, type RoomProtocolName } from '#protocols/registry.ts';
import { groupLimits } from '#runtime/hall/group-limits.ts';
import SizeWarning from '#ui/panels/epoch/SizeWarning.svelte';
import { renderToText } from '../../../room-simulation/stories/helpers/components.ts';

const warningOf = (protocol: RoomProtocolName, size: number): string =>
  renderToText(SizeWarning, { protocol, size }).trim();

test('a room warns of more seats than its protocol can serve', () => {
  expect(warningOf('honeybadger', 17)).toBe('HoneyBadger is too slow for over 16 phones.');
  expect(warningOf('honeybadger', 16)).toBe('');
  expect(warningOf('raft', 25)).toBe('');
});

test('every protocol serves the largest group, so the choices for groups need no warning', () => {
  expect(roomProtocolNames.filter((name) => warningOf(name, groupLimits.seatsMax))).toEqual([]);
});
