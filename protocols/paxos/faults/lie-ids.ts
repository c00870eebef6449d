/** The ids of the lies in Paxos. Links and saved runs hold them, so they never change. */
export const paxosLie = {
  breakPromise: 'SB1',
  hideVotes: 'SB2',
  forgeVote: 'SB3',
  equivocate: 'SB4',
  forgeDecision: 'SB5',
  outbidAll: 'SB6',
  twoWords: 'SB7',
} as const;
