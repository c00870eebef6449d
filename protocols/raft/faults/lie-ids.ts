/** The ids of the lies in Raft. Links and saved runs hold them, so they never change. */
export const raftLie = {
  unelectedLeader: 'RB1',
  doubleVote: 'RB2',
  ackWithoutStoring: 'RB3',
  overstateLog: 'RB4',
  equivocate: 'RB5',
  commitWithoutQuorum: 'RB6',
  forgeSnapshot: 'RB7',
  inflateTerm: 'RB8',
  lieToClients: 'RB9',
  fakeTransfer: 'RB10',
  twoWords: 'RB11',
} as const;
