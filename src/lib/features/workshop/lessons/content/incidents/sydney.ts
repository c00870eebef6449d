import { seconds } from '#protocols/shared/contract/display/words.ts';
import {
  roleAct,
  crashAction,
  hasCommittedWord,
  writeLunchAct,
  putAction,
  asSimultaneousAct,
  type Lesson,
  type LessonAction,
  type LessonOutcome,
  type LessonStep,
  type ObservedCluster,
  type RoleSelector,
} from '../../lesson.ts';
import { barsPanel, type Bar } from '../../scenes/charts.ts';
import { confirmationArrows, writeMsOf } from '../../scenes/step-picture.ts';
import { githubPostmortem } from './forty-three-seconds.ts';

/** The round-trip time to Sydney. It is below the election timeout, so distance alone causes no election. */
const tripMs = 800;

const farFrom = (europe: RoleSelector): LessonAction => ({ links: europe, delayMs: tripMs });

/**
 * Builds the fields of a step that waits for the write of `food`, and draws its latency as a bar. `before` supplies the
 * bar to compare it with.
 */
function timed(
  food: string,
  label: string,
  before: (observed: ObservedCluster) => Bar,
): Pick<LessonStep, 'waits' | 'until' | 'show'> {
  return {
    waits: 'a commit',
    until: ({ L }) => L.answer !== null && hasCommittedWord(L, food),
    show(observed) {
      const { L, all } = observed;
      const ms = writeMsOf(L, food);
      const bars = barsPanel('', seconds, [
        before(observed),
        { label, amount: ms, state: (ms ?? 0) < tripMs ? 'done' : 'waits' },
      ]);
      const far = all.filter(({ isDelayed }) => isDelayed);
      return {
        distance: { far, sites: ['Europe', 'Sydney'], label: seconds(tripMs) },
        arrows: confirmationArrows(observed, food),
        panels: [bars],
      };
    },
  };
}

/** The step's result: the latency of the write, followed by `why` if the latency is as `expected`. */
function timeOf({ L }: ObservedCluster, expected: 'near' | 'far', why: string): LessonOutcome {
  const ms = L.answer?.ms ?? 0;
  const isExpected = expected === (ms < tripMs ? 'near' : 'far');
  const took = `The write took ${seconds(ms)}.`;
  return { text: isExpected ? `${took} ${why}` : took, figure: ms, isExpected };
}

export const sydneyLesson: Lesson = {
  id: 'sydney',
  title: 'Sydney',
  subject: 'Geo-replication',
  chapter: 14,
  minutes: 7,
  goal: 'Measure what a write costs when some replicas are far away.',
  assumes: ['three-of-five'],
  notes: {
    belief: 'A write is as slow as the farthest replica.',
    talk: 'Where would you put five replicas so that the cluster survives the loss of a continent? What does each write cost then?',
  },
  steps: [
    {
      title: 'Move',
      cluster: { protocol: 'raft', seats: 5 },
      ask: {
        given: `The leader {L} and two others stay in Europe. {C} and {D} move to Sydney: ${seconds(tripMs)} there and back.`,
        text: 'How long does a write take?',
        answers: [
          'As long as before the move.',
          'A little longer: the average.',
          `At least ${seconds(tripMs)}.`,
        ],
        right: 0,
        why: 'The leader waits only for the fastest majority. The others get the write later.',
        situation: {
          apart: ['C', 'D'],
          distance: { sites: ['Europe', 'Sydney'], label: seconds(tripMs) },
        },
      },
      acts: [
        roleAct(['C', 'D'], 'Move to Sydney', farFrom(['L', 'A', 'B'])),
        asSimultaneousAct(writeLunchAct('L', 'pizza')),
      ],
      ...timed('pizza', 'This write', () => ({ label: 'To Sydney and back', amount: tripMs })),
      settles: true,
      result: (observed) => timeOf(observed, 'near', '{L} needed only the answers from Europe.'),
    },
    {
      title: 'Crash',
      recap: 'After one crash',
      ask: {
        given: '{B} in Europe will crash. Two replicas still run in Europe, and two in Sydney.',
        text: 'What do the clients notice?',
        answers: ['Nothing at all.', 'Every write is slow.', 'Writes stop altogether.'],
        right: 1,
        why: 'The cluster goes on, but every majority now includes a replica in Sydney.',
        situation: { hasPanels: false },
      },
      acts: [roleAct('B', 'Crash', crashAction), asSimultaneousAct(writeLunchAct('L', 'soup'))],
      ...timed('soup', 'Write after it', ({ figures }) => ({
        label: 'Write before the crash',
        amount: figures[0],
      })),
      settles: true,
      result: (observed) =>
        timeOf(observed, 'far', '{B} has crashed, so {L} needed an answer from Sydney.'),
    },
    {
      title: 'Far leader',
      cluster: { protocol: 'raft', seats: 5 },
      caption: 'All five run again, and {L} leads.',
      acts: [
        roleAct('D', 'Move to Sydney', farFrom(['A', 'B', 'C'])),
        roleAct(
          'L',
          'Move to Sydney, write tea',
          farFrom(['A', 'B', 'C']),
          putAction('lunch', 'tea'),
        ),
      ],
      ...timed('tea', 'Write, leader in Sydney', ({ figures }) => ({
        label: 'Write, leader in Europe',
        amount: figures[0],
      })),
      result: (observed) =>
        timeOf(observed, 'far', 'Now the leader is far away: {L} needed an answer from Europe.'),
    },
  ],
  realCase: {
    text: 'In GitHub’s outage of October 2018, a failover moved the primary databases from the east coast of the USA to the west. The applications stayed in the east, and could not cope with the trip across the country. GitHub then decided to allow no failover between regions.',
    systems: [
      {
        product: 'Orchestrator at GitHub',
        version: '2018',
        setting:
          'This failover tool was allowed to choose a primary in another region. Today its option “PreventCrossRegionMasterFailover” forbids that, but is off by default.',
      },
    ],
    model:
      'At GitHub the clients were far from the leader; here the majority is. We delay only the messages that leave Sydney, and by a time that we chose, not measured.',
    sources: [
      githubPostmortem,
      {
        title: 'Orchestrator: Configuration of recovery',
        href: 'https://github.com/openark/orchestrator/blob/master/docs/configuration-recovery.md',
      },
    ],
  },
  verdict:
    'A write takes one round trip to the leader’s nearest majority. One crash or one election can put that majority a continent away.',
};
