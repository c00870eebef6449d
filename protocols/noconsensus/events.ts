/** The events that a replica of this store reports to the screens. */
import { writerSchema } from '#protocols/shared/contract/service/client.ts';
import {
  commandsField,
  countField,
  event,
  eventTable,
  type Field,
  type NoteOf,
  number,
  replica,
} from '#protocols/shared/contract/display/events.ts';
import { seconds } from '#protocols/shared/contract/display/words.ts';

/** By how many ms one timestamp is higher than another. */
const stampGapField: Field<number> = {
  ...number,
  format: (ms) => (ms === 0 ? 'has the same time, and wins the tie' : `is ${seconds(ms)} later`),
};

/** An event field that shows a write: a `put` or a `delete`. */
const write = commandsField();

/** Two conflicting writes (NC9). The loser's timestamp has `time`, and the winner's `time` plus `stampGapField`. */
const conflictFields = {
  losingWrite: write,
  loser: replica,
  time: number,
  winningWrite: write,
  winner: replica,
  lead: stampGapField,
};
const loserKey = ['loser', 'time', 'losingWrite'] as const;
const writeKey = ['writer', 'time', 'seq'] as const;

const events = {
  stored: event(
    'commit',
    { write, writer: { ...replica, schema: writerSchema }, time: number, seq: number },
    '{who} stored “{write}”',
    { once: writeKey, decision: writeKey, rule: 'NC3' },
  ),
  overwritten: event(
    'plain',
    conflictFields,
    '{who} replaced “{losingWrite}” of {loser} by “{winningWrite}” of {winner}, whose stamp {lead}',
    { once: loserKey, decision: loserKey, rule: 'NC9' },
  ),
  lost: event(
    'warning',
    conflictFields,
    '{who} dropped “{losingWrite}” of {loser}: it lost to “{winningWrite}” of {winner}, whose stamp {lead}',
    { once: loserKey, rule: 'NC9' },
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
