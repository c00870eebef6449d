/** The ids of the lies in the store without consensus. Links and saved runs hold them, so they never change. */
export const storeLie = {
  ackWithoutStoring: 'NB1',
  futureTimestamps: 'NB2',
  forgeValue: 'NB3',
} as const;
