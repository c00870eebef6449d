import { expect, test } from 'vitest';
import { findTheLiarLesson } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { lecturerNotesOf } from '#features/workshop/ui/remote/lecturer-notes.ts';

test('from the first page of Find the liar, the notes say that a console shows the primary', async () => {
  const { run } = await SimulatedLesson.open(findTheLiarLesson, 1);
  const [first] = lecturerNotesOf(run, null, () => 'Ana').lines;
  expect(first?.text).toMatch(/every replica must know its primary.*console .* shows who it is/);
});
