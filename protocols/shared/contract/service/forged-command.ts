/** What a lying leader sends in the place of a client's command. Screens know it, and draw it as false. */
export const forgedCommand = { op: 'put', key: 'winner', value: 'cheater' } as const;
