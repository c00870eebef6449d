import { expect, test } from 'vitest';
import { logTailMax } from '#protocols/shared/contract/summary.ts';
import { castOf } from '#features/workshop/lessons/roles/cast.ts';
import { whoHasThePrinter } from '#features/workshop/lessons/content/practice/who-has-the-printer.ts';
import { whoIsHere } from '#features/workshop/lessons/content/practice/who-is-here.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { isFullSize } from '../../../setup/size.ts';
import { pass } from './play.ts';

if (isFullSize) {
  test('a step begins at once after a long vote, although the printer’s tab has filled the log meanwhile', async () => {
    const played = await SimulatedLesson.open(whoHasThePrinter, 1, 2);
    while (played.run.step < 2) played.next();
    pass(played, 30_000);
    expect(played.run.phase).toBe('ask');
    expect(played.timeline.simulation.watch.applied.length).toBeGreaterThan(logTailMax);
    played.next();
    pass(played, 1_000);
    expect(played.run.phase).toBe('act');
  });
}

test('the facilitator, whose tab ends sessions, is neither put to sleep nor cut off', () => {
  const [own, ...bots] = [0, 1, 2, 3, 4].map((i) => ({ id: r(i), isBot: i > 0 }));
  const draw = { people: own ? [own] : [], bots, facilitator: r(0), holder: null, random: () => 0 };
  expect(castOf(whoIsHere, draw).find(({ id }) => id === r(0))?.role).toBe('L');
});
