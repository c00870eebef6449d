/** The ids of the lies of the common coin. Links and saved runs hold them, so they never change. */
export const coinLie = {
  bothValues: 'CL1',
  splitVotes: 'CL2',
  falseShare: 'CL3',
  withholdShare: 'CL4',
  peekAtCoin: 'CL5',
  falseDecision: 'CL6',
} as const;
