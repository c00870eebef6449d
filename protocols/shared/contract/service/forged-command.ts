/** The command that a Byzantine leader substitutes for a client's. Screens recognize it, and show it as forged. */
export const forgedCommand = { op: 'put', key: 'winner', value: 'cheater' } as const;
