/** Gives components the time travel of their room, so that whatever they list can link to its moment. */
import { getContext, setContext } from 'svelte';
import type { TimeTravel } from './time-travel.svelte.ts';

const key = Symbol('time');

/** @param current must read reactive state: a page may show another of its members. */
export function setTimeTravel(current: () => TimeTravel): void {
  setContext(key, current);
}

/** Shows the past. Read it anew each time. */
export const getTimeTravel = (): (() => TimeTravel) => getContext<() => TimeTravel>(key);
