/** The disk of a general: one record for each instance that it keeps. */
import type { DurableState, Json, Write } from '#protocols/shared/contract/replica.ts';
import type { GeneralsState, Instance } from './state.ts';

export const instanceKeyOf = (number: number): string =>
  `instance/${String(number).padStart(16, '0')}`;

export const instanceWrite = (instance: Instance): Write => ({
  type: 'put',
  key: instanceKeyOf(instance.number),
  value: { ...instance, heard: [...instance.heard] } as unknown as Json,
});

/** Deletes the instances up to `number`, and notes that they are forgotten (BG10). */
export const pruneWrites = (number: number): Write[] => [
  { type: 'put', key: 'forgotten', value: number },
  { type: 'deleteRange', from: instanceKeyOf(0), to: instanceKeyOf(number + 1) },
];

/** Restores the general's state from its disk after a restart. */
export function recover(state: GeneralsState, durable: DurableState): void {
  for (const [key, value] of durable) {
    if (key === 'forgotten') {
      state.prunedUpTo = value as number;
    } else {
      const instance = value as unknown as Instance;
      state.instances.push({ ...instance, heard: [...instance.heard] });
    }
  }
  state.instances.sort((a, b) => a.number - b.number);
}
