import { expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { scenarioLinks } from '#ui/screens/alone/setups/scenarios.ts';
import {
  courseParts,
  shortPathEntries,
  practiceLinks,
} from '#features/workshop/ui/learn/contents.ts';
import { shortPathLessons } from '#features/workshop/ui/learn/course.ts';
import { explorations } from '#features/workshop/ui/learn/explorations.ts';
import { lessonAddress } from '#features/workshop/ui/learn/completion.ts';
import { pagesByRoute } from '../../../../e2e/helpers/pages.ts';
import { nonEmpty } from '../../../../setup/present.ts';

const chapters = courseParts.flatMap((part) => part.chapters);

test('every lesson stands in one chapter, and no chapter is empty', () => {
  expect(chapters.flatMap((chapter) => chapter.lessons)).toEqual(lessons);
  expect(chapters.filter((chapter) => chapter.lessons.length === 0)).toEqual([]);
  expect(shortPathEntries.map(({ lesson }) => lesson)).toEqual(shortPathLessons);
});

test('every protocol stands in one chapter', () => {
  expect(chapters.flatMap(({ protocols }) => protocols).toSorted()).toEqual(
    protocolNames.toSorted(),
  );
  expect(chapters.at(-1)?.protocols).toEqual(['small']);
});

test('every link for engineers leads to a lesson', () => {
  expect(lessons.map(lessonAddress)).toEqual(
    expect.arrayContaining(practiceLinks.map(({ href }) => href)),
  );
});

test('everything to explore is a page of the site', () => {
  const addresses = Object.values(pagesByRoute).flatMap((pages) =>
    pages.map(({ address }) => `#${address}/`),
  );
  const missing = nonEmpty(Object.values(explorations)).filter(
    ({ href }) => !addresses.some((address) => address.startsWith(`${href}/`)),
  );
  expect(missing).toEqual([]);
});

test('a chapter links only to scenarios that exist, and to what “Explore” has', async () => {
  const harnesses = await Promise.all(protocolNames.map((name) => protocolNamed(name).harness()));
  const all = [...harnesses.flatMap(scenarioLinks), ...Object.values(explorations)];
  for (const { href } of nonEmpty(chapters.flatMap(({ exploreLinks }) => exploreLinks))) {
    expect(all.map((one) => one.href)).toContain(href);
  }
});
