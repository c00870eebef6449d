/** What a wall says of a cluster of files, also when a seat reports falsely. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { ownRoomOutline, type RuleBreach } from '#protocols/own/room-outline.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { buildWallWarning } from '#ui/cluster/protocols/own/wall.ts';
import { numberedMemberId } from '../guard/guard-fixture.ts';

const twoVotes: RuleBreach = { rule: 'two votes', term: 3, index: 0, candidates: [0, 2] };
const reportOf = (breach: object) => ({ breach, missedDuty: null });
const leads = { role: 'leader' };

/** Ana, Ben and Cleo, with these parts of their summaries. */
const seatsWith = (summaries: readonly object[], fork: SeatView['fork'] = null): SeatView[] =>
  ['Ana', 'Ben', 'Cleo'].map((name, i) => {
    const summary = { role: 'follower', term: 3, ...summaries[i] };
    return { id: numberedMemberId(i), name, condition: 'running', summary, fork } as SeatView;
  });

test('it is silent while one seat leads and nobody reports anything', () => {
  expect(buildWallWarning(seatsWith([leads]))).toBe('');
});

test('it names the replica that voted twice, and both leaders', () => {
  expect(buildWallWarning(seatsWith([leads, { detail: reportOf(twoVotes) }, leads]))).toBe(
    'Ben’s replica voted twice in term 3: for Ana and for Cleo. Ana and Cleo each say that they lead term 3.',
  );
});

test('[T4] a false claim to lead, or a false digest, blames nobody', () => {
  const sides = [
    { digest: 'aa', seats: [numberedMemberId(0), numberedMemberId(1)] },
    { digest: 'bb', seats: [numberedMemberId(2)] },
  ];
  const forked = seatsWith([], { of: 'command', index: 4, sides });
  for (const seats of [seatsWith([leads, {}, leads]), forked]) {
    expect(buildWallWarning(seats)).toMatch(/The messages do not show who is wrong\.$/);
  }
});

test('[T4] a report can name no culprit and carry no text, and cannot hide another report', () => {
  const { detail = v.never() } = ownRoomOutline;
  expect(v.is(detail, reportOf(twoVotes))).toBe(true);
  expect(v.is(detail, reportOf({ ...twoVotes, replica: numberedMemberId(1) }))).toBe(false);
  expect(v.is(detail, reportOf({ ...twoVotes, rule: 'Ben cheats' }))).toBe(false);
  expect(v.is(detail, { breach: null, missedDuty: 'Ben cheats' })).toBe(false);
  const invented = { detail: reportOf({ ...twoVotes, candidates: [0, 99] }) };
  expect(buildWallWarning(seatsWith([invented, { detail: reportOf(twoVotes) }]))).toBe(
    'Ana’s replica voted twice in term 3: for itself and for somebody. Ben’s replica broke a rule too.',
  );
});
