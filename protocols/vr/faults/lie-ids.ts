/** The ids of the lies in VR. Links and saved runs hold them, so they never change. */
export const vrLie = {
  hideLog: 'VB1',
  claimNewestLog: 'VB2',
  equivocate: 'VB3',
  forgeStartView: 'VB4',
  requestViewChanges: 'VB5',
  forceViewChanges: 'VB6',
  twoWords: 'VB7',
} as const;
