/** Why a HotStuff replica refuses, removes or gives up something: the purpose of each rule, in plain words. */
import type { RationaleTable } from '#protocols/shared/contract/display/events.ts';
import {
  byzantineReasons,
  equivocationReason,
  unprovenReason,
} from '#protocols/shared/contract/display/reasons.ts';
import type { HotStuffNote } from './events.ts';

export const reasons: RationaleTable<HotStuffNote> = {
  ...byzantineReasons,
  proposalRefused: unprovenReason,
  'proposalRefused second-block': equivocationReason,
  'voteWithheld locked': {
    lesson: 'is-it-final',
    text: 'Another replica may have committed the block that this proposal leaves out. A vote for the proposal could then lead to two different logs.',
  },
  'voteWithheld other-state': {
    lesson: 'one-list',
    text: 'The same commands give the same state on every replica. Others may later copy the state that a block names, so a replica signs only a state that it has computed itself.',
  },
  'timedOut late': {
    lesson: 'keep-them-from-deciding',
    text: 'Nobody can tell whether a leader is slow, has crashed or lies. So the replicas go on to the next leader when they have waited too long.',
  },
  'timedOut others': {
    lesson: 'keep-them-from-deciding',
    text: 'At most f replicas lie. If f + 1 give up a view, an honest replica has waited too long, and the others join it.',
  },
  certificateRefused: unprovenReason,
  shareRefused: unprovenReason,
  blocksRefused: unprovenReason,
  'requestsRefused unsigned': {
    lesson: 'find-the-liar',
    text: 'A command needs the signature of its client. So nobody can invent a command in the name of somebody else.',
  },
};
