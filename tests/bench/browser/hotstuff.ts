/** Commits of chained HotStuff between real tabs. Each takes three blocks with their votes, and a fourth proposal. */
import { hotStuffBaselineSource } from './hotstuff-baseline.ts';
import { signedCommitBenchmark } from './signed-commits.ts';

export const hotStuffBenchmark = signedCommitBenchmark(hotStuffBaselineSource, {
  // From the client, the request to all, four proposals, three votes, and the reply.
  hops: 20,
  roundTrips: 4.5,
  // Each proposal, and each block with its vote. The replica that answers has written the last block.
  writes: 8,
  // The request, the proposals and the votes.
  signatures: 8,
  // The request twice; four proposals, each with two votes of others in its certificate; two votes for three of them.
  verifications: 20,
});
