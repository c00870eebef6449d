import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import {
  roleAct,
  isAnsweredOrStuck,
  cutOffAction,
  getAction,
  healAction,
  hasNewLeader,
  hasReportedEvent,
  putAction,
  unexpectedOutcome,
  type Lesson,
  type LessonAction,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { tallyPanel } from '../../scenes/charts.ts';
import { textCell, type StepPicture } from '../../scenes/step-picture.ts';
import { pricesPicture, raisePriceStep, readsPicture } from '../practice/fresh-reads.ts';

const clockAt = (rate: ClockRate): LessonAction => ({ device: { clock: { rate, offsetMs: 0 } } });
const attemptsOf = ({ notes }: ReportedReplica): number =>
  notes.filter(({ note }) => note === 'preVoteStarted').length;

/** Draws how many pre-votes replica B has started, and which replicas refused to vote for it. */
function attemptsPicture({ B, all }: ObservedCluster): StepPicture {
  const attempts = attemptsOf(B);
  const cells = Array.from({ length: attempts }, (_, i) =>
    textCell('', B.leads && i === attempts - 1 ? 'leads' : 'fault'),
  );
  return {
    arrows: all
      .filter((one) => one !== B && hasReportedEvent(one, 'voteRefused'))
      .map((one) => [one, B, textCell('no', 'fault')]),
    panels: [tallyPanel('', [{ label: `{B} wants to lead: ${attempts}×`, cells }])],
  };
}

const showReads = (observed: ObservedCluster): StepPicture =>
  readsPicture(observed, 2, '{L} trusts its lease');

export const theSlowClockLesson: Lesson = {
  id: 'the-slow-clock',
  title: 'Reading without asking',
  subject: 'Leader leases',
  chapter: 13,
  minutes: 8,
  goal: 'Find out which parts of Raft depend on clocks.',
  assumes: ['fresh-reads'],
  notes: {
    belief: 'Raft is safe whatever the clocks do, so its reads are too.',
    talk: 'What can stop or slow the clock of a virtual machine? Which of your reads would be worth a round trip?',
  },
  steps: [
    {
      title: 'Fast clock',
      cluster: { protocol: 'raft', seats: 3, seatsMax: 7 },
      caption:
        'A fast clock ends its timeouts too early. But a follower that hears its leader votes for nobody else.',
      acts: [roleAct('B', 'Speed up your clock', clockAt(10))],
      show: attemptsPicture,
      waits: '{B} to ask for votes',
      until: ({ B, seconds }) => attemptsOf(B) > 1 && seconds >= 5,
      result: ({ L, B, leader }) =>
        leader === L
          ? `{B} asked for votes ${attemptsOf(B)} times, but the others refused. {L} still leads.`
          : unexpectedOutcome('{L} has lost the lead.'),
    },
    {
      title: 'Lease',
      cluster: { protocol: 'raft', seats: 3, seatsMax: 7 },
      ask: {
        given:
          'Followers promise to elect nobody else for a while. During this lease, the leader answers reads without asking them.',
        text: 'Can such a read give an old value?',
        answers: [
          'No. The followers have promised.',
          'Yes, if the leader’s clock is too slow.',
          'Yes, whenever a message is late.',
        ],
        right: 1,
        why: 'Each replica measures the lease on its own clock. A slow clock makes it too long.',
        situation: { will: { L: 'read during its lease' } },
      },
      caption: 'A write gives the leader a lease. A slow clock runs 100 times too slowly.',
      // With this slow clock, the lease lasts two minutes: enough for the players to do the next two steps.
      acts: [
        roleAct(
          'L',
          'Write, slow the clock, cut all links',
          putAction('price', '10'),
          clockAt(0.01),
          getAction('price', 'lease'),
          cutOffAction,
        ),
      ],
      show: pricesPicture,
      waits: 'a new leader',
      until: hasNewLeader,
    },
    {
      ...raisePriceStep,
      caption: 'For the others, the lease is over. They have a new leader.',
    },
    {
      title: 'Read',
      recap: 'With a slow clock',
      caption: 'One read trusts the lease, and one asks a majority.',
      acts: [roleAct('L', 'Read twice', getAction('price', 'lease'), getAction('price', 'index'))],
      show: showReads,
      waits: 'two answers',
      until: isAnsweredOrStuck,
      settles: true,
      result: ({ L }) =>
        L.answers[2]?.value === '10' && !L.answer
          ? 'Under its lease, {L} gave the old price 10. The others have 99. The other read still waits.'
          : unexpectedOutcome('The lease of {L} did not give the old price.'),
    },
    {
      title: 'Heal',
      acts: [roleAct('L', 'Heal the links and the clock', healAction)],
      show: showReads,
      waits: 'the second answer',
      until: ({ L }) => L.answer !== null,
      result: ({ L: { answer } }) =>
        answer?.value === '99'
          ? 'The read that asks a majority had to wait, but gave the new price 99.'
          : unexpectedOutcome('The second read did not give the new price.'),
    },
  ],
  realCase: {
    text: 'In 2014, Jepsen showed that a replaced leader of etcd or Consul could answer reads with old values. Today both can ask a majority before they answer. But only etcd does so by default.',
    systems: [
      {
        product: 'Consul',
        version: '0.7',
        setting:
          'Over HTTP, the mode “default” trusts the leader’s lease, and “consistent” asks a majority. Over DNS, the default since 0.7 is “stale”: any server answers from its own copy.',
      },
      {
        product: 'etcd',
        version: '3.5',
        setting:
          'Its Raft library asks a majority by default (“ReadOnlySafe”). It warns that “ReadOnlyLeaseBased” is unsafe if a clock drifts without a limit, or stops.',
      },
    ],
    model:
      'Those old reads needed no wrong clock. Our lease is safe with good clocks, so we slow one far more than real clocks drift. That resembles a virtual machine whose clock stands still.',
    sources: [
      {
        title: 'Jepsen: etcd and Consul',
        href: 'https://aphyr.com/posts/316-jepsen-etcd-and-consul',
      },
      {
        title: 'Consul: Consistency Modes',
        href: 'https://developer.hashicorp.com/consul/api-docs/features/consistency',
      },
      {
        title: 'etcd: ReadOnlyLeaseBased',
        href: 'https://github.com/etcd-io/raft/blob/main/raft.go',
      },
    ],
  },
  verdict:
    'Elections and writes stay safe whatever the clocks do. A read under a lease is safe only while clocks run at nearly the same speed.',
};
