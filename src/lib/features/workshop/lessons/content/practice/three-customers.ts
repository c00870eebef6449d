import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';
import {
  roleAct,
  isAnsweredOrStuck,
  isQuiescent,
  crashAction,
  cutOffAction,
  getAction,
  healAction,
  isReplicaUp,
  putAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { barsOfSteps, barsPanel, timelinePanel, waitSpansOf } from '../../scenes/charts.ts';
import { beforeStep } from '../../scenes/recovery.ts';
import {
  answerFact,
  markedCell,
  seatFacts,
  textCell,
  valueCell,
  type SeatRow,
  type StepPicture,
} from '../../scenes/step-picture.ts';
import { logsTable, seatTable } from '../../scenes/tables.ts';

const answers = ['No consensus.', 'Raft, against crashes.', 'PBFT, against liars.'] as const;

const hasChat = ({ store }: ReportedReplica): boolean =>
  store['chat 1'] === 'hello' && store['chat 2'] === 'hi';

/** The step with the banks sends two commands, one write and one read, so its message count is halved. */
const messagesPerCommand = ({ messages }: ObservedCluster): number => Math.round(messages / 2);

function readAndCost(observed: ObservedCluster): StepPicture {
  const { A, isAnswered } = observed;
  const runs = [{ label: 'Raft' }, { label: 'PBFT', state: 'waits' }] as const;
  const bars = barsOfSteps(observed, runs, isAnswered ? messagesPerCommand(observed) : undefined);
  return {
    facts: [
      ...seatFacts([A], ({ answers }) => answers[0], textCell('wrote 10', 'done')),
      ...answerFact(A, { place: 1 }),
    ],
    panels: [barsPanel('Messages for a command', String, bars)],
  };
}

function waitsWhenCutOff({ B, figures: [, underPbft] }: ObservedCluster): StepPicture {
  const bars = [
    { label: 'PBFT: no answer', amount: underPbft, state: 'waits' },
    { label: 'No consensus', amount: B.answer?.ms, state: 'done' },
  ] as const;
  return {
    facts: seatFacts([B], ({ answer }) => answer, textCell('hello is saved', 'done')),
    panels: [barsPanel('Waiting while cut off', seconds, bars)],
  };
}

function chatBeforeAndNow(observed: ObservedCluster): StepPicture {
  const chatCell = (one: ReportedReplica) => {
    const text = ['chat 1', 'chat 2'].flatMap((key) => one.store[key] ?? []).join(' + ');
    const cell = text ? valueCell(text) : textCell('', 'missing');
    const isCutOff = one.cutTo.length >= observed.seats - 1;
    return isCutOff ? { ...cell, note: 'cut off' } : markedCell(cell, hasChat(one));
  };
  const rows: readonly SeatRow[] = [
    { label: 'before', cellOf: (one) => chatCell(beforeStep(observed, one)) },
    { label: 'now', cellOf: chatCell },
  ];
  return { hasRing: false, panels: [seatTable('Copies of the chat', rows)] };
}

export const threeCustomersLesson: Lesson = {
  id: 'three-customers',
  title: 'Three customers',
  subject: 'Choosing a protocol',
  chapter: 14,
  minutes: 12,
  goal: 'Choose what three different customers need.',
  assumes: ['both-sides', 'one-liar'],
  notes: {
    belief: 'The strongest protocol is always the safe choice.',
    talk: 'Think of one of your own systems. Which of the three customers is it?',
  },
  steps: [
    {
      title: 'Shop',
      cluster: { protocol: 'raft', seats: 3 },
      ask: {
        given:
          'A shop keeps its settings on its own servers. One may crash, and all must have the same settings.',
        text: 'What does the shop need?',
        answers,
        right: 1,
        why: 'The shop trusts its own servers. PBFT would need more servers and more messages for no gain.',
      },
      caption: 'We try Raft with three replicas.',
      acts: [
        roleAct('B', 'Crash', crashAction),
        asSimultaneousAct(roleAct('A', 'Write open = yes', putAction('open', 'yes'))),
      ],
      show: (observed) => ({
        panels: [{ ...logsTable(observed, { mark: ['open'] }), title: 'Logs under Raft' }],
      }),
      waits: 'a commit',
      until: (observed) => isQuiescent(observed) && !isReplicaUp(observed.B),
      settles: true,
      result: ({ messages }) => ({
        text: '{B} has crashed. Still, {L} and {A} have committed open = yes.',
        figure: messages,
        isExpected: true,
      }),
    },
    {
      title: 'Banks',
      cluster: { protocol: 'pbft', seats: 4 },
      ask: {
        given: 'Four banks share their accounts. Each runs one server, and one of them may cheat.',
        text: 'What do the banks need?',
        answers,
        right: 2,
        why: 'With Raft, one cheating bank could give any answer.',
      },
      caption: 'We try PBFT with four replicas.',
      acts: [
        roleAct('B', 'Lie', { lie: genericLie.falseReplies }),
        asSimultaneousAct(
          roleAct('A', 'Write and read', putAction('balance', '10'), getAction('balance')),
        ),
      ],
      show: readAndCost,
      waits: 'two answers',
      until: isQuiescent,
      settles: true,
      recap: 'Distrust costs messages',
      result: (observed) =>
        observed.A.answer?.value === '10'
          ? `{B} lies, and still {A} reads 10, as written. But each command took ${messagesPerCommand(observed)} messages.`
          : unexpectedOutcome('{A} did not read what it wrote.'),
    },
    {
      title: 'Chat',
      ask: {
        given:
          'Players of a game must be able to chat even when their server is cut off. The order does not matter.',
        text: 'What does the chat need?',
        answers,
        right: 0,
        why: 'Every consensus protocol stops without a quorum. A chat can accept messages now, and merge them later.',
        situation: { hasPanels: false, will: { C: 'be cut off, and chat' } },
      },
      caption: 'We try PBFT again.',
      acts: [roleAct('C', 'Cut all links, and write', cutOffAction, putAction('chat', 'hello'))],
      show: (observed) => ({
        panels: [
          timelinePanel(
            observed,
            'Under PBFT',
            [{ label: '{C}', spans: waitSpansOf(observed, observed.C) }],
            8_000,
          ),
        ],
      }),
      waits: 'an answer',
      until: isAnsweredOrStuck,
      result: ({ C, seconds: waited }) =>
        C.answer
          ? unexpectedOutcome('The message was committed.')
          : {
              text: '{C} is cut off. Under PBFT, “hello” gets no answer.',
              figure: 1_000 * waited,
              isExpected: true,
            },
    },
    {
      title: 'Cut off',
      cluster: { protocol: 'noconsensus', seats: 3 },
      caption: 'Now we try no consensus. Each message has its own key.',
      acts: [
        roleAct('B', 'Cut all links, and write', cutOffAction, putAction('chat 1', 'hello')),
        roleAct('A', 'Write', putAction('chat 2', 'hi')),
      ],
      show: waitsWhenCutOff,
      waits: 'two answers',
      until: ({ A, B }) => A.answer !== null && B.answer !== null,
      settles: true,
      recap: 'Consensus costs waiting',
      result: ({ B }) =>
        B.cutTo.length > 0
          ? `{B} is cut off. Without consensus, the write took only ${seconds(B.answer?.ms ?? 0)}.`
          : unexpectedOutcome('{B} was not cut off.'),
    },
    {
      title: 'Merge',
      caption: 'Replicas pass on what they have, whenever they can.',
      acts: [roleAct('B', 'Heal the links', healAction)],
      show: chatBeforeAndNow,
      waits: 'each replica to show its data',
      until: ({ all }) => all.every(hasChat),
      result: () => '{B} was cut off. Now every copy has “hello” and “hi”.',
    },
  ],
  realCase: {
    text: 'Each customer could use a known product: the shop etcd, the banks Hyperledger Fabric, and the chat Cassandra. But the name of the product is not enough. In each, one setting changes the promise.',
    systems: [
      {
        product: 'etcd',
        version: '3.5',
        setting:
          'It runs Raft. Reads give the newest value by default, but not with the option “serializable”.',
      },
      {
        product: 'Hyperledger Fabric',
        version: '3.0',
        setting:
          'Only the “OrdererType” “BFT” tolerates a liar. With “etcdraft”, the banks would have to trust each other.',
      },
      {
        product: 'Cassandra',
        version: '4.0',
        setting:
          'At the consistency level “ONE”, a replica that is cut off still takes writes. At “QUORUM”, it does not.',
      },
    ],
    model:
      'The customers are invented, and Synod runs none of these products. The numbers of messages are those of our own protocols.',
    sources: [
      { title: 'etcd: API guarantees', href: 'https://etcd.io/docs/v3.5/learning/api_guarantees/' },
      {
        title: 'Fabric: The Ordering Service',
        href: 'https://hyperledger-fabric.readthedocs.io/en/latest/orderer/ordering_service.html',
      },
      {
        title: 'Cassandra: Dynamo',
        href: 'https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html',
      },
    ],
  },
  verdict:
    'First ask whether you need one order at all. Then ask who may lie. Choose the cheapest protocol that fits.',
};
