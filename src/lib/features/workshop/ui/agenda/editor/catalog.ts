/** The catalog of the lessons and scenarios that a lecturer can add to an agenda. */
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { agendaLimits, type AgendaItem } from '#features/workshop/lessons/agenda/agenda.ts';
import { chapterTitles } from '#features/workshop/lessons/chapters.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { lessonProtocolsOf } from '#features/workshop/lessons/lesson-run.ts';
import { itemTitleOf, lessonOfItem } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
import { agendaItemInfo, type AgendaItemInfo } from '../item-info.ts';

export interface CatalogEntry {
  readonly item: AgendaItem;
  readonly info: AgendaItemInfo;
}

export interface CatalogGroup {
  readonly title: string;
  readonly entries: readonly CatalogEntry[];
}

const entryOf = (item: AgendaItem, more: Partial<AgendaItemInfo> = {}): CatalogEntry => ({
  item,
  info: { ...(agendaItemInfo(item) as AgendaItemInfo), ...more },
});

export const lessonCatalog: readonly CatalogGroup[] = chapterTitles.map((title, number) => ({
  title,
  entries: lessons
    .filter(({ chapter }) => chapter === number)
    .map(({ id }) => entryOf({ type: 'lesson', id })),
}));

/** Loads two groups of scenarios per protocol, as on the page *Scenarios*: regular ones, and classic mistakes. */
export async function loadScenarioCatalog(): Promise<readonly CatalogGroup[]> {
  const { bugScenariosOf } = await import('#ui/screens/alone/setups/scenarios.ts');
  const groups = protocolNames.map(async (protocol) => {
    const harness = await protocolNamed(protocol).harness();
    const entriesOf = (scenarios: typeof harness.scenarios) =>
      scenarios.map(({ name, title, tasks }) =>
        entryOf(
          { type: 'scenario', protocol, name, title: title.slice(0, agendaLimits.titleMax) },
          { isAloneOnly: tasks !== undefined },
        ),
      );
    const { title } = protocolNamed(protocol);
    return [
      { title, entries: entriesOf(harness.scenarios) },
      { title: `${title}: classic mistakes`, entries: entriesOf(bugScenariosOf(harness)) },
    ];
  });
  return (await Promise.all(groups)).flat();
}

/** Whether each word of `query` occurs in one of `texts`, in any case. An empty query matches all. */
function matchesQuery(texts: readonly string[], query: string): boolean {
  const text = texts.join(' ').toLowerCase();
  const words = query.toLowerCase().split(/\s+/);
  return words.every((word) => text.includes(word));
}

const searchTextsOf = (lesson: Lesson): readonly string[] => [
  lesson.title,
  lesson.subject,
  lesson.goal,
  chapterTitles[lesson.chapter] ?? '',
  ...lessonProtocolsOf(lesson).map((name) => protocolNamed(name).title),
  ...(lesson.realCase?.systems.map(({ product }) => product) ?? []),
];

/** The entries that have every word of `query`. No group is empty. */
export function searchCatalog(
  groups: readonly CatalogGroup[],
  query: string,
): readonly CatalogGroup[] {
  return groups.flatMap(({ title, entries }) => {
    const found = entries.filter(({ item }) => {
      const lesson = lessonOfItem(item);
      return matchesQuery(lesson ? searchTextsOf(lesson) : [title, itemTitleOf(item)], query);
    });
    return found.length > 0 ? { title, entries: found } : [];
  });
}
