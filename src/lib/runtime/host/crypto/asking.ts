/** Runs the jobs that a core requests: flips, and work that needs keys. */
import type { JobResult, Job, KeyAnswer, KeyJob } from '#protocols/shared/contract/replica.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { Environment } from '../environment.ts';
import type { HostOptions } from '../host.ts';
import { isPromise, type Eventually, type Verifier } from './signer.ts';

/** @param receive gets the answer, at once or later; a crash in between loses it. */
export function ask(
  { answer }: Pick<HostOptions, 'answer'>,
  environment: Pick<Environment<unknown, unknown>, 'random'>,
  job: Job,
  receive: (arrival: { readonly type: 'answer'; readonly answer: JobResult }) => void,
): void {
  const tell = (given: JobResult): void => receive({ type: 'answer', answer: given });
  if (job.type === 'flip') {
    return tell({ type: 'flipped', value: environment.random('flip') % job.below });
  }
  if (!answer) throw new Error('this host cannot run jobs');
  const given = answer(job);
  // Outside the promise, which would swallow the core's exceptions.
  if (isPromise(given)) void given.then((later) => queueMicrotask(() => tell(later)));
  else tell(given);
}

/**
 * Runs jobs with the keys of an epoch. `refused` first gets every statement with a false share. The statement's
 * signature covers the share, so it convicts the signer.
 */
export function answering(
  verifier: Verifier,
  refused: (statement: Signed) => void,
): (job: KeyJob) => Eventually<KeyAnswer> {
  const { aggregates, threshold } = verifier;
  const look = (job: KeyJob, given: KeyAnswer): Eventually<KeyAnswer> => {
    if (given.type === 'falseShares' && 'shares' in job) {
      for (const share of job.shares) if (given.signers.includes(share.signer)) refused(share);
    }
    if (given.type !== 'decrypted') return given;
    // These requests have not passed an `InboundVerifier`.
    const checks = given.batch.map((request) => verifier.verifyRequest(request));
    const judge = (good: readonly unknown[]) =>
      good.every(Boolean) ? given : { ...given, batch: [] };
    return checks.some(isPromise) ? Promise.all(checks).then(judge) : judge(checks);
  };
  return (job) => {
    const given = job.type === 'aggregate' ? aggregates?.answer(job) : threshold?.answer(job);
    if (!given) throw new Error(`this epoch has no keys for the job ${job.type}`);
    return isPromise(given) ? given.then((later) => look(job, later)) : look(job, given);
  };
}
