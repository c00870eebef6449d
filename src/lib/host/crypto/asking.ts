/** Runs the jobs that a core requests: flips, and work that needs keys. */
import type { Answer, Job } from '#protocols/contract/replica.ts';
import type { Environment } from '../environment.ts';
import type { HostOptions } from '../host-options.ts';
import { isLater } from './signer.ts';

/** @param receive gets the answer, at once or later; a crash in between loses it. */
export function ask(
  { answer }: Pick<HostOptions, 'answer'>,
  environment: Pick<Environment<unknown, unknown>, 'random'>,
  job: Job,
  receive: (arrival: { readonly type: 'answer'; readonly answer: Answer }) => void,
): void {
  const tell = (given: Answer): void => receive({ type: 'answer', answer: given });
  if (job.type === 'flip') {
    return tell({ type: 'flipped', value: environment.random('flip') % job.below });
  }
  if (!answer) throw new Error('this host cannot run jobs');
  const given = answer(job);
  // Outside the promise, which would swallow the core's exceptions.
  if (isLater(given)) void given.then((later) => queueMicrotask(() => tell(later)));
  else tell(given);
}
