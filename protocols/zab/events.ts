/** The events that a Zab replica reports to the screens. */
import {
  countField,
  event,
  eventTable,
  number,
  oneOfField,
  replica,
  type NoteOf,
} from '#protocols/shared/contract/display/events.ts';
import { logEvents } from '#protocols/shared/log/events.ts';
import { reasons } from './reasons.ts';

const epoch = number;
const transactionCountField = countField('1 transaction', '# transactions', 'no transactions');
const epochGrouping = { activity: 'epoch {epoch}' };

const eventSpecs = {
  looking: event(
    'election',
    {
      reason: oneOfField({
        started: 'it has just started',
        slept: 'it was asleep',
        'no-leader': 'it has not heard its leader[ for {waited}]',
        'no-result': 'the election has no result',
        'leader-looks': 'its leader has given up',
        'no-majority': 'no majority follows it',
        'better-history': 'a follower has a better history than its own',
        'higher-epoch': 'a follower has accepted a higher epoch than its own',
      }),
    },
    '{who} looks for a leader: {reason}',
    {
      rule: {
        'no-leader': 'ZB8',
        'no-majority': 'ZB8',
        'better-history': 'ZB3',
        'no-result': 'ZB10',
      },
    },
  ),
  elected: event(
    'election',
    { label: number, last: transactionCountField },
    '{who} is elected with the best history: label {label}, {last}',
    { rule: 'ZB0' },
  ),
  following: event('plain', { leader: replica }, '{who} asks to follow {leader}'),
  epochProposed: event('election', { epoch }, '{who} proposes epoch {epoch}', {
    rule: 'ZB1',
    ...epochGrouping,
  }),
  promised: event('plain', { epoch, leader: replica }, '{who} promises epoch {epoch} to {leader}', {
    rule: 'ZB2',
    ...epochGrouping,
  }),
  discovered: event(
    'plain',
    { epoch },
    '{who} has a majority of promises for epoch {epoch}, and sends its history',
    { rule: 'ZB3', ...epochGrouping },
  ),
  synchronised: event(
    'plain',
    { epoch, last: transactionCountField },
    '{who} writes the leader’s history of {last}, and labels it {epoch}',
    { rule: 'ZB4', ...epochGrouping },
  ),
  established: event(
    'election',
    { epoch, last: transactionCountField },
    '{who} leads epoch {epoch}: a majority holds its history of {last}',
    { rule: 'ZB5', groupLabel: epochGrouping.activity, ledTermField: 'epoch' },
  ),
  ...logEvents('leader'),
};

export type ZabNote = NoteOf<typeof eventSpecs>;
export const zabEvents = eventTable(eventSpecs, reasons);
