/** What a Paxos replica reports to the screens. */
import {
  commandsField,
  countField,
  event,
  eventTable,
  number,
  oneOfField,
  operation,
  optionalField,
  replica,
  type NoteOf,
} from '#protocols/shared/contract/display/events.ts';
import { logEvents } from '#protocols/shared/log/events.ts';
import { reasons } from './reasons.ts';

const ballotFields = { slot: number, ballot: number };
const valueField = commandsField('a no-op');
/** Marks events that occur for every slot in single-decree Paxos, so that screens treat them as routine. */
const perSlotEventOptions = { decisionFields: ['slot'] } as const;

const logLayerEvents = logEvents('leader');

const eventSpecs = {
  ...logLayerEvents,
  // Paxos never truncates a log, so this event has no text.
  truncated: { ...logLayerEvents.truncated, sentence: null },
  prepared: event(
    'election',
    { ...ballotFields, wanted: valueField },
    '{who} wants {wanted} in slot {slot}, and asks for promises for ballot {ballot}',
    { ...perSlotEventOptions, rule: 'SP1' },
  ),
  proposed: event(
    'plain',
    { ...ballotFields, value: valueField },
    '{who} has a majority of promises, and proposes {value} in ballot {ballot}',
    { ...perSlotEventOptions, rule: 'SP4' },
  ),
  inherited: event(
    'warning',
    { ...ballotFields, wanted: valueField, value: valueField, acceptedIn: number },
    '{who} wanted {wanted}, but must propose {value}: an acceptor accepted it in ballot {acceptedIn}',
    { ...perSlotEventOptions, rule: 'SP4' },
  ),
  accepted: event(
    'plain',
    ballotFields,
    '{who} accepts the proposal of ballot {ballot} for slot {slot}',
    {
      ...perSlotEventOptions,
      rule: 'SP2',
    },
  ),
  chosen: event(
    'commit',
    { ...ballotFields, value: valueField },
    '{who} learns that a majority accepted ballot {ballot}: {value} is chosen for slot {slot}',
    { ...perSlotEventOptions, rule: 'SP6' },
  ),
  ballotRefused: event(
    'election',
    { from: replica, ballot: number, promised: number },
    '{who} refuses ballot {ballot} of {from}: it has promised ballot {promised}',
    { decisionFields: ['ballot'], rule: 'SP2' },
  ),
  ballotLost: event(
    'election',
    {
      ...ballotFields,
      by: optionalField(
        { ...number, format: (by) => `ballot ${by} is higher` },
        'too few answered',
      ),
    },
    '{who} gives up ballot {ballot} in slot {slot}: {by}',
    { ...perSlotEventOptions, rule: 'SP7' },
  ),
  slotLost: event(
    'plain',
    { slot: number, wanted: valueField, value: valueField },
    '{who} learns that slot {slot} has {value}, and tries {wanted} in a later slot',
    { ...perSlotEventOptions, rule: 'SP9' },
  ),
  preVoteStarted: event(
    'election',
    { ballot: number },
    '{who} heard no leader[ for {waited}], and asks who would promise ballot {ballot}',
    { rule: 'MP10' },
  ),
  electionStarted: event(
    'election',
    { ballot: number },
    '{who} asks for promises for ballot {ballot}, for all undecided slots at once',
    { rule: 'MP1' },
  ),
  becameLeader: event(
    'election',
    {
      ballot: number,
      kept: countField('one value', '# values', ''),
      gaps: countField('one gap with a no-op', '# gaps with no-ops', ''),
    },
    '{who} leads ballot {ballot}[, proposes {kept} again][, and fills {gaps}]',
    { rule: 'MP4', ledTermField: 'ballot' },
  ),
  steppedDown: event(
    'election',
    {
      ballot: number,
      reason: oneOfField({
        outbid: 'there is a higher ballot',
        'quorum-lost': 'it hears no majority',
        slept: 'it was asleep for too long',
      }),
    },
    '{who} no longer leads ballot {ballot}: {reason}',
    { rule: 'MP9' },
  ),
  collided: event(
    'warning',
    { ...ballotFields, needed: number },
    'Values collide in slot {slot}: none can get the {needed} votes of a fast quorum',
    { dedupeFields: ['slot', 'ballot'], rule: 'FP5' },
  ),
  fastPathClosed: event(
    'warning',
    {
      slots: number,
      reason: oneOfField({
        collisions: 'values collide too often',
        'too-slow': 'the votes of a fast quorum come too late',
        'too-few': 'it hears fewer than a fast quorum',
      }),
    },
    '{who} orders the next {slots} slots itself: {reason}',
    { rule: 'FP8' },
  ),
  compacted: {
    ...logLayerEvents.compacted,
    sentence: '{who} takes a snapshot up to slot {lastIncludedIndex}',
  },
  snapshotRestored: {
    ...logLayerEvents.snapshotRestored,
    sentence: '{who} loads a snapshot up to slot {lastIncludedIndex} from {from}',
  },
  recovered: event(
    'fault',
    { slot: number, votes: countField('one vote', '# votes', 'no vote') },
    '{who} reads its disk: its promises, decisions up to slot {slot}, and {votes} above them',
  ),
  operationRefused: event('warning', { operation }, '{who} cannot {operation} in Paxos'),
};

export type PaxosNote = NoteOf<typeof eventSpecs>;
export const paxosEvents = eventTable(eventSpecs, reasons);
