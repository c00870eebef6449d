/** A Svelte context with the untrusted-text filter (text-filter.ts), for components that read unfiltered data. */
import { getContext, setContext } from 'svelte';
import type { UntrustedTextFilter } from './text-filter.ts';

const key = Symbol('untrusted text');

export const setTextFilter = (shown: () => UntrustedTextFilter): void =>
  void setContext(key, shown);

/** Returns the room's text filter. Outside a live room, data has no tags, so the filter returns it unchanged. */
export function getTextFilter(): UntrustedTextFilter {
  const current = getContext<(() => UntrustedTextFilter) | undefined>(key);
  return (data) => (current ? current()(data) : data);
}
