/** Runs the jobs that a core requests: local coin flips, and cryptographic operations. */
import { clientId } from '#protocols/shared/contract/ids.ts';
import type {
  JobResult,
  HostJob,
  CryptoResult,
  CryptoJob,
} from '#protocols/shared/contract/replica.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type {
  SignRequestsResult,
  SignRequestsJob,
} from '#protocols/shared/kit/signatures/request-jobs.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { HostEnvironment } from '../environment.ts';
import type { ReplicaHostOptions } from '../host.ts';
import { isPromise, type MaybePromise, type Signer, type Verifier } from './signer.ts';

/**
 * Runs a job that the core has requested: a coin flip, or a cryptographic operation.
 * @param receive called with the result, at once or later. A crash before that call loses the result.
 */
export function runCoreJob(
  options: Pick<ReplicaHostOptions, 'answer' | 'signer' | 'sybilSigner'>,
  environment: Pick<HostEnvironment<unknown, unknown>, 'random'>,
  job: HostJob,
  receive: (arrival: { readonly type: 'answer'; readonly answer: JobResult }) => void,
): void {
  const deliver = (result: JobResult): void => receive({ type: 'answer', answer: result });
  if (job.type === 'flip') {
    return deliver({ type: 'flipped', value: environment.random('flip') % job.below });
  }
  const result: MaybePromise<JobResult> | undefined =
    job.type === 'signRequests' ? signDrafts(job, options) : options.answer?.(job);
  if (!result) throw new Error('this host cannot run jobs');
  // Deliver in a separate microtask, because the promise would swallow the core's exceptions.
  if (isPromise(result)) void result.then((later) => queueMicrotask(() => deliver(later)));
  else deliver(result);
}

function signDrafts(
  { lie, drafts }: SignRequestsJob,
  { signer: own, sybilSigner }: Pick<ReplicaHostOptions, 'signer' | 'sybilSigner'>,
): MaybePromise<SignRequestsResult> {
  if (!own || !sybilSigner) throw new Error('this host cannot sign requests');
  const signed = drafts.map(({ key, nonce, ...request }) => {
    const sign = (signer: Signer) =>
      signer.signRequest({ client: clientId(signer.self, nonce), ...request });
    const signer = key === 'own' ? own : sybilSigner(key);
    return isPromise(signer) ? signer.then(sign) : sign(signer);
  });
  const answerOf = (requests: Batch): SignRequestsResult => ({
    type: 'requestsSigned',
    lie,
    requests,
  });
  return signed.some(isPromise) ? Promise.all(signed).then(answerOf) : answerOf(signed as Batch);
}

/**
 * Runs jobs with the keys of an epoch. Before a job returns, `refused` gets each statement with an invalid share. The
 * statement's signature covers the share, so it is evidence against the signer.
 */
export function createKeyJobRunner(
  verifier: Verifier,
  refused: (statement: Signed) => void,
): (job: CryptoJob) => MaybePromise<CryptoResult> {
  const { aggregates, threshold } = verifier;
  const checkAnswer = (job: CryptoJob, result: CryptoResult): MaybePromise<CryptoResult> => {
    if (result.type === 'falseShares' && 'shares' in job) {
      for (const share of job.shares) if (result.signers.includes(share.signer)) refused(share);
    }
    if (result.type !== 'decrypted') return result;
    // Verify the clients' signatures now: the `InboundVerifier` could not see these encrypted requests.
    const checks = result.batch.map((request) => verifier.verifyRequest(request));
    const withValidBatch = (good: readonly unknown[]) =>
      good.every(Boolean) ? result : { ...result, batch: [] };
    return checks.some(isPromise)
      ? Promise.all(checks).then(withValidBatch)
      : withValidBatch(checks);
  };
  return (job) => {
    const result = job.type === 'aggregate' ? aggregates?.answer(job) : threshold?.answer(job);
    if (!result) throw new Error(`this cluster has no keys for the job ${job.type}`);
    return isPromise(result)
      ? result.then((later) => checkAnswer(job, later))
      : checkAnswer(job, result);
  };
}
