/** Short forms of writes for tests. */
import type { Json, Write } from '#protocols/shared/contract/replica.ts';

export const putWrite = (key: string, value: Json): Write => ({ type: 'put', key, value });
export const deleteRangeWrite = (from: string, to: string): Write => ({
  type: 'deleteRange',
  from,
  to,
});
export const logEntryKey = (index: number): string => `log/${String(index).padStart(16, '0')}`;
