/** Evidence that a commander equivocated. Oral orders are unsigned, so they convict nobody. */
import { simpleAccountability } from '#protocols/shared/kit/evidence/evidence-watch.ts';
import type { Accountability, EvidenceKind } from '#protocols/shared/kit/evidence/evidence.ts';
import { orderName } from './events.ts';
import { statementSchema, type OrderStatement } from './messages.ts';
import { detailOf } from './summary.ts';

/** Only the commander can equivocate. A lieutenant may sign both orders: it only confirms that it got them. */
const conflictingOrders: EvidenceKind<OrderStatement> = {
  id: 'E1',
  title: 'two different orders',
  provenClaim([first, second], { voters }) {
    if (!first || !second) return null;
    if (first.signer !== voters[0] || second.signer !== voters[0]) return null;
    const a = first.body;
    const b = second.body;
    if (a.instance !== b.instance || a.order === b.order) return null;
    return `signed both attack and retreat in instance ${a.instance}`;
  },
};

const orderSubject = (instance: number, order: OrderStatement['order']) => ({
  place: `instance ${instance}`,
  digest: orderName(order),
  batch: { label: orderName(order) },
});

export const accountability: Accountability<OrderStatement> = {
  ...simpleAccountability({
    statement: statementSchema,
    kinds: [conflictingOrders],
    topicOf: ({ instance }) => `${instance}`,
  }),
  subjectOf: ({ instance, order, before }) => ({
    ...orderSubject(instance, order),
    act: before.length === 0 ? 'proposal' : 'vote',
  }),
  proposalsIn(summary) {
    const { instance, heard } = detailOf(summary);
    return heard.flatMap(({ path, order }) =>
      order === null
        ? []
        : {
            ...orderSubject(instance, order),
            isReceived: path.length === 1,
          },
    );
  },
};
