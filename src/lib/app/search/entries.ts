/** Collects all that the search can find, from the data that the pages show. It runs in Node, while the page is built. */
import { readFileSync } from 'node:fs';
import { protocolNames } from '#protocols/registry.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { lessonAddress } from '#features/workshop/ui/learn/completion.ts';
import { explorations } from '#features/workshop/ui/learn/explorations.ts';
import type { SearchEntry } from '#ui/base/search/search-entry.ts';
import { guideAddress } from '#ui/base/site/guide-address.ts';
import { guideIdOf, rootGuides } from '#app/guides/guide.ts';
import { guideSectionsOf } from '#app/guides/markdown.ts';
import { collectDefinitions } from './definitions.ts';
import { protocolEntriesOf } from './protocol-entries.ts';

function lessonEntryOf(lesson: Lesson): SearchEntry {
  const { title, subject, goal, steps, verdict, realCase } = lesson;
  const systems = realCase?.systems ?? [];
  const stepTexts = steps.flatMap(({ ask, caption }) => [caption, ask?.given, ask?.text, ask?.why]);
  return {
    kind: 'Lesson',
    href: lessonAddress(lesson),
    title,
    context: subject,
    names: [title, subject],
    passages: [
      goal,
      ...(realCase ? [realCase.text] : []),
      ...systems.map(({ product, setting }) => `${product}: ${setting}`),
    ],
    hiddenText: [...stepTexts, verdict].filter(Boolean).join(' '),
  };
}

/** The pages that are neither a lesson, a protocol, a guide nor something to explore. */
const otherPages = [
  {
    href: '#/code',
    title: 'Write a Raft',
    subject: 'Your own Raft',
    text: 'Implement Raft in five stages. A judge shows a short run that breaks your code.',
  },
  {
    href: '#/code/lie',
    title: 'Write a lie',
    subject: 'Your own lie',
    text: 'Program a Byzantine replica: one function decides what it tells the others.',
  },
  {
    href: '#/about',
    title: 'About Synod',
    subject: 'Privacy',
    text: 'What is real, what is missing, what is kept about you, and the licence.',
  },
];

const pageEntries = [...Object.values(explorations), ...otherPages].map(
  ({ href, title, subject, text }): SearchEntry => ({
    kind: 'Page',
    href,
    title,
    context: subject,
    names: [title, subject],
    passages: [text],
  }),
);

function guideEntriesOf(path: string): SearchEntry[] {
  const id = guideIdOf(path);
  // The list of guides only repeats their titles.
  if (!id) return [];
  const sections = guideSectionsOf(readFileSync(path, 'utf8'));
  // The changelog mentions everything, and explains nothing.
  return (id === 'changelog' ? sections.slice(0, 1) : sections)
    .filter(({ passages }) => passages.length > 0)
    .map(({ title, anchor, passages }) => ({
      kind: 'Guide',
      href: guideAddress(id, anchor),
      title,
      context: anchor === '' ? '' : (sections[0]?.title ?? ''),
      names: anchor === '' ? [title, id] : [title],
      passages,
    }));
}

/** @param docs the paths of the files in `src/docs` */
export async function collectSearchEntries(docs: readonly string[]): Promise<SearchEntry[]> {
  const ofProtocols = await Promise.all(protocolNames.map(protocolEntriesOf));
  return [
    ...lessons.map(lessonEntryOf),
    ...pageEntries,
    ...withoutRepeats(ofProtocols.flat()),
    ...[...docs, ...Object.keys(rootGuides)].flatMap(guideEntriesOf),
    ...(await collectDefinitions()),
  ];
}

/** The forms of a protocol share rules, and protocols share lies. The search lists each once, for the first protocol. */
function withoutRepeats(entries: readonly SearchEntry[]): SearchEntry[] {
  const keyOf = ({ kind, href, title }: SearchEntry): string =>
    kind === 'Rule' || kind === 'Lie' ? title : `${href} ${title}`;
  const keys = entries.map(keyOf);
  return entries.filter((entry, i) => keys.indexOf(keyOf(entry)) === i);
}
