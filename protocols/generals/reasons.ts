/** The answers to "Why?" at the events of the generals. */
import type { RationaleTable } from '#protocols/shared/contract/display/events.ts';
import type { GeneralsNote } from './events.ts';

const lesson = 'whom-do-you-believe';

export const reasons: RationaleTable<GeneralsNote> = {
  silence: {
    lesson,
    text: 'A liar could make the others wait for ever by saying nothing. So every round has an end, and all generals replace a missing order by the same one.',
  },
  late: {
    lesson,
    text: 'The general has already acted on the silence. The generals assume that every honest message arrives within a known time. If that is false, they may decide differently although nobody lies.',
  },
  notBegun: {
    lesson,
    text: 'An honest commander gives one order after the other. A lying one could fill a lieutenant’s memory with orders, so that it forgets one that the others carry out. So a lieutenant begins only a few at a time, and further ones only if other lieutenants confirm them.',
  },
  orderRefused: {
    lesson,
    text: 'A message names the generals who passed the order on: the commander first, its sender last, and nobody twice. Otherwise one liar could count as several generals.',
  },
  instanceDecided: {
    lesson,
    text: 'With oral orders, a lieutenant follows the majority of what it heard. With signed orders, it obeys if it knows exactly one. In doubt, it retreats.',
  },
  'inputRefused not-asked': {
    lesson,
    text: 'The first replica is the commander. The lieutenants have no input: they only find out what the commander said.',
  },
};
