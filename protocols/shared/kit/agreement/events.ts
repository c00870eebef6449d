/** The events that a binary agreement reports to the screens. */
import * as v from 'valibot';
import {
  event,
  number,
  replicasField,
  type EventField,
  type NoteOf,
} from '#protocols/shared/contract/display/events.ts';
import { bitSchema, type Bit, type InstanceSpec } from '#protocols/shared/contract/instances.ts';

/** @param valueNames what people call the values 0 and 1 */
export function agreementEvents(valueNames: InstanceSpec['values']) {
  const coin: EventField<Bit> = { schema: bitSchema, format: (value) => valueNames[value] };
  const values: EventField<readonly Bit[]> = {
    schema: v.pipe(v.array(bitSchema), v.maxLength(2)),
    format: (left) =>
      left.length === 1 ? `only ${valueNames[left[0] as Bit]}` : valueNames.join(' and '),
  };
  const inRound = { instance: number, round: number };
  return {
    valuesFixed: event(
      'plain',
      { ...inRound, values },
      '{who} is left with {values} in round {round}, and may now help to open the coin',
      { rule: 'CC7' },
    ),
    coinOpened: event(
      'election',
      { ...inRound, coin },
      'The coin of round {round} is open: it shows {coin}',
      { rule: 'CC10', dedupeFields: ['instance', 'round'] },
    ),
    sharesRefused: event(
      'warning',
      { ...inRound, of: replicasField() },
      '{who} finds a false share of the coin of round {round}, from {of}',
      { rule: 'CC7' },
    ),
  };
}

export type AgreementNote = NoteOf<ReturnType<typeof agreementEvents>>;
