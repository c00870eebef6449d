import {
  roleAct,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type LessonStep,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import {
  paperPanel,
  printClientAction,
  hasPrinted,
  linesPrintedBy,
} from '../../applications/printer-helpers.ts';
import { spansOf, timelinePanel } from '../../scenes/charts.ts';
import { textCell, type StepPicture } from '../../scenes/step-picture.ts';

const print = printClientAction({ type: 'print' });
const raft = { protocol: 'raft', seats: 3, seatsMax: 4 } as const;

function programCell({ printClient }: ReportedReplica) {
  if (printClient?.isAsleep) return textCell('asleep', 'fault');
  if (printClient?.phase === 'waiting') return textCell('waits for the lock', 'waits');
  const holds = printClient?.phase === 'printing' || printClient?.phase === 'renewing';
  return holds ? textCell('prints', 'locked') : null;
}

/** A picture of the printout. While A sleeps, the printout does not change, so a timeline shows who waits. */
function printerPicture(observed: ObservedCluster): StepPicture {
  const { A, B } = observed;
  const paper = paperPanel(observed);
  if (!A.printClient?.isAsleep) return { hasRing: false, panels: [paper] };
  const lanes = [A, B].map((one) => ({
    label: one.name,
    spans: spansOf(observed, one, programCell),
  }));
  return { hasRing: false, panels: [paper, timelinePanel(observed, '', lanes, 15_000)] };
}

const allPrint: Omit<LessonStep, 'title'> = {
  acts: [asSimultaneousAct(roleAct('all', 'Print your page', print))],
  show: printerPicture,
  waits: 'all pages',
  until: ({ all, stillSeconds }) => all.every(hasPrinted) && stillSeconds >= 1,
};

const fallAsleep: Omit<LessonStep, 'title'> = {
  acts: [
    roleAct('A', 'Print, and fall asleep', printClientAction({ type: 'sleep', line: 3 }), print),
  ],
  show: printerPicture,
  waits: '{A} to fall asleep',
  until: ({ A }) => A.printClient?.isAsleep === true,
};

const wakeUp: Omit<LessonStep, 'title'> = {
  caption: 'A lock that has not changed for 12 s can be taken over.',
  acts: [
    asSimultaneousAct(roleAct('B', 'Print your page', print)),
    roleAct('A', 'Wake up while {B} prints', printClientAction({ type: 'wakeOnNextPage' })),
  ],
  show: printerPicture,
  waits: 'the page of {B}',
  until: ({ A, B, stillSeconds }) => hasPrinted(A) && hasPrinted(B) && stillSeconds >= 1,
  settles: true,
};

export const whoHasThePrinterLesson: Lesson = {
  id: 'who-has-the-printer',
  title: 'Who has the printer?',
  subject: 'Locks and fencing tokens',
  chapter: 11,
  minutes: 9,
  goal: 'Share one printer with a lock, and find out what the lock can promise.',
  assumes: ['one-list'],
  notes: {
    belief: 'Whoever has just checked that they hold a lock still holds it.',
    talk: 'What can stop a server for 12 s? Think of garbage collection, or of a virtual machine that moves. And which of your own resources can check a ticket?',
  },
  steps: [
    {
      title: 'No lock',
      cluster: { ...raft, printer: 'none' },
      caption: 'There is one printer. A page has five lines.',
      ...allPrint,
      result: ({ board }) =>
        board.paper.mixedPages > 0
          ? 'The lines arrived in any order. Nobody got a whole page.'
          : unexpectedOutcome('No page is mixed, although nobody had a lock.'),
    },
    {
      title: 'Lock',
      cluster: { ...raft, printer: 'lock' },
      caption:
        'Now a program first takes a lock, with a numbered ticket. It renews the lock while it prints.',
      ...allPrint,
      result: ({ board: { paper }, all }) =>
        paper.mixedPages === 0 && paper.pages === all.length
          ? 'They printed one after the other, each with a higher ticket. No page is mixed.'
          : unexpectedOutcome('The pages did not come one after the other.'),
    },
    {
      title: 'One page',
      cluster: { ...raft, printer: 'lock' },
      ask: {
        given:
          'A lock passes on after 12 s without a renewal. Before each line, a program checks that it still holds it.',
        text: 'Can two pages still mix?',
        answers: [
          'Yes, if a program stops for a while.',
          'Only if a clock is wrong.',
          'No. The check comes before each line.',
        ],
        right: 0,
        why: 'A program can stop just after its check. When it goes on, it does not know that time has passed.',
        situation: { will: { A: 'lock and print', B: 'lock and print' } },
      },
      caption: '{A} will fall asleep between the check and the third line.',
      ...fallAsleep,
    },
    {
      title: 'Two pages',
      recap: 'Lock alone',
      ...wakeUp,
      result(observed) {
        const late = linesPrintedBy(observed, observed.A).find(({ fate }) => fate === 'mixed');
        return late
          ? `A late line of {A}, with the old ticket ${late.token}, is on the page of {B}.`
          : unexpectedOutcome('No line of {A} is on another page.');
      },
    },
    {
      title: 'Fencing',
      cluster: { ...raft, printer: 'fencing' },
      ask: {
        given:
          'Now the printer does fencing: it refuses tickets below the highest that it has seen. {A} falls asleep again.',
        text: 'What happens to the late line?',
        answers: [
          '{A} notices, and does not send it.',
          'It still gets onto the other page.',
          '{A} sends it, but in vain.',
        ],
        right: 2,
        why: 'The sleeper still trusts its lock. But the printer has seen a higher ticket.',
        situation: { will: { A: 'print, and fall asleep', B: 'print next' } },
      },
      ...fallAsleep,
    },
    {
      title: 'Two pages',
      recap: 'With fencing',
      ...wakeUp,
      result(observed) {
        const late = linesPrintedBy(observed, observed.A).find(({ fate }) => fate === 'refused');
        return late && observed.board.paper.mixedPages === 0
          ? `The printer refused the late line of {A}, which had ticket ${late.token}. The page of {B} is clean.`
          : unexpectedOutcome('The printer did not refuse a line of {A}.');
      },
    },
  ],
  more: { title: 'Try the printer', href: '#/printer' },
  realCase: {
    text: 'In 2020, Jepsen reported that two clients could both believe that they held a lock of etcd. The makers of etcd agreed: a holder that is paused or cut off can still use a resource outside of etcd, together with the next holder.',
    systems: [
      {
        product: 'etcd',
        version: '3.4.3',
        setting:
          'No time to live makes the lock safe. The resource must check the revision of the lock’s key, which is our ticket. Inside etcd, a transaction can check it.',
      },
      {
        product: 'Kubernetes',
        version: '2026',
        setting:
          'Its controllers elect a leader with such a lock, without fencing. A longer “LeaseDuration” makes two leaders rarer, and a takeover slower.',
      },
    ],
    model:
      'In etcd, the cluster ends a lease. Here the program that waits takes the lock over, as in Kubernetes. And our holder falls asleep on purpose, at the worst moment.',
    sources: [
      { title: 'Jepsen: etcd 3.4.3', href: 'https://jepsen.io/analyses/etcd-3.4.3' },
      {
        title: 'etcd: Latest Jepsen Results against etcd 3.4.3',
        href: 'https://etcd.io/blog/2020/jepsen-343-results/',
      },
      {
        title: 'Kubernetes: leaderelection',
        href: 'https://pkg.go.dev/k8s.io/client-go/tools/leaderelection',
      },
    ],
  },
  verdict:
    'A lock cannot stop a holder that does not know that its time is over. The resource itself must check the ticket.',
};
