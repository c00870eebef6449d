/** Runs the jobs that a core requests, such as checks that need keys. */
import type { Answer, Job } from '#protocols/contract/replica.ts';
import type { HostOptions } from '../host-options.ts';
import { isLater } from './signer.ts';

/** @param tell gets the answer, at once or later; a crash in between loses it. */
export function ask(
  { answer }: Pick<HostOptions, 'answer'>,
  job: Job,
  tell: (answer: Answer) => void,
): void {
  if (!answer) throw new Error('this host cannot run jobs');
  const given = answer(job);
  // Outside the promise, which would swallow the core's exceptions.
  if (isLater(given)) void given.then((later) => queueMicrotask(() => tell(later)));
  else tell(given);
}
