/** The ids of the lies in Zab. Links and saved runs hold them, so they never change. */
export const zabLie = {
  ackWithoutStoring: 'ZL1',
  claimBestHistory: 'ZL2',
  equivocate: 'ZL3',
  twoWords: 'ZL4',
} as const;
