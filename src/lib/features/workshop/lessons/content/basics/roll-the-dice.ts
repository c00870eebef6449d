import { dieFaceCount, randomCallText } from '#protocols/shared/checking/dice.ts';
import {
  getAction,
  majorityValue,
  roleAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import {
  answerFact,
  markedCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';

const draw = { op: 'put', key: 'ticket', value: randomCallText } as const;

/** The value of the newest write among `commands`. */
const ticketIn = (commands: readonly string[]): string | undefined =>
  commands.flatMap((command) => /^put ticket=(.+)/.exec(command)?.[1] ?? []).at(-1);
const sentTicket = ({ commands }: ReportedReplica): string | undefined => ticketIn(commands);
const loggedTicket = ({ log }: ReportedReplica): string | undefined => ticketIn(log);
const storedTicket = ({ store }: ReportedReplica): string | undefined => store['ticket'];
const readTicket = ({ answer, commands }: ReportedReplica): string | undefined =>
  (commands.at(-1) === 'get ticket' && answer?.value) || undefined;
const isNumber = (ticket: string | undefined): boolean => /^\d+$/.test(ticket ?? '');

/** Whether all have the same write in their logs, and have executed it. */
function isExecuted({ all, isAnswered }: ObservedCluster): boolean {
  const logged = majorityValue(all, loggedTicket);
  const hasExecuted = (one: ReportedReplica) =>
    loggedTicket(one) === logged && storedTicket(one) && one.committed === one.indexes.at(-1);
  return isAnswered && all.every(hasExecuted);
}

/** Whether `read` returns different numbers for any two replicas. */
const differ = (all: readonly ReportedReplica[], read: typeof storedTicket): boolean =>
  new Set(all.map(read).filter(isNumber)).size > 1;

const ticketRow = (label: string, read: typeof storedTicket, isMarked = false): SeatRow => ({
  label,
  cellOf(one) {
    const ticket = read(one);
    return ticket ? markedCell(valueCell(ticket), isMarked) : null;
  },
});

/** A table of the ticket number in each replica's log and in its store. The rows in `before` go on top. */
function ticketsPicture(
  all: readonly ReportedReplica[],
  ...before: readonly SeatRow[]
): StepPicture {
  const rows = [
    ...before,
    ticketRow('log', loggedTicket),
    { ...ticketRow('store', storedTicket, true), isConflict: differ(all, storedTicket) },
  ];
  return { hasRing: false, panels: [seatTable('The winning ticket', rows)] };
}

export const rollTheDiceLesson: Lesson = {
  id: 'roll-the-dice',
  title: 'Roll the dice',
  subject: 'Determinism',
  chapter: 1,
  minutes: 5,
  goal: 'Let the replicas draw the winning ticket of a raffle.',
  assumes: ['one-list'],
  notes: {
    belief: 'If all replicas have the same log, they have the same data.',
    talk: 'What else can differ between replicas: the clock, the order of a hash table, the version of the program?',
    caveat: 'A replica that restarts executes its log again, and so draws another number.',
  },
  steps: [
    {
      title: 'Draw',
      cluster: { protocol: 'raft', seats: 5, bug: 'each-replica-rolls' },
      ask: {
        given: `{A} writes “ticket = ${randomCallText}”. This command draws a number from 1 to ${dieFaceCount}.`,
        text: 'Which number will the replicas store?',
        answers: [
          'The one that the leader draws.',
          'The one that a majority agrees on.',
          'Each stores a number of its own.',
          'None. They notice a conflict.',
        ],
        right: 2,
        why: 'The replicas agree on the command, not on its result. Each executes it alone.',
        situation: { will: { A: 'write random()' } },
      },
      caption: 'The replicas hold a raffle.',
      acts: [roleAct('A', `Write ticket = ${randomCallText}`, { send: draw })],
      waits: 'each replica to show its data',
      until: isExecuted,
      settles: true,
      recap: 'Each replica draws',
      show: ({ all }) => ticketsPicture(all),
      result: ({ all }) =>
        differ(all, storedTicket)
          ? 'All logs have the same command, but the stores differ. Each replica drew its own number.'
          : unexpectedOutcome('The replicas do not store different numbers.'),
    },
    {
      title: 'Read',
      caption: 'Each replica answers from its own store.',
      acts: [roleAct('all', 'Read the ticket', getAction('ticket', 'index'))],
      waits: 'all answers',
      until: ({ all }) => all.every(readTicket),
      show: ({ all }) => ({
        facts: all
          .filter(readTicket)
          .flatMap((one) => answerFact(one, { isWrong: differ(all, readTicket) })),
      }),
      result: ({ all }) => {
        const [one, ...others] = all.filter((reader) => isNumber(readTicket(reader)));
        const other = one && others.find((reader) => readTicket(reader) !== readTicket(one));
        return one && other
          ? `Who has won? ${one.name} reads ${readTicket(one)}, but ${other.name} reads ${readTicket(other)}. Yet no replica has crashed or lied.`
          : unexpectedOutcome('The readers did not get different numbers.');
      },
    },
    {
      title: 'Draw first',
      cluster: { protocol: 'raft', seats: 5 },
      caption: 'In this raffle, only the writer may draw.',
      acts: [roleAct('A', 'Draw a number, then write it', { send: draw, rollsFirst: true })],
      recap: 'The writer draws',
      waits: 'each replica to show its data',
      until: isExecuted,
      show: ({ all }) => ticketsPicture(all, ticketRow('drew', sentTicket)),
      result: ({ all }) => {
        const ticket = majorityValue(all, loggedTicket);
        return isNumber(ticket) && all.every((one) => storedTicket(one) === ticket)
          ? `{A} drew ${ticket} before the command entered the log. All logs and all stores have ${ticket}.`
          : unexpectedOutcome('The stores do not all have the number from the log.');
      },
    },
  ],
  realCase: {
    text: 'rqlite replicates SQL statements with Raft, and each node executes them on its own SQLite database. A statement with RANDOM() could leave different data on each node. Since September 2022, the node that receives such a statement puts a number in its place, before the statement enters the log.',
    systems: [
      {
        product: 'rqlite',
        version: '7.7.0',
        setting:
          'This version began to rewrite RANDOM(). The parameter norwrandom turns that off for a request.',
      },
      {
        product: 'MySQL',
        version: '8.0',
        setting:
          'With binlog_format=STATEMENT, UUID() is replicated as a call, so a replica can store another value. With ROW, the log has the value.',
      },
    ],
    model:
      'Our store has no functions: a planted bug makes each replica draw for random(). In the second raffle the client draws; in rqlite, a node does.',
    sources: [
      {
        title: 'rqlite: Non-deterministic functions',
        href: 'https://rqlite.io/docs/api/non-deterministic/',
      },
      {
        title: 'rqlite: the changelog of 7.7.0',
        href: 'https://github.com/rqlite/rqlite/blob/master/CHANGELOG.md',
      },
      {
        title: 'MySQL 8.0: Replication and System Functions',
        href: 'https://dev.mysql.com/doc/refman/8.0/en/replication-features-functions.html',
      },
    ],
  },
  verdict:
    'Equal logs give equal stores only if commands are deterministic. Draw the number, or read the clock, before the command enters the log.',
};
