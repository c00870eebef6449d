import { lunchKey } from './lunch.ts';

/**
 * The command that a Byzantine leader substitutes for a client's. Screens recognize it, and show it as forged. It
 * appears under the names of honest victims, so it must say nothing about a person.
 */
export const forgedCommand = { op: 'put', key: lunchKey, value: 'chili' } as const;
