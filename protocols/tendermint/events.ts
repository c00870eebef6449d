/** The events that a Tendermint replica reports to the screens: its actions, and its refusals with their reasons. */
import {
  commandsField,
  countField,
  event,
  eventTable,
  type NoteOf,
  number,
  oneOfField,
  optionalField,
  type ReasonOf,
  replica,
} from '#protocols/shared/contract/display/events.ts';
import { slotEvents } from '#protocols/shared/slots/events.ts';
import { reasons } from './reasons.ts';

const roundFields = { height: number, round: number };
/** Round 0, in which most heights are decided, is not mentioned. */
const laterRoundFields = { height: number, round: countField('round 1', 'round #', '') };
const batch = commandsField('no command');
const voteNames = { PREVOTE: 'prevote', PRECOMMIT: 'precommit' };

const events = {
  proposed: event(
    'plain',
    { ...laterRoundFields, validRound: optionalField(number), batch },
    '[In {round}, ]{who} proposes “{batch}” for height {height}[, with a proof from round {validRound}]',
    { decisionFields: ['height', 'round'], rule: 'TM1' },
  ),
  proposalRefused: event(
    'warning',
    {
      from: replica,
      ...roundFields,
      reason: oneOfField({
        'not-proposer': 'it is not the proposer of that round',
        'second-digest': 'it proposed something else in that round before',
      }),
    },
    '{who} refuses the proposal of {from} for height {height}, round {round}: {reason}',
    { rule: 'TM2' },
  ),
  prevotedNil: event(
    'warning',
    {
      ...roundFields,
      proposer: replica,
      lockedRound: optionalField(number),
      reason: oneOfField({
        'no-proposal': 'no proposal came from {proposer}[ within {waited}]',
        locked: 'it is locked[ since round {lockedRound}], and {proposer} shows no proof',
        'older-proof': 'its lock[ of round {lockedRound}] is newer than the proof of {proposer}',
        unproven: 'the proof of {proposer} is not valid',
        'wrong-digest': 'the digest from {proposer} is of other commands',
      }),
    },
    '{who} prevotes nil in round {round} of height {height}: {reason}',
    {
      rule: {
        locked: 'TM3',
        'older-proof': 'TM4',
        unproven: 'TM4',
        'no-proposal': 'TM6',
        'wrong-digest': 'TM6',
      },
    },
  ),
  lockOpened: event(
    'election',
    { ...roundFields, lockedRound: number, validRound: number, batch },
    '{who} prevotes “{batch}” although it is locked on another value: the proof from round {validRound} opens its lock of round {lockedRound}',
    { rule: 'TM4' },
  ),
  locked: event(
    'plain',
    { ...laterRoundFields, batch },
    '{who} locks on “{batch}” for height {height}[ in {round}], and precommits it: a quorum prevoted it',
    { decisionFields: ['height', 'round'], rule: 'TM7' },
  ),
  precommittedNil: event(
    'plain',
    {
      ...roundFields,
      reason: oneOfField({
        'quorum-nil': 'a quorum prevoted nil',
        'no-quorum': 'it saw no quorum for a value that it has[ within {waited}]',
      }),
    },
    '{who} precommits nil in round {round} of height {height}: {reason}',
    { rule: { 'quorum-nil': 'TM8', 'no-quorum': 'TM9' } },
  ),
  roundBegan: event(
    'election',
    {
      ...roundFields,
      proposer: replica,
      reason: oneOfField({
        undecided: 'the round before decided nothing',
        'others-ahead': 'f + 1 others are there, and one of them is honest',
      }),
    },
    '{who} begins round {round} of height {height}, with {proposer} as its proposer: {reason}',
    { rule: { undecided: 'TM10', 'others-ahead': 'TM12' }, endsLeaderChange: true },
  ),
  voteIgnored: event(
    'warning',
    { from: replica, kind: oneOfField(voteNames), ...roundFields },
    '{who} does not count a second {kind} of {from} for height {height}, round {round}',
    { rule: 'TM16' },
  ),
  signingRefused: event(
    'warning',
    { kind: oneOfField({ PROPOSAL: 'proposal', ...voteNames }), ...roundFields },
    '{who} does not sign a second {kind} for height {height}, round {round}',
    { rule: 'TM18' },
  ),
  recovered: event(
    'plain',
    { ...roundFields, lockedRound: optionalField(number) },
    '{who} is back in round {round} of height {height}[, with its lock of round {lockedRound}]',
    { rule: 'TM18' },
  ),
  ...slotEvents({
    title: 'Tendermint',
    slotNoun: 'height',
    checkpointRule: 'TM19',
    transferRule: 'TM19',
  }),
};

export const tendermintEvents = eventTable(events, reasons);
export type TendermintNote = NoteOf<typeof events>;

export type NilReason = ReasonOf<TendermintNote, 'prevotedNil'>;
