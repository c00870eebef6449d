/** The events that a general reports to the screens. */
import {
  event,
  eventTable,
  number,
  oneOfField,
  optionalField,
  replica,
  replicasField,
  type NoteOf,
} from '#protocols/shared/contract/display/events.ts';
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import { instanceEvents, valueField } from '#protocols/shared/instances/events.ts';
import { reasons } from './reasons.ts';
import type { Order } from './rules.ts';

export const instances: InstanceSpec = { values: ['retreat', 'attack'], inputs: 'first' };
export const orderName = (order: Order): string => instances.values[order];

const orderField = valueField(instances);
const orderFields = {
  instance: number,
  order: orderField,
  from: replica,
  about: optionalField(replica),
};

const eventKinds = {
  ...instanceEvents(instances, 'round'),
  heard: event('plain', orderFields, '{from} tells {who}: “[{about} said: ]{order}”', {
    rule: 'BG2',
  }),
  silence: event(
    'fault',
    { instance: number, round: number, from: replicasField() },
    '{who} misses an order from {from} in round {round}, and counts that as retreat',
    { rule: 'BG3' },
  ),
  late: event(
    'warning',
    orderFields,
    '{who} ignores “{order}” from {from}: its round is over. Either {from} is faulty, or the network is slower than assumed',
    { dedupeFields: ['instance', 'from'], rule: 'BG3' },
  ),
  notBegun: event(
    'warning',
    {
      instance: number,
      reason: oneOfField({
        many: 'too many orders of the commander are still open',
        old: 'the commander has given a later order already',
      }),
    },
    '{who} does not begin instance {instance} without more witnesses: {reason}',
    { dedupeFields: ['instance'], rule: 'BG9' },
  ),
  orderRefused: event(
    'warning',
    { from: replica },
    '{who} refuses an order from {from}: it cannot have come that way',
    { rule: 'BG1' },
  ),
};

export type GeneralsNote = NoteOf<typeof eventKinds>;
export const generalsEvents = eventTable(eventKinds, reasons);
