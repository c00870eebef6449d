/** Why a Zab replica refuses, removes or gives up something. */
import { sharedReasons } from '#protocols/shared/contract/display/reasons.ts';

export const reasons = {
  ...sharedReasons,
  queriesRefused: sharedReasons.requestsRefused,
  'looking no-majority': {
    lesson: 'two-are-left',
    text: 'A leader can commit nothing without a majority. It gives up, so that its followers can join another leader.',
  },
  'looking better-history': {
    lesson: 'half-a-write',
    text: 'A Zab leader replaces every other history with its own. So it must have the best one of a majority, or committed transactions could be lost.',
  },
  truncated: {
    lesson: 'half-a-write',
    text: 'The new leader has every committed transaction. So a transaction that it lacks was never committed, and it was acknowledged to no client.',
  },
};
