/** The events that a replica of this store reports to the screens. */
import { writerSchema } from '#protocols/shared/contract/service/client.ts';
import {
  commandsField,
  countField,
  event,
  eventTable,
  type EventField,
  type NoteOf,
  number,
  replica,
} from '#protocols/shared/contract/display/events.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';

/** By how many ms one timestamp is higher than another. */
const stampGapField: EventField<number> = {
  ...number,
  format: (ms) => (ms === 0 ? 'has the same time, and wins the tie' : `is ${seconds(ms)} later`),
};

/** An event field that shows a write: a `put` or a `delete`. */
const writeField = commandsField();

/** Two conflicting writes (NC9). The loser's timestamp is `time`, and the winner's is `time` plus `lead`. */
const conflictFields = {
  losingWrite: writeField,
  loser: replica,
  time: number,
  winningWrite: writeField,
  winner: replica,
  lead: stampGapField,
};
const loserKeyFields = ['loser', 'time', 'losingWrite'] as const;
const writeKeyFields = ['writer', 'time', 'seq'] as const;

const events = {
  stored: event(
    'commit',
    { write: writeField, writer: { ...replica, schema: writerSchema }, time: number, seq: number },
    '{who} stored “{write}”',
    { dedupeFields: writeKeyFields, decisionFields: writeKeyFields, rule: 'NC3' },
  ),
  overwritten: event(
    'plain',
    conflictFields,
    '{who} replaced “{losingWrite}” of {loser} by “{winningWrite}” of {winner}, whose stamp {lead}',
    { dedupeFields: loserKeyFields, decisionFields: loserKeyFields, rule: 'NC9' },
  ),
  lost: event(
    'warning',
    conflictFields,
    '{who} dropped “{losingWrite}” of {loser}: it lost to “{winningWrite}” of {winner}, whose stamp {lead}',
    { dedupeFields: loserKeyFields, rule: 'NC9' },
  ),
  repaired: event(
    'plain',
    { from: replica, count: countField('one key', '# keys') },
    '{who} repaired {count} from {from}',
    { rule: 'NC7' },
  ),
};
export type StoreNote = NoteOf<typeof events>;

export const storeEvents = eventTable(events, {
  lost: {
    lesson: 'always-open',
    text: 'The second writer did not know of the first. All replicas must end with the same value, so the higher stamp wins. No client gets an error.',
  },
});
