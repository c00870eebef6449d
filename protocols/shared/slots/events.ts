/** The events that the slot layer reports to screens. */
import {
  countField,
  epochEnded,
  event,
  type NoteOf,
  number,
  oneOfField,
  operation,
  optionalField,
  repeated,
  replica,
  quotedTextField,
} from '#protocols/shared/contract/display/events.ts';

interface ProtocolTerms {
  /** The displayed name of the protocol. */
  readonly title: string;
  /** The protocol's word for a slot. */
  readonly slotNoun: string;
  /** The ids of the protocol's rules for checkpoints and for state transfer. */
  readonly checkpointRule: string;
  readonly transferRule: string;
}

export const slotEvents = ({ title, slotNoun, checkpointRule, transferRule }: ProtocolTerms) => ({
  proofRefused: event(
    'warning',
    { from: replica },
    '{who} refuses a proof that {from} sent: it is not valid',
  ),
  checkpointStable: event(
    'plain',
    { n: number },
    `{who} deletes the votes up to ${slotNoun} {n}: a quorum has the same state there`,
    { rule: checkpointRule },
  ),
  stateFetched: event(
    'plain',
    { n: number, from: replica },
    `{who} is far behind and fetches the state after ${slotNoun} {n}, which {from} offers`,
    { rule: transferRule },
  ),
  stateRefused: event(
    'warning',
    { n: number, from: replica },
    '{who} refuses a piece of the state that {from} sent: its digest is wrong',
    { rule: transferRule },
  ),
  /** The replica installed a state. `from` sent its last chunk, or is `null` if it came from the replica's own disk. */
  stateInstalled: event(
    'plain',
    { n: number, from: optionalField(replica, null) },
    `{who} goes on from the state after ${slotNoun} {n}, with the last piece from {from}`,
    { rule: transferRule },
  ),
  requestsRefused: event(
    'plain',
    {
      reason: oneOfField({
        overloaded: 'too many wait already',
        'stopped-voting': 'it stopped signing',
      }),
      count: countField('a command', '# commands'),
    },
    '{who} cannot take {count}: {reason}',
  ),
  operationRefused: event(
    'plain',
    { operation },
    `{who} cannot {operation}: ${title} has no such operation`,
  ),
  assumptionBroken: event('warning', { text: quotedTextField }, '{who} stops signing: “{text}”'),
  repeated,
  epochEnded,
});

export type SlotNote = NoteOf<ReturnType<typeof slotEvents>>;
