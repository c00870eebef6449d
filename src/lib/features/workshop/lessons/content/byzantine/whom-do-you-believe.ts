import { generalsLie } from '#protocols/generals/faults/lie-ids.ts';
import {
  roleAct,
  inputAction,
  asSimultaneousAct,
  unexpectedOutcome,
  type Lesson,
  type ObservedCluster,
  type ReportedReplica,
} from '../../lesson.ts';
import { markedCell, valueCell, type StepPicture } from '../../scenes/step-picture.ts';
import { seatTable } from '../../scenes/tables.ts';
import { votesHeldBy } from '../../scenes/votes.ts';

const cluster = { protocol: 'generals', profile: 'lecture' } as const;
const attack = inputAction(1);
const acts = [
  roleAct('A', 'Get ready to lie', { lie: generalsLie.relayOpposite }),
  asSimultaneousAct(roleAct('L', 'Order the attack', attack)),
];
const haveDecided = ({ all }: ObservedCluster): boolean =>
  all.every(({ decisions }) => decisions.length > 0);

const decisionOf = ({ decisions, isLying }: ReportedReplica): string | undefined =>
  isLying ? undefined : decisions[0];

/** A table of the orders that each honest general received, and its decision. Arrows show a liar's messages. */
const ordersUnder =
  (title: string) =>
  (observed: ObservedCluster): StepPicture => {
    const { all } = observed;
    const orderCell = (sender: ReportedReplica, to: ReportedReplica) => {
      const order = votesHeldBy(observed, to).find((one) => one.sender === sender);
      return order ? valueCell(order.value, 'open') : null;
    };
    const heard = all
      .filter((sender) => sender === observed.L || all.some((to) => orderCell(sender, to)))
      .map((sender) => ({
        label: `from ${sender.name}`,
        cellOf: (to: ReportedReplica) => orderCell(sender, to),
      }));
    const decided = {
      label: 'decides',
      cellOf: (one: ReportedReplica) => {
        const decision = decisionOf(one);
        return decision ? markedCell(valueCell(decision)) : null;
      },
      isConflict: new Set(all.flatMap((one) => decisionOf(one) ?? [])).size > 1,
    };
    const arrows = all
      .filter(({ isLying }) => isLying)
      .flatMap((liar) =>
        all.flatMap((to) => {
          const cell = orderCell(liar, to);
          return cell ? [[liar, to, cell] as const] : [];
        }),
      );
    return { arrows, panels: [seatTable(title, [...heard, decided])] };
  };

export const whomDoYouBelieveLesson: Lesson = {
  id: 'whom-do-you-believe',
  title: 'Whom do you believe?',
  subject: 'Byzantine generals problem',
  chapter: 7,
  minutes: 8,
  goal: 'Play the Byzantine generals, with and without signatures.',
  assumes: [],
  notes: {
    belief: 'Two honest generals outvote one liar.',
    talk: 'The generals take silence for “retreat”. What happens if an honest message is only late?',
  },
  steps: [
    {
      title: 'Three',
      cluster: { ...cluster, seats: 3 },
      ask: {
        given:
          'A commander and two lieutenants exchange an order. One lies. The honest ones must all do the same.',
        text: 'Can a rule guarantee that?',
        answers: [
          'Yes. Follow the majority.',
          'Yes. Obey the commander.',
          'No. Every rule can be defeated.',
        ],
        right: 2,
        why: '{B} would hear the same if {A} were honest and {L} had given two orders. No rule is right in both cases.',
        situation: {
          remarks: { L: 'commander', all: 'lieutenant' },
          will: { L: 'give an order', A: 'lie' },
        },
      },
      caption:
        '{L} commands. The lieutenants tell each other what they got. In doubt, they retreat.',
      acts,
      show: ordersUnder('Spoken orders'),
      waits: 'the end of both rounds',
      until: haveDecided,
      settles: true,
      recap: 'Three generals',
      result: ({ B }) =>
        B.decisions[0] === 'retreat'
          ? '{B} heard “attack” once and “retreat” once, and retreats. The honest {L} attacks alone.'
          : unexpectedOutcome('{B} attacks.'),
    },
    {
      title: 'Four',
      cluster: { ...cluster, seats: 4 },
      caption: '{C} is a fourth general.',
      acts,
      show: ordersUnder('Spoken orders'),
      waits: 'the end of both rounds',
      until: haveDecided,
      recap: 'Four generals',
      result: ({ B, C }) =>
        B.decisions[0] === 'attack' && C.decisions[0] === 'attack'
          ? '{B} and {C} heard “attack” twice and “retreat” once. All honest generals attack.'
          : unexpectedOutcome('Not all honest generals attack. A message was later than assumed.'),
    },
    {
      title: 'Signed',
      cluster: { ...cluster, seats: 3, switches: ['signed'] },
      ask: {
        given:
          'Three generals again, but orders are signed. The commander will lie, and give each lieutenant another order.',
        text: 'What will the lieutenants do?',
        answers: [
          'Both do the same.',
          'Each obeys its own order.',
          'They wait, and cannot decide.',
        ],
        right: 0,
        why: 'A lieutenant can show a signed order to the other, and cannot invent one.',
        situation: {
          remarks: { L: 'commander', all: 'lieutenant' },
          will: { L: 'sign two orders' },
        },
      },
      caption: '{L} commands, and signs each order. The lieutenants show each other what they got.',
      acts: [roleAct('L', 'Give two orders', { lie: generalsLie.equivocate }, attack)],
      show: ordersUnder('Orders signed by {L}'),
      waits: 'the end of both rounds',
      until: haveDecided,
      settles: true,
      result: ({ A, B, convicted }) =>
        A.decisions[0] === B.decisions[0] && convicted.length > 0
          ? `{A} and {B} have the same two orders, and both ${A.decisions[0]}. The two signatures convict {L}.`
          : unexpectedOutcome('The lieutenants did not both get two orders.'),
    },
  ],
  more: { title: 'See both worlds', href: '#/generals' },
  verdict:
    'Without signatures, one liar defeats three generals, but not four. With signatures, three are enough, as long as every honest message is in time.',
};
