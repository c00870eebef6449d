/** The filter for foreign text, for components that read more than the published view (text-filter.ts). */
import { getContext, setContext } from 'svelte';
import type { ForeignTextFilter } from './text-filter.ts';

const key = Symbol('foreign');

export const setTextFilter = (shown: () => ForeignTextFilter): void => void setContext(key, shown);

/** Outside a live room, data has no tags. */
export function getTextFilter(): ForeignTextFilter {
  const current = getContext<(() => ForeignTextFilter) | undefined>(key);
  return (data) => (current ? current()(data) : data);
}
