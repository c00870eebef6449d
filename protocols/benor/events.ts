/** The events that a Ben-Or replica reports to the screens. */
import { event, eventTable, number, optional, type NoteOf } from '../contract/events.ts';
import { instanceEvents, valueField } from '../instances/events.ts';
import { reasons } from './reasons.ts';
import { instances } from './setting.ts';

const value = valueField(instances);
const phase = number;

const kinds = {
  ...instanceEvents(instances, 'phase'),
  proposed: event(
    'plain',
    { phase, value: optional(value, 'nothing') },
    '{who} proposes {value} in phase {phase}',
    { rule: 'BO2' },
  ),
  adopted: event('plain', { phase, value }, '{who} adopts {value} in phase {phase}', {
    rule: 'BO3',
  }),
  tossAwaited: event('election', { phase }, '{who} has a coin to flip in phase {phase}', {
    rule: 'BO4',
  }),
  flipped: event('election', { phase, value }, '{who} flips a coin in phase {phase}: {value}', {
    rule: 'BO4',
  }),
  recovered: event(
    'plain',
    { instance: number, phase },
    '{who} resumes phase {phase} of instance {instance}, and repeats its votes',
    { rule: 'BO7' },
  ),
  skipped: event(
    'warning',
    { instance: number },
    '{who} skips to instance {instance}, which the others have decided',
    { rule: 'BO9' },
  ),
};

export const benOrEvents = eventTable(kinds, reasons);
export type BenOrNote = NoteOf<typeof kinds>;
