import { expect, test } from 'vitest';
import { LateArrival } from '#runtime/saved-run/late-arrival.ts';

test.each([
  { first: 'start', incarnation: 1, commitIndex: 0, isLate: false },
  { first: 'start', incarnation: 1, commitIndex: 1, isLate: false },
  { first: 'start', incarnation: 2, commitIndex: 1, isLate: true },
  { first: 'receive', incarnation: 1, commitIndex: 1, isLate: true },
])(
  'a chronicle whose first steps begin with $first in incarnation $incarnation, and commit $commitIndex, is late: $isLate',
  ({ first, incarnation, commitIndex, isLate }) => {
    const arrival = new LateArrival();
    arrival.add({ type: 'epoch', genesis: { epoch: 1, roster: [{ id: 'ana' }] } });
    const batch = { incarnation, summary: { commitIndex }, events: [{ cause: { type: first } }] };
    arrival.add({ type: 'steps', from: 'ana', batch });
    expect(arrival.isLate).toBe(isLate);
  },
);
