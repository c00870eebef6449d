/** Why a HoneyBadger replica refuses or leaves out something: the purpose of each rule, in plain words. */
import type { RationaleTable } from '#protocols/shared/contract/display/events.ts';
import {
  byzantineReasons,
  equivocationReason,
  unprovenReason,
} from '#protocols/shared/contract/display/reasons.ts';
import type { BadgerNote } from './events.ts';

const lesson = 'nobody-to-slow-down';

export const reasons: RationaleTable<BadgerNote> = {
  ...byzantineReasons,
  batchRefused: unprovenReason,
  'batchRefused second-batch': equivocationReason,
  proofRefused: unprovenReason,
  sharesRefused: unprovenReason,
  subsetAgreed: {
    lesson,
    text: 'Up to f replicas may never send a batch. So once n − f batches are taken, the replicas vote against those that they still lack. No clock says when.',
  },
  garbageIgnored: {
    lesson: 'find-the-liar',
    text: 'Nobody can check a batch while it is encrypted. All replicas decrypt the same bytes and check the signatures of the clients, so all drop the same batch.',
  },
  repeatAsked: {
    lesson,
    text: 'A cut link or a crash loses messages. This timer only asks for them again. It gives up on nobody, and changes no vote.',
  },
  operationRefused: {
    lesson,
    text: 'This protocol has no leader, and only a facilitator can change its replicas.',
  },
};
