/** C28: the epoch chooses how leaders rotate, and all replicas and forensics follow that. */
import { describe, expect, test } from 'vitest';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { bugs, type HotStuffBug } from '#protocols/hotstuff/faults/bugs.ts';
import { basicHotStuff, hotStuff, jolteon } from '#protocols/hotstuff/protocol.ts';
import { leaderOf } from '#protocols/hotstuff/rules.ts';
import { r, roster } from '../fixtures/ids.ts';
import { testService } from '../fixtures/service.ts';

const voters = roster(4);
const none = { every: 0, kept: 0 };
const context = (switches: readonly string[]) => {
  return { self: r(0), voters, timing: profiles.fast, service: testService(), switches };
};

describe.each<[string, Pick<HotStuffBug, 'create'>]>([
  ['chained', hotStuff],
  ['Jolteon', jolteon],
  ['basic', basicHotStuff],
  ['chained, with a mistake planted', bugs[0] as HotStuffBug],
])('%s', (_name, { create }) => {
  const settingWith = (...switches: string[]) => create(context(switches), none).state.setting;
  const leadersWith = (...switches: string[]): number[] =>
    [1, 2, 3, 4, 5, 8].map((view) =>
      voters.indexOf(leaderOf(view, null, settingWith(...switches))),
    );

  test('[C28] another leader in each view, or each for four views', () => {
    expect(leadersWith()).toEqual([1, 2, 3, 0, 1, 0]);
    expect(leadersWith('steady-leaders')).toEqual([0, 0, 0, 1, 1, 2]);
  });

  test('[C28] by reputation', () => {
    expect(settingWith('reputation').rotation).toEqual({ type: 'reputation' });
  });
});
