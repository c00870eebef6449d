/** Distinguishes a livelock from bad luck: searches for a loop of phases that no flip can end. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import { findLasso } from '#protocols/shared/checking/lasso.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { BenOrReplica } from '../replica.ts';
import { LockstepCluster, splitVoteOrder } from './lockstep.ts';

/** Runs three replicas with the delivery order `splitVoteOrder`. All coin flips agree, which is the best case for them. */
export function findLivelock(create: (context: ReplicaContext) => BenOrReplica): Violation | null {
  const run = new LockstepCluster(create, [0, 0, 1], () => 0);
  const lasso = findLasso(() => {
    run.exchangeVotes(splitVoteOrder);
    run.exchangeVotes(splitVoteOrder);
    // The replicas' values at the start of a phase determine the rest of the run, so a repeat proves a loop.
    return run.decisions.size > 0 ? null : run.votes.join();
  }, 9);
  if (!lasso) return null;
  const periodText = lasso.loop === 1 ? 'in every phase' : `after ${lasso.loop} phases`;
  return {
    id: 'I17',
    text: `stuck: the same values return ${periodText}, and every message arrives`,
  };
}
