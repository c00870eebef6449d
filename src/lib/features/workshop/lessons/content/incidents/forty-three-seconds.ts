import {
  roleAct,
  allHaveLunch,
  countWordInLog,
  cutOffAction,
  getAction,
  healAction,
  hasNewLeader,
  putAction,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
} from '../../lesson.ts';
import { answerFact, seatFacts, textCell, type StepTable } from '../../scenes/step-picture.ts';
import { logsTable, storeRow } from '../../scenes/tables.ts';

/** The source for GitHub's outage. The lesson *Sydney* cites it too. */
export const githubPostmortem = {
  title: 'GitHub: October 21 post-incident analysis',
  href: 'https://github.blog/news-insights/company-news/oct21-post-incident-analysis/',
};

/** The label for the new leader's no-op entry, which has the same log index as the write "pizza". */
const words = { noWrite: 'other entry' };
const cutAndWrite = roleAct(
  'L',
  'Cut all links, write pizza',
  cutOffAction,
  putAction('lunch', 'pizza'),
);
/** Whether there is a new leader and the old leader L has stepped down. The pictures show only one leader. */
const hasOneNewLeader = (observed: ObservedCluster): boolean =>
  hasNewLeader(observed) && !observed.L.leads;

/** A table of the replicas' logs, with a last row for the value of the key `lunch` in each replica's store. */
function logsAndLunches(observed: ObservedCluster): StepTable {
  const logs = logsTable(observed, words);
  const lunches = new Set(observed.all.flatMap(({ store }) => store['lunch'] ?? []));
  const isConflict = lunches.size > 1 && logs.rows.some((row) => row.isConflict);
  const rows = logs.rows.map((row) => ({ ...row, label: 'log' }));
  return { ...logs, title: '', key: [], rows: [...rows, { ...storeRow('lunch'), isConflict }] };
}

export const fortyThreeSecondsLesson: Lesson = {
  id: 'forty-three-seconds',
  title: '43 seconds',
  subject: 'Asynchronous replication',
  chapter: 13,
  minutes: 8,
  goal: 'Repeat the short network failure that cost GitHub a day.',
  assumes: ['both-sides'],
  notes: {
    belief: 'If a majority elects the leader, no acknowledged write can be lost.',
    talk: 'When does your database acknowledge a write? Who would decide between pizza and soup, and how long would that take?',
  },
  steps: [
    {
      title: 'Cut',
      // This bug lowers the commit quorum by one. With three seats, the leader then commits alone.
      cluster: { protocol: 'raft', seats: 3, bug: 'commit-quorum-off-by-one' },
      ask: {
        given:
          'As at GitHub, the leader {L} answers without waiting for a majority. {L} will be cut off, and write pizza.',
        text: 'What happens when the network is back?',
        answers: [
          '{L} copies pizza to the others.',
          'The logs contradict each other.',
          'Nothing: {L} never acknowledged pizza.',
        ],
        right: 1,
        why: 'No voter had pizza, so the new leader could not know of it. People must now choose.',
        situation: { apart: ['A', 'B'], will: { L: 'write pizza' } },
      },
      caption: 'In this cluster, a leader answers before it copies a write.',
      acts: [cutAndWrite],
      show: (observed) => ({
        panels: [logsTable(observed, { ...words, mark: ['pizza'] })],
        facts: answerFact(observed.L),
      }),
      waits: 'a new leader',
      until: hasOneNewLeader,
      result: ({ L, leader }) =>
        L.answer?.ok
          ? `Pizza was acknowledged to {L}, but no other log has it. ${leader?.name} now leads.`
          : unexpectedOutcome('{L} has got no answer.'),
    },
    {
      title: 'Other side',
      recap: 'Answer, then copy',
      acts: [roleAct('A', 'Read, then write soup', getAction('lunch'), putAction('lunch', 'soup'))],
      show: (observed) => ({
        panels: [logsTable(observed, words)],
        facts: [...answerFact(observed.L), ...answerFact(observed.A, { place: 1 })],
      }),
      waits: 'a commit',
      until: ({ A, B, isAnswered }) => isAnswered && allHaveLunch([A, B], 'soup'),
      result: ({ A }) =>
        A.answers[0]?.value === null
          ? 'Now each side has an acknowledged write that the other lacks: pizza here, and soup there.'
          : unexpectedOutcome('{A} has found a lunch.'),
    },
    {
      title: 'Heal',
      acts: [roleAct('L', 'Heal the links', healAction)],
      show: (observed) => ({
        panels: [logsAndLunches(observed)],
        facts: seatFacts(
          [observed.L],
          (one) => one.hasStoppedVoting,
          textCell('stops voting', 'fault'),
        ),
      }),
      waits: '{L} to hear the new leader',
      until: ({ L }) => L.hasStoppedVoting || countWordInLog(L, 'soup') > 0,
      settles: true,
      result: ({ L, A }) =>
        L.hasStoppedVoting && countWordInLog(A, 'pizza') === 0
          ? '{L} has committed pizza, and the others soup. The logs contradict each other, so {L} has stopped voting.'
          : unexpectedOutcome('The logs do not contradict each other.'),
    },
    {
      title: 'Copy first',
      recap: 'Copy, then answer',
      cluster: { protocol: 'raft', seats: 3 },
      caption: 'Now with the rule of Raft: a leader answers only after a majority has the write.',
      acts: [cutAndWrite],
      show: (observed) => ({ panels: [logsTable(observed, words)] }),
      waits: 'a new leader',
      until: hasOneNewLeader,
      result: ({ L, leader }) =>
        L.answer
          ? unexpectedOutcome('{L} has got an answer.')
          : `${leader?.name} now leads. This time pizza waits: {L} has neither committed nor acknowledged it.`,
    },
  ],
  realCase: {
    text: 'On 21 October 2018, a data centre of GitHub was cut off for 43 seconds. Databases on the other coast took over, without its last writes. Soon each side had writes that the other lacked, and the service was degraded for 24 hours.',
    systems: [
      {
        product: 'MySQL at GitHub',
        version: '2018',
        setting:
          'With semi-synchronous replication, the primary waited for a replica in its own data centre, but not for the other coast. A copy is not a majority.',
      },
      {
        product: 'MongoDB',
        version: '5.0',
        setting:
          'With the write concern “w: 1”, a failover can roll back an acknowledged write. “w: majority” prevents that. Since 5.0 it is the default, except in some clusters with arbiters.',
      },
    ],
    model:
      'Raft did not fail at GitHub: it only served to choose the primary, and MySQL copied the data. We model both with one Raft whose leader commits alone. That leader stands for a whole data centre.',
    sources: [
      githubPostmortem,
      {
        title: 'GitHub: MySQL High Availability at GitHub',
        href: 'https://github.blog/engineering/infrastructure/mysql-high-availability-at-github',
      },
      {
        title: 'MongoDB: Rollbacks During Replica Set Failover',
        href: 'https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/',
      },
      {
        title: 'MongoDB 5.0: Write Concern',
        href: 'https://www.mongodb.com/docs/v5.0/reference/write-concern/',
      },
    ],
  },
  verdict:
    'An election protects only the writes that a majority has. If the leader answers sooner, a new leader can lack acknowledged writes.',
};
