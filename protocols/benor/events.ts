/** The events that a Ben-Or replica reports to the screens. */
import {
  event,
  eventTable,
  number,
  optionalField,
  type NoteOf,
} from '#protocols/shared/contract/display/events.ts';
import { instanceEvents, valueField } from '#protocols/shared/instances/events.ts';
import { reasons } from './reasons.ts';
import { instances } from './setting.ts';

const bitField = valueField(instances);
const phaseFields = { instance: number, phase: number };
const phaseText = 'in phase {phase} of instance {instance}';

const events = {
  ...instanceEvents(instances, 'phase'),
  proposed: event(
    'plain',
    { ...phaseFields, value: optionalField(bitField, 'nothing') },
    `{who} proposes {value} ${phaseText}`,
    { rule: 'BO2' },
  ),
  adopted: event(
    'plain',
    { ...phaseFields, value: bitField },
    `{who} adopts {value} ${phaseText}`,
    {
      rule: 'BO3',
    },
  ),
  tossAwaited: event('election', phaseFields, `{who} has a coin to flip ${phaseText}`, {
    rule: 'BO4',
  }),
  flipped: event(
    'election',
    { ...phaseFields, value: bitField },
    `{who} flips a coin ${phaseText}: {value}`,
    {
      rule: 'BO4',
    },
  ),
  recovered: event(
    'plain',
    phaseFields,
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

export const benOrEvents = eventTable(events, reasons);
export type BenOrNote = NoteOf<typeof events>;
