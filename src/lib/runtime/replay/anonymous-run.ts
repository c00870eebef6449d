/** Says why a run without names and values cannot be replayed, and how to save one that can. */

/** The label of the box beside *Save the workshop*. */
export const includeNamesLabel = 'Include names and typed values';

export const anonymousRunProblem =
  'Names and values were left out of this file. Without them, a replica computes other digests.';

export const anonymousRunAdvice = `For a file that can be replayed, tick “${includeNamesLabel}” before “Save the workshop”, or untick “Leave out names” before “Save this run”.`;
