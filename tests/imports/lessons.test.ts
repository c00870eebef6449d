/** The texts of lessons, and the code that plays them, load only when a member needs them. */
import { expect, test } from 'vitest';
import { importsReachableFrom } from '../setup/reachable-imports.ts';

const playsLessons =
  /\/workshop\/(lessons\/(content|participant|reports|roles)\/|in-room\/(?!lessons-loader)|.*\/lesson-runner\.ts)/;
const lessonCodeOf = (root: string): string[] =>
  importsReachableFrom(root, 'at once').filter((path) => playsLessons.test(path));

test.each(['src/lib/app/room/member-bundle.ts', 'src/lib/app/pages/EnterRoom.svelte'])(
  '%s loads without the code that plays lessons',
  (root) => {
    expect(lessonCodeOf('src/lib/app/room/open-lessons.ts')).not.toEqual([]);
    expect(lessonCodeOf(root)).toEqual([]);
  },
);
