/** The ids of the lies of HoneyBadger. Links and saved runs hold them, so they never change. */
export const badgerLie = {
  equivocate: 'AL1',
  batchToSome: 'AL2',
  noEcho: 'AL3',
  falseShares: 'AL4',
  garbageBatch: 'AL5',
  forgeRequest: 'AL6',
  repeatRequests: 'AL7',
  splitVotes: 'AL8',
  emptySlots: 'AL9',
  twoWords: 'AL10',
} as const;
