/** The events that all protocols without a log report. */
import {
  event,
  number,
  oneOfField,
  type EventField,
  type NoteOf,
} from '#protocols/shared/contract/display/events.ts';
import { bitSchema, type Bit, type InstanceSpec } from '#protocols/shared/contract/instances.ts';

/** A field that shows a value as its word. */
export const valueField = ({ values }: InstanceSpec): EventField<Bit> => ({
  schema: bitSchema,
  format: (value) => values[value],
});

/** @param era the protocol's word for a phase */
export function instanceEvents(instances: InstanceSpec, era: string) {
  const value = valueField(instances);
  const phase: EventField<number> = {
    ...number,
    format: (phase) => (phase === 0 ? '' : `${phase}`),
  };
  return {
    inputTaken: event(
      'plain',
      { instance: number, value },
      '{who} starts instance {instance} with {value}',
    ),
    inputRefused: event(
      'warning',
      {
        instance: number,
        reason: oneOfField({
          'not-asked': 'only the first replica gives an input',
          'not-open': 'it is in another instance',
          given: 'it has an input already',
          decided: 'it has decided already',
        }),
      },
      '{who} takes no input for instance {instance}: {reason}',
    ),
    instanceDecided: event(
      'commit',
      { instance: number, value, phase },
      `{who} decides {value} in instance {instance}[, ${era} {phase}]`,
    ),
  };
}

export type InstanceNote = NoteOf<ReturnType<typeof instanceEvents>>;
