/** The ids of the lies in Ben-Or. Links and saved runs hold them, so they never change. */
export const benOrLie = {
  equivocateReport: 'OL1',
  equivocateProposal: 'OL2',
  proposeWithoutQuorum: 'OL3',
  biasCoin: 'OL4',
  forgeDecision: 'OL5',
} as const;
