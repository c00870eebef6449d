/** What a PBFT replica tells the screens: what it did, and why it refused something. */
import {
  commandsField,
  countField,
  event,
  eventTable,
  booleanField,
  number,
  oneOfField,
  replica,
  type NoteOf,
  type ReasonOf,
} from '#protocols/shared/contract/display/events.ts';
import { slotEvents } from '#protocols/shared/slots/events.ts';
import { reasons } from './reasons.ts';

const notVoterText = 'it has no vote';
const notPrimaryText = 'it is not the primary of that view';
/** View 0, in which every epoch begins, is not mentioned. */
const viewField = countField('view 1', 'view #', '');

const eventSpecs = {
  /** Emitted by the primary, also for slots that a new view proposes again. */
  proposed: event(
    'plain',
    {
      view: viewField,
      n: number,
      content: oneOfField({
        commands: 'proposes “{batch}” for slot {n}',
        none: 'leaves slot {n} empty',
        missing: 'proposes slot {n} again, as it may be committed, but still lacks its commands',
      }),
      batch: commandsField(),
    },
    '[In {view}, ]{who} {content}',
    { decisionFields: ['view', 'n'], rule: 'P4' },
  ),
  /** `agreeing`: how many replicas agree, the primary included. */
  prepared: event(
    'plain',
    { view: number, n: number, agreeing: number },
    '{agreeing} replicas agree on slot {n}: it is prepared, and they send COMMIT',
    { dedupeFields: ['view', 'n'], decisionFields: ['view', 'n'], rule: 'P7' },
  ),
  prePrepareRefused: event(
    'warning',
    {
      from: replica,
      view: number,
      n: number,
      reason: oneOfField({
        'not-primary': notPrimaryText,
        // Proposals of an earlier view are merely late: nobody is at fault.
        'other-view': null,
        'view-changing': null,
        'outside-window': 'the slot is too far away',
        'second-digest': 'it proposed something else for that slot before',
        'wrong-digest': 'its digest is of other commands',
      }),
    },
    '{who} refuses the proposal of {from} for slot {n}: {reason}',
    { rule: 'P5' },
  ),
  voteIgnored: event(
    'warning',
    {
      from: replica,
      kind: oneOfField({ PREPARE: 'prepare', COMMIT: 'commit', CHECKPOINT: 'checkpoint' }),
      n: number,
      reason: oneOfField({
        'of-primary': 'its proposal is its vote',
        stranger: notVoterText,
        'second-digest': 'it voted for something else in that slot before',
      }),
    },
    '{who} does not count the {kind} of {from} for slot {n}: {reason}',
    { rule: { 'of-primary': 'P6', 'second-digest': 'P7' } },
  ),
  complained: event(
    'election',
    {
      late: replica,
      reason: oneOfField({
        'request-late': 'a command has waited[ for {waited}]',
        'new-view-late': 'the view did not begin[ within {waited}]',
      }),
    },
    '{who} complains about {late} as the primary: {reason}',
    { rule: 'P24' },
  ),
  complaintWithdrawn: event('plain', {}, '{who} withdraws the complaint', { rule: 'P26' }),
  /** `primary` leads the view that the replica asks for, and `late` the view that it leaves. */
  viewChangeStarted: event(
    'election',
    {
      view: number,
      primary: replica,
      late: replica,
      reason: oneOfField({
        'request-late': 'a command has waited[ for {waited}] with {late} as the primary',
        'new-view-late': '{late} did not begin the previous view[ within {waited}]',
        'others-move': 'f + 1 others move on, and one of them is honest',
        complaints: 'f + 1 replicas have complained about {late}',
      }),
    },
    '{who} asks for view {view}, with {primary} as its primary: {reason}',
    {
      rule: {
        'request-late': 'P14',
        'new-view-late': 'P19',
        'others-move': 'P20',
        complaints: 'P25',
      },
    },
  ),
  viewChangeRefused: event(
    'warning',
    {
      from: replica,
      view: number,
      reason: oneOfField({
        stranger: notVoterText,
        'unproven-checkpoint': 'it does not prove its checkpoint',
        'wrong-slot': 'it names the wrong slots',
        'unproven-prepared': 'it does not prove which slots are prepared',
      }),
    },
    '{who} refuses {from}’s view change to view {view}: {reason}',
    { rule: 'P16' },
  ),
  newViewRefused: event(
    'warning',
    {
      from: replica,
      view: number,
      reason: oneOfField({
        'not-primary': notPrimaryText,
        duplicate: 'it counts a replica twice',
        'too-few': 'too few replicas ask for that view',
        'other-view': 'its replicas ask for another view',
        'invalid-view-change': 'it shows an invalid view change',
        'wrong-pre-prepares': 'its proposals do not match its view changes',
      }),
    },
    '{who} does not enter view {view}, which {from} begins: {reason}',
    { rule: 'P18' },
  ),
  newViewSaid: event(
    'election',
    { view: number, slots: countField('one slot', '# slots', '') },
    '{who} begins view {view} as its primary: a quorum asks for it[. It re-proposes {slots} that may be committed]',
    { rule: 'P17', ledTermField: 'view' },
  ),
  /** `leads` is set on the new primary. Screens then show no text, because `newViewSaid` has reported the view. */
  viewEntered: event(
    'plain',
    { view: number, primary: replica, leads: booleanField(null, '') },
    '{who} follows {primary} in view {view}',
    { rule: 'P18' },
  ),
  rolledBack: event(
    'warning',
    { n: number, count: countField('a command', '# commands') },
    '{who} undoes {count} of slot {n}: the view changed before the commit',
  ),
  recovered: event(
    'plain',
    {
      view: number,
      stable: countField('the state after slot 1', 'the state after slot #', 'no checkpoint'),
      slots: countField('votes in one slot', 'votes in # slots', 'no votes'),
    },
    '{who} is back in view {view}, with {stable} and {slots} on its disk',
    { rule: 'P22' },
  ),
  ...slotEvents({ title: 'PBFT', slotNoun: 'slot', checkpointRule: 'P11', transferRule: 'P12' }),
};

export const pbftEvents = eventTable(eventSpecs, reasons);
export type PbftNote = NoteOf<typeof eventSpecs>;

export type PrePrepareRefusal = ReasonOf<PbftNote, 'prePrepareRefused'>;
export type ViewChangeRefusal = ReasonOf<PbftNote, 'viewChangeRefused'>;
export type ViewChangeReason = ReasonOf<PbftNote, 'viewChangeStarted'>;
export type NewViewRefusal = ReasonOf<PbftNote, 'newViewRefused'>;
