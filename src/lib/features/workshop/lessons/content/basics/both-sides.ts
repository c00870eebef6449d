import type { SceneCell, SceneCellState } from '#runtime/hall/cluster-scene.ts';
import {
  roleAct,
  majorityLunch,
  allHaveLunch,
  isQuiescent,
  getAction,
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
import { orderedWriteRows } from '../../scenes/lunches.ts';
import {
  answerFact,
  formatLogEntry,
  textCell,
  valueCell,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';

const split: LessonAction = { links: ['B', 'C', 'D'], cut: 'both' };

/** The cell for the newest write in a replica's log. It has the state `pending` until the write is committed. */
function lastWriteOf(
  { log, indexes, committed }: ReportedReplica,
  pending: SceneCellState,
): SceneCell | null {
  const write = log.findLast((entry) => entry.startsWith('put'));
  if (!write) return null;
  const isCommitted = (indexes[log.indexOf(write)] ?? Infinity) <= committed;
  return valueCell(formatLogEntry(write), isCommitted ? 'done' : pending);
}

/** A picture of each replica's last write. One row is enough, as each side of the partition writes only once. */
function sides({ A }: ObservedCluster): StepPicture {
  const row = { label: '', cellOf: (one: ReportedReplica) => lastWriteOf(one, 'open') };
  const key = [textCell('committed', 'done'), textCell('not yet', 'open')];
  return {
    panels: [seatTable('Logs', [row], key)],
    facts: answerFact(A, { isWrong: A.answer?.value === null }),
  };
}

/** A table of each replica's last write during the partition, above its current log. */
function splitAndHealed(observed: ObservedCluster): StepPicture {
  const { L, A, historyOf } = observed;
  const cellOf = (one: ReportedReplica) => {
    const then = historyOf(one).findLast(({ atMs }) => atMs === 0)?.replica ?? one;
    const cell = lastWriteOf(then, 'waits');
    return cell && { ...cell, note: [L, A].includes(one) ? 'side of 2' : 'side of 3' };
  };
  const now = orderedWriteRows(observed, ['pizza']);
  return { hasRing: false, panels: [seatTable('', [{ label: 'in the split', cellOf }, ...now])] };
}

export const bothSidesLesson: Lesson = {
  id: 'both-sides',
  title: 'Both sides stay open',
  subject: 'Network partitions and CAP',
  isResumable: true,
  chapter: 2,
  minutes: 9,
  goal: 'See what each side of a partition can do, and relate it to the CAP theorem.',
  assumes: ['two-are-left'],
  notes: {
    belief: 'The write of the smaller side is lost. CAP means “choose two”.',
    talk: 'What would happen if the smaller side could commit too? When is an old answer good enough? A system that answers on both sides must also accept conflicting writes: see “Always open”.',
  },
  steps: [
    {
      title: 'Split',
      cluster: { protocol: 'raft', seats: 5 },
      ask: {
        given:
          'The network splits. Two replicas write pizza, then three write soup. Later it heals. Clients never stop asking.',
        text: 'Which lunch is there in the end?',
        answers: [
          'Pizza. It is committed last.',
          'Soup. It has the majority.',
          'Each side keeps its own.',
        ],
        right: 0,
        why: 'Nobody ever refused pizza, and its client kept asking. If the client had given up, soup would have stayed.',
        situation: {
          apart: ['B', 'C', 'D'],
          will: { L: 'write pizza first', B: 'write soup later' },
        },
      },
      acts: [
        roleAct('A', 'Cut off {B}, {C} and {D}', split),
        asSimultaneousAct(
          roleAct(
            'L',
            'Cut off {B}, {C} and {D}, then write pizza',
            split,
            putAction('lunch', 'pizza'),
          ),
        ),
      ],
      show: sides,
      waits: 'a leader on the larger side',
      until: ({ B, C, D, leader }) => [B, C, D].some((one) => one === leader),
    },
    {
      title: 'Write',
      caption: 'The larger side has its own leader.',
      acts: [writeLunchAct('B', 'soup')],
      show: sides,
      recap: 'Keep one order',
      waits: 'soup to be committed',
      until: ({ B, C, D }) => allHaveLunch([B, C, D], 'soup'),
      result: ({ L }) =>
        L.answer
          ? unexpectedOutcome('Pizza was committed before the split.')
          : '{B}, {C} and {D} have committed soup: they are a majority. On the smaller side, pizza waits.',
    },
    {
      title: 'Read',
      caption: 'A replica can answer a read from its own copy.',
      recap: 'Or answer anyway',
      acts: [roleAct('A', 'Read without asking the others', getAction('lunch', 'local'))],
      show: sides,
      waits: 'an answer',
      until: ({ A }) => A.answer !== null,
      result: ({ A }) =>
        A.answer?.value === null
          ? '{A} read that there is no lunch yet, although soup is committed on the other side. This answer is old.'
          : unexpectedOutcome(`{A} read ${A.answer?.value}.`),
    },
    {
      title: 'Heal',
      acts: [asSimultaneousAct(roleAct(['L', 'A'], 'Heal the links', healAction))],
      show: splitAndHealed,
      waits: 'each replica to show its lunch',
      until: (observed) =>
        isQuiescent(observed) && allHaveLunch(observed.all, majorityLunch(observed)),
      settles: true,
      result: (observed) =>
        majorityLunch(observed) === 'pizza'
          ? `All ${observed.all.length} have pizza. It waited during the split, and was committed after soup.`
          : unexpectedOutcome(`All ${observed.all.length} have ${majorityLunch(observed)}.`),
    },
  ],
  verdict:
    'The CAP theorem: in a split, a system must choose. Either the smaller side waits, as in Raft, or its answers may be old.',
};
