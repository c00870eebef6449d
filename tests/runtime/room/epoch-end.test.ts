/** When the next epoch may start empty, because the seats have ended the last one with different stores. */
import { expect, test } from 'vitest';
import { hasNoCommonEndState, type EpochEndReport } from '#runtime/room/epoch/base-state.ts';
import { Membership } from '#runtime/membership/membership.ts';
import type { EpochConfig } from '#runtime/tab/worker-messages.ts';
import { r, roster } from '../../protocols/fixtures/ids.ts';

const cluster = '0123456789abcdef';
const dice = 'each-replica-rolls';

/** @param states a letter for the store of each member; the first five have a seat, and `-` has not reported */
function startsEmpty(bug: string | null, states: string): boolean {
  const voters = roster(5);
  const setting = { cluster, protocol: 'raft', voters, bug } as unknown as EpochConfig;
  const ends = [...states].flatMap((state, i): EpochEndReport | [] =>
    state === '-' ? [] : { from: r(i), cluster, index: 9, state, receivedAt: 0 },
  );
  return hasNoCommonEndState(ends, { setting, membership: new Membership(voters) });
}

test('with a planted bug, it starts empty once no majority can agree any more', () => {
  expect(['abc--', 'abcd-', 'abcde'].map((states) => startsEmpty(dice, states))).toEqual([
    false,
    true,
    true,
  ]);
});

test('[T4] neither a minority of seats nor members without one can cause that', () => {
  for (const states of ['xy---', 'xya--', 'xyaaa', 'x----bcdefg'])
    expect(startsEmpty(dice, states), states).toBe(false);
});

test('[T4] without a planted bug, no reports can', () => {
  expect(startsEmpty(null, 'abcde')).toBe(false);
});
