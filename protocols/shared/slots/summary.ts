/** Summarizes the slot layer's messages for screens. */
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { SlotMessage } from './messages.ts';

export function summarizeSlotMessage({ type: name }: SlotMessage): MessageSummary {
  const shape = name === 'CHECKPOINT' ? 'granted' : 'request';
  const isLight = ['CHECKPOINT', 'AHEAD', 'PROBE', 'FETCH', 'FETCH-DECIDED'].includes(name);
  return { name, term: null, shape, heavy: !isLight };
}
