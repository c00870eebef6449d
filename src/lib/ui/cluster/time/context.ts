/** Gives components the time travel of their room, so that whatever they list can link to its moment. */
import { getContext, setContext } from 'svelte';
import type { LookBack } from './look-back.svelte.ts';

const key = Symbol('time');

/** @param current must read reactive state: a page may show another of its members. */
export function setLookBack(current: () => LookBack): void {
  setContext(key, current);
}

/** Shows the past. Read it anew each time. */
export const getLookBack = (): (() => LookBack) => getContext<() => LookBack>(key);
