/** Why a Tendermint replica refuses or gives up something: the purpose of each rule, in plain words. */
import type { RationaleTable, Rationale } from '#protocols/shared/contract/display/events.ts';
import {
  byzantineReasons,
  equivocationReason,
  unprovenReason,
} from '#protocols/shared/contract/display/reasons.ts';
import type { TendermintNote } from './events.ts';

const lockReason = (text: string): Rationale => ({ lesson: 'locked-in', text });

export const reasons: RationaleTable<TendermintNote> = {
  ...byzantineReasons,
  proposalRefused: unprovenReason,
  'proposalRefused second-digest': equivocationReason,
  prevotedNil: unprovenReason,
  'prevotedNil no-proposal': lockReason(
    'Nobody can tell whether a proposer is slow, has crashed or lies. A vote for nothing lets the round end, so that the next replica can propose.',
  ),
  'prevotedNil locked': lockReason(
    'The replica has precommitted a value, so somebody may have decided it. If it voted for a new value now, two values could be decided.',
  ),
  'prevotedNil older-proof': lockReason(
    'An old proof says nothing about later rounds. The locked value may have been decided since.',
  ),
  lockOpened: lockReason(
    'If the locked value had been decided, f + 1 honest replicas would be locked on it. No quorum could then have prevoted another value. So the newer proof shows that it was not decided.',
  ),
  precommittedNil: lockReason(
    'A replica precommits a value only if it saw a quorum prevote it. Otherwise it votes for nothing, so that the round can end. It keeps its lock.',
  ),
  roundBegan: lockReason(
    'The replicas wait a moment after a round, so that all learn of new locks. Then the next replica proposes.',
  ),
  'roundBegan others-ahead': lockReason(
    'At most f replicas lie. If f + 1 are in a later round, an honest replica is there, and the others join it.',
  ),
  voteIgnored: equivocationReason,
  signingRefused: equivocationReason,
  proofRefused: unprovenReason,
};
