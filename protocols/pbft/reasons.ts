/** Why a PBFT replica refuses, removes or gives up something: the purpose of each rule, in plain words. */
import type { RationaleTable } from '#protocols/shared/contract/display/events.ts';
import {
  byzantineReasons,
  equivocationReason,
  unprovenReason,
} from '#protocols/shared/contract/display/reasons.ts';
import type { PbftNote } from './events.ts';

export const reasons: RationaleTable<PbftNote> = {
  ...byzantineReasons,
  prePrepareRefused: {
    lesson: 'find-the-liar',
    text: 'The sender may lie. So each backup checks that a proposal comes from the primary, is for a slot in use, and matches its digest.',
  },
  'prePrepareRefused second-digest': equivocationReason,
  voteIgnored: {
    lesson: 'who-counts',
    text: 'Each replica has one vote, and nobody else has any. Otherwise a few replicas could look like a quorum.',
  },
  'voteIgnored second-digest': equivocationReason,
  proofRefused: unprovenReason,
  complained: {
    lesson: 'dead-or-slow',
    text: 'The fault may be in this replica’s own links. If it left the view alone, it could not vote there again. So it stays until f + 1 replicas complain.',
  },
  viewChangeStarted: {
    lesson: 'only-one-saw-it',
    text: 'Nobody can tell whether a primary is slow, has crashed or lies. So the replicas replace it when they have waited too long.',
  },
  'viewChangeStarted others-move': {
    lesson: 'only-one-saw-it',
    text: 'At most f replicas lie. If f + 1 ask for a new view, an honest replica has waited too long, and the others join it.',
  },
  'viewChangeStarted complaints': {
    lesson: 'only-one-saw-it',
    text: 'At most f replicas lie. If f + 1 complain, an honest replica has waited too long. Each replica passes these signed complaints on, so all follow.',
  },
  viewChangeRefused: unprovenReason,
  newViewRefused: {
    lesson: 'only-one-saw-it',
    text: 'A new primary must show the reports of a quorum, and propose again what they have prepared. Otherwise it could drop a command that somebody has executed.',
  },
  rolledBack: {
    lesson: 'only-one-saw-it',
    text: 'To answer sooner, the replica executed this slot before it was committed. The new view may fill the slot differently, so the replica goes back.',
  },
};
