/** What a HotStuff replica tells the screens: what it did, and above all why it refused. */
import {
  countField,
  digestField,
  epochEnded,
  event,
  eventTable,
  number,
  oneOfField,
  operation,
  optionalField,
  repeated,
  replica,
  quotedTextField,
  type NoteOf,
  type ReasonOf,
} from '#protocols/shared/contract/display/events.ts';
import { reasons } from './reasons.ts';

const eventSpecs = {
  proposed: event(
    'plain',
    {
      view: number,
      commands: countField(
        'a block with one command',
        'a block with # commands',
        'an empty block, to commit the blocks below it',
      ),
    },
    'In view {view}, {who} proposes {commands}',
    { decisionFields: ['view'], rule: 'H1' },
  ),
  stoodIn: event(
    'plain',
    { view: number, leader: replica },
    '{who} leads view {view} in place of {leader}, who has missed a turn',
    { decisionFields: ['view'], rule: 'C35' },
  ),
  proposalRefused: event(
    'warning',
    {
      from: replica,
      view: number,
      reason: oneOfField({
        'not-leader': 'it does not lead that view',
        'other-block': 'it signed the digest of another block',
        'no-certificate': 'its certificate is invalid',
        'unproven-view': 'nothing proves that the previous view ended',
        'second-block': 'it already proposed another in that view',
        'wrong-skip': 'its list of failed leaders is false',
      }),
    },
    '{who} refuses the block of {from} for view {view}: {reason}',
    {
      rule: {
        'not-leader': 'H1',
        'other-block': 'C1',
        'no-certificate': 'H3',
        'unproven-view': 'C8',
        'second-block': 'H1',
        'wrong-skip': 'C35',
      },
    },
  ),
  voteWithheld: event(
    'warning',
    {
      from: replica,
      view: number,
      reason: oneOfField({
        locked: 'it leaves out a block that may be committed',
        // Screens show no text for this: the block only came late, which is nobody's fault.
        voted: null,
        'other-view': null,
        'other-state': 'it names a state that {who} does not have',
      }),
    },
    '{who} does not vote for the block of {from} for view {view}: {reason}',
    { rule: { locked: 'C3' } },
  ),
  certified: event(
    'plain',
    {
      phase: oneOfField({
        generic: 'voted for',
        prepare: 'prepared',
        'pre-commit': 'pre-committed',
        commit: 'committed',
      }),
      view: number,
      block: digestField,
    },
    '{who} counts the votes: a quorum {phase} the block of view {view}',
    { dedupeFields: ['phase', 'view'], decisionFields: ['view'], rule: 'H2' },
  ),
  /** `leader` is `null` if it depends on a missing block. Most views begin with a certificate, and get no sentence. */
  viewEntered: event(
    'election',
    {
      view: number,
      leader: optionalField(replica),
      by: oneOfField({ certificate: null, timeouts: 'a quorum gave up the previous view' }),
    },
    'View {view} begins[ with {leader} as its leader]: {by}',
    { dedupeFields: ['view'], rule: 'C20', endsLeaderChange: true },
  ),
  timedOut: event(
    'election',
    {
      view: number,
      leader: optionalField(replica),
      reason: oneOfField({
        late: 'nothing was certified[ for {waited}]',
        others: 'f + 1 others gave it up',
      }),
    },
    '{who} gives up view {view}[, which {leader} leads]: {reason}',
    { dedupeFields: ['view'], rule: { late: 'C21', others: 'C22' } },
  ),
  /** Screens show no text for this: the block's commands are reported when they execute. */
  committed: event('commit', { view: number, height: number }, null),
  certificateRefused: event(
    'warning',
    { from: replica },
    '{who} refuses an invalid certificate from {from}',
    { rule: 'H2' },
  ),
  shareRefused: event(
    'warning',
    { from: replica, view: number },
    '{who} now ignores the votes of {from}: its share in view {view} was false',
  ),
  blocksFetched: event(
    'plain',
    { from: replica, height: number },
    '{who} lacks blocks above height {height} and asks {from} for them',
    { rule: 'C13' },
  ),
  blocksRefused: event(
    'warning',
    { from: replica },
    '{who} refuses blocks of {from}: it asked for others',
    { rule: 'C13' },
  ),
  checkpointStable: event(
    'plain',
    { height: number },
    '{who} deletes old blocks: a quorum has the same state at height {height}',
    { rule: 'C14' },
  ),
  stateFetched: event(
    'plain',
    { height: number, from: replica },
    '{who} is far behind and fetches the state at height {height}, which {from} offers',
    { rule: 'C15' },
  ),
  stateRefused: event(
    'warning',
    { height: number, from: replica },
    '{who} refuses a state of {from}: no quorum signed it at height {height}',
    { rule: 'C15' },
  ),
  stateInstalled: event(
    'plain',
    { height: number, from: replica },
    '{who} installs the state at height {height}, with the last piece from {from}',
    { rule: 'C15' },
  ),
  requestsRefused: event(
    'plain',
    {
      reason: oneOfField({
        overloaded: 'too many are waiting',
        'stopped-voting': 'it stopped signing',
        unsigned: 'their client did not sign them',
      }),
      count: countField('a command', '# commands'),
    },
    '{who} cannot take {count}: {reason}',
  ),
  operationRefused: event(
    'plain',
    { operation },
    '{who} cannot {operation}: HotStuff has no such operation',
  ),
  assumptionBroken: event('warning', { text: quotedTextField }, '{who} stops signing: “{text}”'),
  recovered: event(
    'plain',
    { view: number, blocks: countField('one block', '# blocks', 'no blocks') },
    '{who} is back in view {view}, with {blocks} on its disk',
  ),
  repeated,
  epochEnded,
};

export const hotStuffEvents = eventTable(eventSpecs, reasons);
export type HotStuffNote = NoteOf<typeof eventSpecs>;

export type ProposalRefusal = ReasonOf<HotStuffNote, 'proposalRefused'>;
export type VoteRefusal = ReasonOf<HotStuffNote, 'voteWithheld'>;
