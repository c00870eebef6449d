/** Splits long lists of who came and who left into messages of the size that tabs read. */
import { signalingLimits } from './messages.ts';

export interface News<Person> {
  readonly came: Person[];
  /** Member ids. */
  readonly left: string[];
}

/** No batch is empty, so there is none if nobody came or left. */
export function inBatches<Person>({ came, left }: News<Person>): News<Person>[] {
  const { newsMax } = signalingLimits;
  const length = Math.ceil(Math.max(came.length, left.length) / newsMax);
  return Array.from({ length }, (_, i) => ({
    came: came.slice(i * newsMax, (i + 1) * newsMax),
    left: left.slice(i * newsMax, (i + 1) * newsMax),
  }));
}
