/** The planted bugs. Each replaces one rule of the honest protocol; the checkers must notice. */
import type { Bug } from '#protocols/shared/checking/harness.ts';
import type { Script } from '#protocols/shared/checking/schedule.ts';
import { byzantineQuorum, faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import { checkpointSetting } from '#protocols/shared/slots/setting.ts';
import type { BadgerNote } from '../events.ts';
import type { BadgerMessage } from '../messages.ts';
import { createReplica } from '../replica.ts';
import * as honest from '../rules.ts';
import type { BadgerState } from '../state.ts';
import {
  partialBroadcastScript,
  splitDeliveryScript,
  oneCrashScript,
  twoBatchesScript,
} from './schedules.ts';

type BadgerBug = Bug<BadgerMessage, BadgerState, BadgerNote>;

const plantBug = (
  description: Omit<BadgerBug, 'create' | 'scripts'>,
  wrongRules: Partial<honest.Rules>,
  ...scripts: readonly Script[]
): BadgerBug => ({
  ...description,
  scripts,
  create: (context, snapshots) =>
    createReplica(context, { ...honest, ...wrongRules }, checkpointSetting(snapshots)),
});

export const bugs: readonly BadgerBug[] = [
  plantBug(
    {
      name: 'ready-not-passed-on',
      title: 'A replica sends READY only after a quorum of ECHO, not after f + 1 READY',
      seenIn: 'Bracha’s broadcast without its second rule (HBR2)',
      breaks: 'liveness',
    },
    { readyFor: ({ echoes }, n) => honest.digestWithVotes(byzantineQuorum(n), echoes) },
    partialBroadcastScript,
  ),
  plantBug(
    {
      name: 'echoes-twice',
      title: 'A replica echoes every batch that the proposer sends',
      seenIn: 'HBR2 without “once”',
      breaks: 'safety',
    },
    { mayEcho: () => true },
    twoBatchesScript,
  ),
  plantBug(
    {
      name: 'executes-in-order-of-delivery',
      title: 'A replica executes the batches in the order in which it delivered them',
      seenIn: 'HBR8 left out',
      breaks: 'safety',
    },
    {
      executionOrder: ({ subset, deliveredProposals }) =>
        subset?.every((proposal) => proposal.deliveredBatch)
          ? deliveredProposals.filter((proposal) => subset.includes(proposal))
          : (subset ?? []),
    },
  ),
  plantBug(
    {
      name: 'share-with-the-batch',
      title: 'A replica releases its decryption share as soon as it has a batch',
      seenIn: 'HBR7 without “only then”',
      breaks: 'safety',
    },
    {
      decryptableBatches: ({ proposals }) =>
        proposals.filter((proposal) => proposal.echoedBatch ?? proposal.deliveredBatch),
    },
  ),
  plantBug(
    {
      name: 'stops-waiting-after-deliveries',
      title: 'A replica votes against all missing batches once it has delivered n − f',
      seenIn: 'The first attempt that §4.4 of the paper rejects (HBR5)',
      breaks: 'safety',
    },
    {
      mayVoteZero: ({ proposals: { length }, deliveredProposals }) =>
        deliveredProposals.length >= length - faultsTolerated(length),
    },
    splitDeliveryScript,
  ),
  plantBug(
    {
      name: 'waits-for-all-batches',
      title: 'A replica never votes against a batch',
      seenIn: 'HBR5 left out',
      breaks: 'liveness',
    },
    { mayVoteZero: () => false },
    oneCrashScript,
  ),
];
