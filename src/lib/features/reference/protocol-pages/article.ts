/** Builds the content of a protocol's page. Only the guide is hand-written; the rest is derived from the code. */
import { describeBugEffect } from '#protocols/shared/checking/bug-effect.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Guide } from '#protocols/shared/contract/display/guide.ts';
import { familyOf, protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { scenarioLinks } from '#ui/screens/alone/setups/scenarios.ts';
import { courseParts } from '#features/workshop/ui/learn/contents.ts';
import { lessonAddress } from '#features/workshop/ui/learn/completion.ts';
import { loadLieMenu } from '#ui/cluster/lies/menu/lie-and-bug-menus.ts';
import { protocolKeyFiguresOf, type ProtocolKeyFigure } from './key-figures.ts';

export interface ArticleLink {
  readonly href: string;
  readonly title: string;
  readonly remark?: string;
  /** The lesson that the link opens, if any. The list then shows whether the user has completed it. */
  readonly lesson?: Lesson;
}

export interface ArticleList {
  readonly links: readonly ArticleLink[];
  /** If the protocol has no links of its own, the title of the variant whose links are shown instead. Otherwise `null`. */
  readonly borrowedFrom: string | null;
}

export interface ProtocolArticleData {
  readonly harness: AnyHarness;
  readonly guide: Guide;
  readonly keyFigures: readonly ProtocolKeyFigure[];
  readonly lessons: ArticleList;
  readonly scenarios: ArticleList;
  readonly lies: ArticleList;
  readonly mistakes: ArticleList;
}

export async function loadProtocolArticle(name: ProtocolName): Promise<ProtocolArticleData> {
  const protocol = protocolNamed(name);
  const [guide, harness, main, lies] = await Promise.all([
    protocol.guide(),
    protocol.harness(),
    protocolNamed(familyOf(name).forms[0].name).harness(),
    lieLinks(name),
  ]);
  const listOf = (linksOf: (harness: AnyHarness) => readonly ArticleLink[]): ArticleList => {
    const own = linksOf(harness);
    const links = own.length > 0 ? own : linksOf(main);
    return { links, borrowedFrom: links.length > own.length ? main.protocol.title : null };
  };
  return {
    harness,
    guide,
    keyFigures: protocolKeyFiguresOf(harness, guide),
    lessons: listOf(lessonLinks),
    scenarios: listOf(scenarioLinks),
    lies: { links: lies, borrowedFrom: null },
    mistakes: listOf(mistakeLinks),
  };
}

/** The lessons that run the protocol. Those of its own chapter come first. */
function lessonLinks({ protocol }: AnyHarness): ArticleLink[] {
  const home = courseParts
    .flatMap(({ chapters }) => chapters)
    .find(({ protocols }) => protocols.some((name) => name === protocol.name));
  const running = lessons.filter(({ steps }) =>
    steps.some(({ cluster }) => cluster?.protocol === protocol.name),
  );
  const own = running.filter(({ chapter }) => chapter === home?.number);
  return [...new Set([...own, ...running])].map((lesson) => ({
    href: lessonAddress(lesson),
    title: lesson.title,
    remark: `${lesson.subject} · ${lesson.minutes} min`,
    lesson,
  }));
}

/** Links to the protocol's lies, in the order of their menu. Each has the lie's predicted effect on the linked cluster. */
async function lieLinks(name: ProtocolName): Promise<ArticleLink[]> {
  const [choicesIn, harness] = await Promise.all([
    loadLieMenu(name),
    protocolNamed(name).harness(),
  ]);
  const n = familyOf(name).demoSeats;
  const room = { n, f: harness.liarsTolerated(n, []), liarCount: 1, isLeader: true };
  return choicesIn(room).map((lie) => ({
    href: `#/alone/${name}/lie/${lie.id}`,
    title: lie.title,
    remark: lie.forecast,
  }));
}

/** Links to the protocol's planted bugs. Those with a prepared run come first; the rest open a cluster with the bug. */
function mistakeLinks({ protocol, bugs, scenarios }: AnyHarness): ArticleLink[] {
  const all = bugs.map((bug) => {
    const { name, title, seenIn, scripts } = bug;
    const scenario = scenarios.find(({ versions }) => versions[0]?.bug === name);
    const run = scenario?.name ?? (scripts.length > 0 ? name : null);
    // Remove "classic mistake N": this page does not number the mistakes.
    const origin = seenIn.replace(/; classic mistake \d+/, '');
    const link = {
      href: run
        ? `#/scenarios/${protocol.name}/${run}`
        : `#/alone/${protocol.name}/mistake/${name}`,
      title: title.replace(/\.$/, ''),
      remark: `${describeBugEffect(bug)} · ${run ? 'a prepared run' : 'you find the run'} · ${origin}`,
    };
    return { link, isPrepared: run !== null };
  });
  return all
    .toSorted((a, b) => Number(b.isPrepared) - Number(a.isPrepared))
    .map(({ link }) => link);
}
