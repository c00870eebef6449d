import { seconds } from '#protocols/shared/contract/display/words.ts';
import type { SceneCell } from '#runtime/hall/cluster-scene.ts';
import {
  roleAct,
  majorityValue,
  majorityLunch,
  allHaveLunch,
  healAction,
  writeLunchAct,
  putAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type LessonAction,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import {
  answerFact,
  markedCell,
  seatFacts,
  textCell,
  valueCell,
  type SeatFact,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';

const split: LessonAction = { links: ['B', 'C', 'D'], cut: 'both' };
const buy = (value: string): LessonAction => ({
  send: { op: 'cas', key: 'car', expected: 'for sale', value },
});

const sales: Readonly<Record<string, string>> = {
  'sale 1': 'sold to {A}',
  'sale 2': 'sold to {C}',
};
const textOf = (value: string): string => sales[value] ?? value;

/**
 * A table row with each replica's value for `key`. The writes in this lesson are concurrent, except for the first
 * offer. So any other earlier value of a replica is a lost write, and is struck out.
 * @param timeOf formats the timestamp of the value in a report
 */
function copiesRow(
  { all, historyOf }: ObservedCluster,
  key: string,
  timeOf?: (one: ReportedReplica) => string,
): SeatRow {
  const writtenIn = ({ store }: ReportedReplica) =>
    store[key] === 'for sale' ? undefined : store[key];
  const cellOf = (one: ReportedReplica): SceneCell | null => {
    const value = one.store[key];
    if (value === undefined) return null;
    const before = historyOf(one).findLast(
      ({ replica }) => ![undefined, value].includes(writtenIn(replica)),
    )?.replica;
    const cell = { ...valueCell(textOf(value)), ...(timeOf && { note: `at ${timeOf(one)}` }) };
    if (!before) return cell;
    const lost = textOf(writtenIn(before) ?? '');
    return markedCell({
      ...cell,
      was: timeOf ? `${lost}, ${timeOf(before)}`.replaceAll(' ', '\u00a0') : lost,
    });
  };
  return {
    label: key,
    cellOf,
    isConflict: new Set(all.flatMap((one) => writtenIn(one) ?? [])).size > 1,
  };
}

/** A table of each replica's stored values. Timestamps are shown relative to the lesson's first write. */
function copies(observed: ObservedCluster, facts: readonly SeatFact[]): StepPicture {
  const { all, historyOf } = observed;
  const reports = all.flatMap((one) => [one, ...historyOf(one).map(({ replica }) => replica)]);
  const firstMs = Math.min(...reports.flatMap(({ stamps }) => Object.values(stamps)));
  const timeOf = ({ stamps: { lunch } }: ReportedReplica): string =>
    lunch === undefined ? '?' : seconds(lunch - firstMs);
  const hasLunch = all.some(({ store }) => store['lunch']);
  const rows = [
    copiesRow(observed, 'car'),
    ...(hasLunch ? [copiesRow(observed, 'lunch', timeOf)] : []),
  ];
  return {
    hasRing: false,
    panels: [seatTable(hasLunch ? '' : 'The copy of each replica', rows)],
    facts,
  };
}

function carPicture(observed: ObservedCluster): StepPicture {
  const isWrong = [observed.A, observed.C].every(({ answer }) => answer?.ok);
  const told = markedCell({ ...textCell('told: yours', 'done'), isWrong });
  return copies(
    observed,
    seatFacts([observed.A, observed.C], ({ answer }) => answer?.ok, told),
  );
}

function lunchPicture(observed: ObservedCluster): StepPicture {
  const writers = [observed.L, observed.B].filter(({ commands }) =>
    commands.at(-1)?.includes('lunch'),
  );
  const isLost = ({ commands, store: { lunch } }: ReportedReplica): boolean =>
    lunch !== undefined && !commands.at(-1)?.endsWith(lunch);
  return copies(
    observed,
    writers.flatMap((one) => answerFact(one, { isWrong: isLost(one) })),
  );
}

export const alwaysOpenLesson: Lesson = {
  id: 'always-open',
  title: 'Always open',
  subject: 'CAP and eventual consistency',
  chapter: 2,
  minutes: 9,
  goal: 'Split a store that has no consensus, and see the other choice of the CAP theorem.',
  assumes: ['both-sides'],
  notes: {
    belief: 'Compare-and-swap is safe by itself. In a conflict, the majority wins.',
    talk: 'For which of your data is a lost write acceptable? What if the clock of one phone is ten seconds ahead?',
  },
  steps: [
    {
      title: 'Offer',
      cluster: { protocol: 'noconsensus', seats: 5 },
      ask: {
        given:
          'Here every replica answers by itself. The network splits. On each side, somebody buys the only car, if it is still for sale.',
        text: 'Who gets the car?',
        answers: [
          'Both buyers.',
          'The buyer on the larger side.',
          'Nobody, until the network heals.',
        ],
        right: 0,
        why: 'Each replica checks only its own copy. On both sides, that copy says “for sale”.',
        situation: { apart: ['B', 'C', 'D'], will: { A: 'try to buy', C: 'try to buy' } },
      },
      caption: 'This store has no leader, and no log.',
      acts: [roleAct('L', 'Write car = for sale', putAction('car', 'for sale'))],
      show: carPicture,
      waits: 'each replica to show its lunch',
      until: ({ all }) => all.every(({ store }) => store['car'] === 'for sale'),
    },
    {
      title: 'Split',
      acts: [roleAct(['L', 'A'], 'Cut off the other three', split)],
      show: carPicture,
      waits: 'the partition',
      until: ({ L, A }) => L.cutTo.length >= 3 && A.cutTo.length >= 3,
    },
    {
      title: 'Buy',
      caption: 'A replica sells the car only if its copy says “for sale”.',
      acts: [
        roleAct('A', 'Buy the car', buy('sale 1')),
        roleAct('C', 'Buy the car', buy('sale 2')),
      ],
      show: carPicture,
      waits: 'two answers',
      until: ({ A, C, all }) =>
        A.answer !== null &&
        C.answer !== null &&
        all.every(({ store }) => store['car'] !== 'for sale'),
      settles: true,
      result: ({ A, C }) =>
        A.answer?.ok && C.answer?.ok
          ? '{A} and {C} both got the car. Each side has decided alone, and sold it: this is a split brain.'
          : unexpectedOutcome('One buyer heard of the other.'),
    },
    {
      title: 'Soup',
      ask: {
        given:
          'The network is still split. First the three write lunch = soup. Then the two write pizza. Then it heals.',
        text: 'Which lunch is there in the end?',
        answers: ['Soup. It has the majority.', 'Pizza. It is later.', 'Each side keeps its own.'],
        right: 1,
        why: 'Nobody counts votes here. The write with the later clock time wins.',
        situation: { will: { B: 'write soup first', L: 'write pizza' } },
      },
      caption: 'Each write gets the time of its writer’s clock.',
      acts: [writeLunchAct('B', 'soup')],
      show: lunchPicture,
      waits: 'three copies',
      until: ({ B, C, D }) => allHaveLunch([B, C, D], 'soup'),
    },
    {
      title: 'Pizza',
      acts: [writeLunchAct('L', 'pizza')],
      show: lunchPicture,
      waits: 'two copies',
      until: ({ L, A, isAnswered }) => isAnswered && allHaveLunch([L, A], 'pizza'),
      result: () => 'Both writes were acknowledged, but two have pizza, and three have soup.',
    },
    {
      title: 'Heal',
      acts: [asSimultaneousAct(roleAct(['L', 'A'], 'Heal the links', healAction))],
      show: lunchPicture,
      recap: 'The later write wins',
      waits: 'equal copies',
      until: (observed) => {
        const car = majorityValue(observed.all, ({ store }) => store['car']);
        const hasOneCar = observed.all.every(({ store }) => store['car'] === car);
        return hasOneCar && allHaveLunch(observed.all, majorityLunch(observed));
      },
      settles: true,
      result: (observed) =>
        majorityLunch(observed) === 'pizza'
          ? `All ${observed.all.length} have pizza, which was written later. Soup is lost, although {B} was told otherwise. One sale is lost too.`
          : unexpectedOutcome(
              `All have ${majorityLunch(observed)}. The clock of {L} may be behind.`,
            ),
    },
  ],
  realCase: {
    text: 'Cassandra makes this choice for ordinary writes at a low consistency level. Each write has a timestamp, and the latest one wins. So it can lose our soup. But it would not sell our car twice.',
    systems: [
      {
        product: 'Cassandra',
        version: '4.0',
        setting:
          'At the consistency level “ONE”, each side answers if it has a replica of the key. At “QUORUM”, requests fail on the side without a majority. A compare-and-set runs Paxos, and fails there too.',
      },
    ],
    model:
      'Our store acts as the level “ONE” does, and every replica has every key. Its compare-and-swap checks only one copy. Cassandra offers no such command.',
    sources: [
      {
        title: 'Cassandra: Dynamo',
        href: 'https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html',
      },
      {
        title: 'Cassandra: Guarantees',
        href: 'https://cassandra.apache.org/doc/latest/cassandra/architecture/guarantees.html',
      },
    ],
  },
  verdict:
    'The other choice of the CAP theorem: this store always answers, even in a split. So it can sell a car twice, and lose a write.',
  more: {
    href: '#/compare/last-car/5/raft,noconsensus',
    title: 'Sell the car with and without consensus',
  },
};
