/** The events that a VR replica reports to the screens. */
import {
  countField,
  event,
  eventTable,
  type LeaderRequest,
  type NoteOf,
  number,
  oneOfField,
  operation,
  replica,
  replicasField,
  type RequestProgress,
} from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { logEvents } from '#protocols/shared/log/events.ts';
import { reasons } from './reasons.ts';

const viewChangeLabel = 'view {view}';
const opCountField = countField('one operation', '# operations', 'no operations');
const logLayerEvents = logEvents('primary');

const eventSpecs = {
  ...logLayerEvents,
  truncated: { ...logLayerEvents.truncated, rule: 'VR10' },
  viewWanted: event(
    'election',
    { view: number },
    '{who} heard no primary[ for {waited}] and asks for view {view}',
    { rule: 'VR12', activity: viewChangeLabel },
  ),
  viewChangeStarted: event(
    'election',
    {
      view: number,
      primary: replica,
      reason: oneOfField({
        majority: 'a majority asks for it',
        'others-left': 'another replica has already left the old view',
        'quorum-lost': 'a majority no longer answers it',
        restarted: 'it was the primary when it crashed',
        'goes-on': 'it had begun this before it crashed',
        'hands-over': 'it hands over',
      }),
    },
    '{who} changes to view {view}, and offers its log to {primary}: {reason}',
    {
      rule: {
        majority: 'VR12',
        'others-left': 'VR7',
        'quorum-lost': 'VR12',
        restarted: 'VR20',
        'goes-on': 'VR21',
      },
      activity: { majority: viewChangeLabel, 'others-left': viewChangeLabel },
    },
  ),
  viewStarted: event(
    'election',
    { view: number, offered: replicasField(), winner: replica, op: opCountField },
    '{who} starts view {view}. It compared the logs of {offered}, and chose that of {winner}, with {op}',
    { rule: 'VR9', groupLabel: viewChangeLabel, ledTermField: 'view' },
  ),
  viewJoined: event(
    'plain',
    { view: number, primary: replica },
    '{who} takes over the log of {primary}, and is a backup in view {view}',
    { rule: 'VR10' },
  ),
  stateAsked: event(
    'plain',
    {
      of: replica,
      view: number,
      reason: oneOfField({
        gap: 'the operations that it has missed',
        'missed-start': 'the log of view {view}: it has missed the start of this view',
      }),
    },
    '{who} asks {of} for {reason}',
    { rule: { gap: 'VR13', 'missed-start': 'VR14' } },
  ),
  recovered: event(
    'plain',
    { view: number, op: opCountField },
    '{who} is back with view {view} and {op} on its disk',
    { rule: 'VR20' },
  ),
  recoveryStarted: event(
    'plain',
    {},
    '{who} is back without its memory, and asks the others for the log',
    { rule: 'VR16' },
  ),
  memoryRecovered: event(
    'plain',
    { view: number, primary: replica },
    '{who} has recovered: it has the log of {primary}, and is a backup in view {view}',
    { rule: 'VR18' },
  ),
  /** A message of an earlier incarnation was dropped. Saved runs hold this name. */
  formerLifeIgnored: event(
    'plain',
    { of: replica },
    '{who} does not count what {of} said before its restart',
    { rule: 'VR19' },
  ),
  operationRefused: event(
    'plain',
    {
      operation,
      reason: oneOfField({
        'not-leader': 'it is not the primary',
        'not-a-backup': 'only a backup can take over',
        'fixed-seats': 'only a facilitator can change the replicas',
      }),
    },
    '{who} cannot {operation}: {reason}',
  ),
};

export const vrEvents = eventTable(eventSpecs, reasons);
export type VrNote = NoteOf<typeof eventSpecs>;

export function requestProgressOf(
  { note }: VrNote,
  from: ReplicaId,
  { requester }: LeaderRequest,
): RequestProgress | null {
  if (note === 'viewStarted' || (note === 'operationRefused' && from === requester)) return 'over';
  return note === 'viewChangeStarted' && from === requester ? 'goes on' : null;
}
