/** The filter for foreign text, for components that read more than the published view (filter.ts). */
import { getContext, setContext } from 'svelte';
import type { Untagged } from './filter.ts';

const key = Symbol('foreign');

export const setShown = (shown: () => Untagged): void => void setContext(key, shown);

/** Outside a live room, data has no tags. */
export function getShown(): Untagged {
  const current = getContext<(() => Untagged) | undefined>(key);
  return (data) => (current ? current()(data) : data);
}
