/** How the page *Learn* arranges the lessons: parts, chapters with their links, and the short path. */
import { protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { shortPathLessons } from './course.ts';
import { explorations, type ExploreLink } from './explorations.ts';
import { chapterTitles } from '#features/workshop/lessons/chapters.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { ClusterSketchData } from '#ui/base/kit/graphics/cluster-sketch.ts';

type ChapterTitle = (typeof chapterTitles)[number];

export interface Chapter {
  readonly number: number;
  readonly title: ChapterTitle;
  readonly lessons: readonly Lesson[];
  /** The protocols whose pages the chapter links to. Those pages list the scenarios. */
  readonly protocols: readonly ProtocolName[];
  /** Links for free exploration after the chapter's lessons. */
  readonly exploreLinks: readonly ExploreLink[];
}

const protocolsByChapter: Partial<Record<ChapterTitle, readonly ProtocolName[]>> = {
  'Impossibility results': ['noconsensus'],
  Paxos: ['paxos', 'multipaxos', 'fastpaxos'],
  Raft: ['raft'],
  'Viewstamped Replication': ['vr'],
  'Byzantine faults': ['generals'],
  PBFT: ['pbft'],
  HotStuff: ['hotstuff', 'jolteon', 'basichotstuff'],
  'Randomized consensus': ['benor', 'commoncoin', 'honeybadger'],
  'Production systems': ['zab'],
  'Permissioned blockchains': ['tendermint'],
};

/** The protocols that `protocolsByChapter` does not list. They appear in the last chapter. */
const unplaced = protocolNames.filter(
  (name) => !Object.values(protocolsByChapter).flat().includes(name),
);

const scenario = (path: string, title: string): ExploreLink => ({
  title,
  href: `#/scenarios/${path}`,
});

const exploreLinksByChapter: Partial<Record<ChapterTitle, readonly ExploreLink[]>> = {
  'Impossibility results': [explorations.network],
  'Failure models': [scenario('raft/lost-write', 'A write is lost')],
  Paxos: [scenario('paxos/duel', 'Two proposers duel')],
  Raft: [scenario('raft/figure-8', 'Figure 8')],
  'Viewstamped Replication': [scenario('vr/state-transfer', 'The mistake in the paper')],
  'Byzantine faults': [explorations.generals],
  PBFT: [scenario('pbft/fork', 'A fork across views')],
  HotStuff: [scenario('hotstuff/lock', 'The lock saves a decision')],
  'Randomized consensus': [scenario('commoncoin/attack', 'The attack on the coin')],
  'Production systems': [
    explorations.printer,
    explorations.banks,
    scenario('zab/four-phases', 'Zab’s four phases'),
  ],
  'Permissioned blockchains': [scenario('tendermint/amnesia', 'Two liars forget their locks')],
  'What goes wrong': [explorations.scenarios],
  Choosing: [explorations.comparison],
};

/** Shortcuts for engineers: the first lesson on each practical subject. */
export const practiceLinks = [
  { title: 'Locks', href: '#/lessons/who-has-the-printer' },
  { title: 'CAP', href: '#/lessons/always-open' },
  { title: 'Transactions', href: '#/lessons/two-banks-sum' },
  { title: 'Incidents', href: '#/lessons/forty-three-seconds' },
] as const;

const allChapters = chapterTitles.map((title, number): Chapter => ({
  number,
  title,
  lessons: lessons.filter(({ chapter }) => chapter === number),
  protocols: protocolsByChapter[title] ?? (title === chapterTitles.at(-1) ? unplaced : []),
  exploreLinks: exploreLinksByChapter[title] ?? [],
}));

interface CoursePart {
  readonly title: string;
  readonly chapters: readonly Chapter[];
}

export const courseParts: readonly CoursePart[] = [
  { title: 'The problem', chapters: allChapters.slice(0, 4) },
  { title: 'When replicas crash', chapters: allChapters.slice(4, 7) },
  { title: 'When replicas lie', chapters: allChapters.slice(7, 11) },
  { title: 'In practice', chapters: allChapters.slice(11) },
];

const [writes, takeover, crashes, liar, conspiracy] = shortPathLessons;
const five = { seats: 5, leaders: [0] };

/** What happens in each lesson of the short path. It does not give the answer away. */
export const shortPathEntries: readonly {
  lesson: Lesson;
  happens: string;
  sketch: ClusterSketchData;
}[] = [
  { lesson: writes, happens: 'Three people write at once.', sketch: five },
  { lesson: takeover, happens: 'The leader crashes.', sketch: { seats: 5, crashed: [0] } },
  {
    lesson: crashes,
    happens: 'Two of four crash.',
    sketch: { seats: 4, leaders: [0], crashed: [2, 3] },
  },
  { lesson: liar, happens: 'The leader lies.', sketch: { ...five, liars: [0] } },
  {
    lesson: conspiracy,
    happens: 'Two of four lie together.',
    sketch: { seats: 4, leaders: [0], liars: [0, 1] },
  },
];
