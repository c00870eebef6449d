/** The ids of the lies of Tendermint. Links and saved runs hold them, so they never change. */
export const tendermintLie = {
  equivocate: 'TL1',
  prevoteForBoth: 'TL2',
  precommitForBoth: 'TL3',
  amnesia: 'TL4',
  ignoreValidValue: 'TL5',
  hiddenLock: 'TL6',
  silentProposer: 'TL7',
  farRounds: 'TL8',
  falseProof: 'TL9',
  voteTwice: 'TL10',
  twoWords: 'TL11',
} as const;
