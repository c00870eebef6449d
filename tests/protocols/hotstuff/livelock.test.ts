/** [CS28] The adversary that keeps two-phase HotStuff from deciding for ever, against each rule set. */
import { describe, expect, test } from 'vitest';
import type { HotStuffBug } from '#protocols/hotstuff/faults/bugs.ts';
import {
  basicHotStuffHarness,
  hotStuffHarness,
  jolteonHarness,
} from '#protocols/hotstuff/faults/index.ts';
import { Adversary, findLivelock } from '#protocols/hotstuff/faults/livelock.ts';

const twoPhases = basicHotStuffHarness.bugs.find(
  ({ name }) => name === 'two-phases',
) as HotStuffBug;

/** Views that it takes to decide the request; `null`: more than `max`. */
function viewsUntilDecided(create: typeof twoPhases.create, max: number): number | null {
  const adversary = new Adversary(create, 0);
  for (let views = 0; views < max; views++) if (adversary.playView() === null) return views;
  return null;
}

describe('[HI9] every honest message arrives in time, in an order that an adversary chooses', () => {
  test.each([
    ['basic', basicHotStuffHarness],
    ['chained', hotStuffHarness],
    ['Jolteon', jolteonHarness],
  ])('%s: decides within two rounds of leaders', (_name, { create }) => {
    expect(findLivelock(create)).toBeNull();
    expect(viewsUntilDecided(create, 8)).not.toBeNull();
  });

  test('with two phases the same four views repeat for ever', () => {
    expect(findLivelock(twoPhases.create)).toMatchObject({
      id: 'HI9',
      text: expect.stringContaining('the same 4 repeat for ever'),
    });
    // The same loop, played for many more views.
    expect(viewsUntilDecided(twoPhases.create, 200)).toBeNull();
  });
});
