/** Captioned scenarios of Tendermint. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario, CaptionedStop } from '#protocols/shared/checking/scenario.ts';
import {
  liarsForgetLocks,
  deadProposer,
  unlockByNewerProof,
  proofOlderThanLock,
} from './schedules.ts';

/** A caption that is shown after move number `move` of a schedule. */
const captionAfter = (move: number, title: string, text: string): CaptionedStop => ({
  at: 100 * move + 90,
  title,
  text,
});

const singleVersion = (...stops: CaptionedStop[]): Scenario['versions'] => [
  { title: '', bug: null, stops },
];

const twoLocksCaptions = [
  captionAfter(
    7,
    'S3 locks',
    'Only S3 got three prevotes for “pizza”. It is locked on it, and keeps these prevotes as its proof.',
  ),
  captionAfter(
    12,
    'S4 locks',
    'In round 1, only S4 got three prevotes for “soup”, and locked. S3 has not heard of that.',
  ),
];

export const scenarios: readonly Scenario[] = [
  {
    name: 'lock-opens',
    title: 'A locked replica refuses, and a newer proof opens its lock',
    script: unlockByNewerProof,
    showsPicture: true,
    versions: singleVersion(
      captionAfter(
        7,
        'S1 locks',
        'The network loses some messages. Only S1 got three prevotes for “pizza”, so only S1 locks and precommits it. The others vote for nothing, and round 0 decides nothing.',
      ),
      captionAfter(
        9,
        'S1 refuses',
        'S2 proposes “soup”. S1 cannot know whether somebody has decided “pizza” with its precommit. So it votes for nothing.',
      ),
      captionAfter(
        14,
        'The proof',
        'The other three prevoted “soup” in round 1. S3 proposes it again, with these prevotes as its proof. S1 is still locked on “pizza”. Why may it vote for “soup” now?',
      ),
      captionAfter(
        15,
        'The lock opens',
        'Yes: the proof is newer than the lock. If “pizza” had been decided, three replicas would be locked on it. Even if one of them lied, “soup” could have got only two prevotes.',
      ),
      captionAfter(
        16,
        'Decided',
        'All four lock on “soup” in round 2, precommit it, and decide it. “pizza” waits for a later height.',
      ),
    ),
  },
  {
    name: 'old-proof',
    title: 'A proof that is older than the lock',
    script: proofOlderThanLock,
    showsPicture: true,
    versions: singleVersion(
      ...twoLocksCaptions,
      captionAfter(
        13,
        'An old proof',
        'S3 proposes “pizza” again, with its proof from round 0. May S4 vote for it?',
      ),
      captionAfter(
        14,
        'S4 refuses',
        'No: its lock is newer, so “soup” may have been decided since. So it votes for nothing.',
      ),
      captionAfter(
        15,
        'Decided',
        '“soup” was not decided. The other three prevoted “pizza”, this new proof moved the lock of S4, and all decided it. “soup” followed in height 2.',
      ),
    ),
  },
  {
    name: 'dead-proposer',
    title: 'The proposer has crashed: votes for nothing end the round',
    script: deadProposer,
    showsPicture: true,
    versions: singleVersion(
      captionAfter(
        2,
        'No proposal',
        'A command waits, and it is the turn of S1. But S1 has crashed. The others wait for its proposal.',
      ),
      captionAfter(
        4,
        'Votes for nothing',
        'Their timers have expired. They prevoted nothing, and then precommitted nothing. Tendermint needs no other message to replace a proposer.',
      ),
      captionAfter(
        6,
        'Round 1',
        'After a short wait, S2 proposed, and the three decided. S1 costs this time again in each of its turns.',
      ),
    ),
  },
  {
    name: 'amnesia',
    title: 'Two liars of four forget their locks: a fork',
    script: liarsForgetLocks,
    showsPicture: true,
    versions: singleVersion(
      captionAfter(
        3,
        'Round 0',
        'S3 and S4 lie together: one liar more than four replicas tolerate. They lock on “pizza”, and S1 decides it. S2 is cut off from S1, and never gets that proposal.',
      ),
      captionAfter(
        7,
        'The fork',
        'In round 1, the liars prevote “soup” without a proof, and S2 decides it. Nobody voted twice in a round. But each liar signed a precommit for “pizza” and a later prevote against it, and that convicts both.',
      ),
    ),
  },
];
