/** The ids of the lies that several protocols offer. Links and saved runs hold them, so they never change. */
export const genericLie = {
  silentToAll: 'G1',
  silentToSome: 'G2',
  delay: 'G3',
  replay: 'G4',
  impersonate: 'G5',
  malformed: 'G6',
  twin: 'G9',
  amnesia: 'G10',
  censor: 'G11',
  reorder: 'G12',
  falseReplies: 'G13',
  corruptState: 'G14',
  flood: 'G15',
  hugeNumber: 'G16',
  crashMidMulticast: 'G18',
  tamperUnsigned: 'G19',
  relayOthers: 'G20',
  signCopies: 'G21',
  sybilFlood: 'G22',
  unauthorizedAdmin: 'G23',
  hoard: 'G24',
  mutate: 'MU1',
} as const;

/** The lies that help the others to convict the liar: HotStuff's two words. Screens say so beside the conviction. */
export const selfRevealingLies: readonly string[] = ['HB21'];
