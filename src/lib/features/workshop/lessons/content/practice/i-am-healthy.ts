import {
  roleAct,
  writeLunchAct,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import { spansOf, timelinePanel } from '../../scenes/charts.ts';
import { textCell, type StepPicture } from '../../scenes/step-picture.ts';

const patienceSeconds = 15;

/** Draws a timeline of who leads, and of how long the write waits. Both steps use the same time axis. */
function waitPicture(observed: ObservedCluster): StepPicture {
  const { L, A, all } = observed;
  const leaders = all
    .map((one) => ({
      label: one.name,
      spans: spansOf(observed, one, ({ leads }) =>
        leads ? textCell(one.leads ? 'leads' : 'led', 'leads') : null,
      ),
    }))
    .filter(({ spans }) => spans.length > 0);
  const spans = spansOf(observed, A, ({ commands, answers }) => {
    if (commands.length === 0) return null;
    return answers[0] ? textCell('committed', 'done') : textCell('waits', 'waits');
  });
  const title = L.cutFrom.length > 0 ? '{L} receives nothing' : '';
  const lanes = [...leaders, { label: 'Pizza', spans }];
  return { panels: [timelinePanel(observed, title, lanes, 1_000 * patienceSeconds)] };
}

const acts = [
  roleAct('L', 'Stop receiving', { links: 'all', cut: 'in' }),
  asSimultaneousAct(writeLunchAct('A', 'pizza')),
];

export const iAmHealthyLesson: Lesson = {
  id: 'i-am-healthy',
  title: '“I am healthy”',
  subject: 'Partial failures',
  chapter: 13,
  minutes: 6,
  goal: 'Find out what a leader that works only in part does to its cluster.',
  assumes: ['who-takes-over'],
  notes: {
    belief: 'As long as heartbeats arrive, all is well.',
    talk: 'What should a health check test, if not that a process is alive?',
  },
  steps: [
    {
      title: 'Without the rule',
      recap: 'Without the rule',
      cluster: { protocol: 'raft', seats: 5, bug: 'leads-unheard' },
      ask: {
        given:
          'The leader {L} will still send its heartbeats, but receive nothing. These replicas follow only the basic rules of Raft.',
        text: 'What will the other four do?',
        answers: [
          'Elect a new leader at once.',
          'Commit without {L}.',
          'Follow {L}, and commit nothing.',
        ],
        right: 2,
        why: 'Each heartbeat restarts their timers. They have no reason to suspect {L}: every replica looks healthy.',
      },
      acts,
      show: waitPicture,
      waits: 'an answer',
      until: ({ isAnswered, seconds }) => isAnswered || seconds >= patienceSeconds,
      settles: true,
      result: ({ A, L }) =>
        A.answer || !L.leads
          ? unexpectedOutcome('The cluster did not stop.')
          : '{L} still leads, although it hears nobody. All that time, pizza waits.',
    },
    {
      title: 'With the rule',
      recap: 'With it',
      cluster: { protocol: 'raft', seats: 5 },
      caption: 'The same with one more rule: a leader that hears no majority steps down.',
      acts,
      show: waitPicture,
      waits: 'a commit',
      until: ({ A, leader, seconds }) => A.answer !== null && leader !== undefined && seconds >= 10,
      result: ({ L, leader }) =>
        L.leads
          ? unexpectedOutcome('{L} still leads.')
          : `{L} stepped down, and ${leader?.name} took over. Then the wait for pizza ended.`,
    },
  ],
  realCase: {
    text: 'In November 2020, a switch at Cloudflare failed only in part, and a cluster of etcd could not keep a leader. Howard and Abraham then explained that Raft needs two more rules on such a network. A candidate first asks whether it could win, and a leader steps down if no majority answers it.',
    systems: [
      {
        product: 'etcd',
        version: '3.5',
        setting:
          'The rule of this lesson is “CheckQuorum”. The server always sets it, but a program that uses the Raft library must set it itself. The other rule, “--pre-vote”, is on by default since 3.5.',
      },
    ],
    model:
      'At Cloudflare, the elections did not end. We show the opposite fault: no election begins. To cause it, we remove a rule that the server of etcd has.',
    sources: [
      {
        title: 'Howard and Abraham: Raft does not Guarantee Liveness in the face of Network Faults',
        href: 'https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/',
      },
      {
        title: 'Cloudflare: A Byzantine failure in the real world',
        href: 'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/',
      },
      { title: 'etcd: CheckQuorum', href: 'https://github.com/etcd-io/raft/blob/main/raft.go' },
    ],
  },
  verdict:
    'A leader that works only in part can be worse than a dead one. It must check that a majority answers it.',
};
