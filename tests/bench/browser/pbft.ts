/** Commits of PBFT between real tabs. */
import { pbftBaselineSource } from './pbft-baseline.ts';
import { signedCommitBenchmark } from './signed-commits.ts';

export const pbftBenchmark = signedCommitBenchmark(pbftBaselineSource, {
  // The client's request, PRE-PREPARE, PREPARE, COMMIT and REPLY.
  hops: 10,
  roundTrips: 2,
  // The proposal, its acceptance, and the prepared certificate.
  writes: 3,
  // The request, and each of the three phases.
  signatures: 4,
  // The request at the primary; request and proposal at a backup; two PREPAREs; two COMMITs.
  verifications: 7,
});
