/** The events that the log layer reports to screens. */
import type { Refusal } from '#protocols/shared/contract/service/client.ts';
import {
  countField,
  epochEnded,
  event,
  type NoteOf,
  number,
  oneOfField,
  optionalField,
  repeated,
  replica,
  quotedTextField,
} from '#protocols/shared/contract/display/events.ts';

const refusalField = (verb: string, leader: string) =>
  oneOfField({
    'no-leader': `waits for a ${leader} to ${verb} {count}`,
    'not-leader': `cannot ${verb} {count}: it is not the ${leader}`,
    overloaded: `cannot ${verb} {count}: too many entries wait to be committed`,
    'stopped-voting': `cannot ${verb} {count}: it stopped voting`,
    transferring: `cannot ${verb} {count}: it is transferring leadership`,
  } satisfies Record<Refusal, string>);

/** @param leader the protocol's word for its leader */
export const logEvents = (leader: string) => ({
  truncated: event(
    'plain',
    { from: number, to: number, leader: replica },
    `{who} removes its log from entry {from} on: it has not committed this part, and its ${leader} {leader} lacks it`,
  ),
  /** The request at `index` was truncated earlier at index `before`, and was then resubmitted to the next leader. */
  askedAgain: event(
    'plain',
    { index: number, before: number },
    'Entry {index} repeats the write lost as entry {before}: its client still waited for an answer',
    { dedupeFields: ['index'] },
  ),
  requestsRefused: event(
    'plain',
    { reason: refusalField('take', leader), count: countField('a command', '# commands') },
    '{who} {reason}',
  ),
  queriesRefused: event(
    'plain',
    { reason: refusalField('answer', leader), count: countField('a read', '# reads') },
    '{who} {reason}',
  ),
  compacted: event(
    'plain',
    { lastIncludedIndex: number, baseIndex: number },
    '{who} takes a snapshot up to entry {lastIncludedIndex}',
  ),
  /** The replica loaded a snapshot. `from` is its sender, or `null` if it came from the replica's own disk. */
  snapshotRestored: event(
    'plain',
    { lastIncludedIndex: number, from: optionalField(replica, 'its own disk') },
    '{who} loads a snapshot up to entry {lastIncludedIndex} from {from}',
  ),
  assumptionBroken: event('warning', { text: quotedTextField }, '{who} stops voting: “{text}”'),
  repeated,
  epochEnded,
});

export type LogNote = NoteOf<ReturnType<typeof logEvents>>;
