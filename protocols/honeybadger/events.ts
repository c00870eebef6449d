/** What a HoneyBadger replica tells the screens: what it did, and why it refused something. */
import {
  commandsField,
  countField,
  event,
  eventTable,
  number,
  oneOfField,
  replica,
  replicasField,
  type NoteOf,
} from '#protocols/shared/contract/display/events.ts';
import { slotEvents } from '#protocols/shared/slots/events.ts';
import { reasons } from './reasons.ts';

const events = {
  /** Screens show no text for an empty batch. */
  proposed: event(
    'plain',
    { n: number, batch: commandsField(null) },
    '{who} proposes “{batch}” for slot {n}',
    { decisionFields: ['n'], rule: 'HBR1' },
  ),
  batchRefused: event(
    'warning',
    {
      from: replica,
      n: number,
      reason: oneOfField({
        'not-proposer': 'it is for the place of another replica',
        'wrong-digest': 'its digest is of another batch',
        'second-batch': 'it is the second one for that slot',
      }),
    },
    '{who} does not echo the batch of {from} for slot {n}: {reason}',
    { rule: 'HBR2', dedupeFields: ['from', 'n', 'reason'] },
  ),
  batchFetched: event(
    'election',
    { n: number, of: replica },
    '{who} lacked the batch of {of} for slot {n}, and got it from a replica that echoed it',
    { rule: 'HBR3', decisionFields: ['n'] },
  ),
  subsetAgreed: event(
    'plain',
    { n: number, batches: number, without: replicasField('') },
    'The replicas agree on {batches} batches for slot {n}[, without waiting for {without}]',
    { rule: 'HBR6', dedupeFields: ['n'], decisionFields: ['n'] },
  ),
  sharesRefused: event(
    'warning',
    {
      n: number,
      of: replicasField(),
      secret: oneOfField({ coin: 'a coin', batch: 'the key of a batch' }),
    },
    '{who} finds a false share of {secret} in slot {n}, from {of}',
    { rule: { coin: 'CC7', batch: 'HBR7' } },
  ),
  garbageIgnored: event(
    'warning',
    { n: number, of: replica },
    'The batch of {of} for slot {n} holds no valid commands: all replicas count it as empty',
    { rule: 'HBR7', dedupeFields: ['n', 'of'] },
  ),
  repeatAsked: event(
    'election',
    { n: number },
    '{who} has made no progress in slot {n}[ for {waited}], and asks the others to repeat their messages',
    { rule: 'HBR12', dedupeFields: ['n'] },
  ),
  recovered: event(
    'plain',
    {
      stable: countField('the state after slot 1', 'the state after slot #', 'no checkpoint'),
      slots: countField('its votes in one slot', 'its votes in # slots', 'no votes'),
    },
    '{who} is back, with {stable} and {slots} on its disk',
    { rule: 'HBR13' },
  ),
  ...slotEvents({
    title: 'HoneyBadger',
    slotNoun: 'slot',
    checkpointRule: 'HBR11',
    transferRule: 'HBR11',
  }),
};

export const badgerEvents = eventTable(events, reasons);
export type BadgerNote = NoteOf<typeof events>;
