/** The purpose of each rule, in plain words. */
import type { RationaleTable } from '#protocols/shared/contract/display/events.ts';
import type { CoinNote } from './events.ts';

const lesson = 'one-coin-for-all';

export const reasons: RationaleTable<CoinNote> = {
  valuesFixed: {
    lesson,
    text: 'A replica gives its share only after it knows which value can still win the round. Otherwise a liar could look at the coin first, and then push the other value.',
  },
  coinOpened: {
    lesson,
    text: 'Any f + 1 shares give the same signature, and its hash is the coin. The liars have only f shares, so they need an honest replica to open it.',
  },
  sharesRefused: {
    lesson,
    text: 'The combined shares gave no valid signature, so the replica checked each of them. It goes on with the shares of the others.',
  },
  inputRefused: {
    lesson,
    text: 'A replica takes one input for each instance, and only before it decides. It must never take back what it has told the others.',
  },
};
