import { expect, test } from 'vitest';
import { logTailMax } from '#protocols/shared/contract/display/summary.ts';
import { assignRoles } from '#features/workshop/lessons/roles/assign-roles.ts';
import { whoHasThePrinterLesson } from '#features/workshop/lessons/content/practice/who-has-the-printer.ts';
import { whoIsHereLesson } from '#features/workshop/lessons/content/practice/who-is-here.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { r } from '../../../protocols/fixtures/ids.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import { advanceLesson, playLessonUntil } from './play-lesson.ts';

if (isFullSize) {
  test('a step begins at once after a long vote, although the printer’s tab has filled the log meanwhile', async () => {
    const simulation = await SimulatedLesson.open(whoHasThePrinterLesson, 1, 2);
    playLessonUntil(simulation, ({ step }) => step === 2);
    advanceLesson(simulation, 30_000);
    expect(simulation.run.phase).toBe('ask');
    expect(simulation.timeline.simulation.monitor.applied.length).toBeGreaterThan(logTailMax);
    simulation.next();
    advanceLesson(simulation, 1_000);
    expect(simulation.run.phase).toBe('act');
  });
}

test('the facilitator, whose tab ends sessions, is neither put to sleep nor cut off', () => {
  const [own, ...bots] = [0, 1, 2, 3, 4].map((i) => ({ id: r(i), isBot: i > 0 }));
  const draw = { people: own ? [own] : [], bots, facilitator: r(0), holder: null, random: () => 0 };
  expect(assignRoles(whoIsHereLesson, draw).find(({ id }) => id === r(0))?.role).toBe('L');
});
