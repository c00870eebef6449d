/** Gives components the time travel of their room, so that whatever they list can link to its moment. */
import { getContext, setContext } from 'svelte';
import type { TimeTravel } from './time-travel.svelte.ts';

const key = Symbol('time');

/**
 * Provides the screen's time travel to all descendant components.
 * @param current must read reactive state, because the page can switch to another member's view
 */
export function setTimeTravel(current: () => TimeTravel): void {
  setContext(key, current);
}

/** Returns a getter for the screen's time travel. Call the getter on each use, because its result can change. */
export const getTimeTravel = (): (() => TimeTravel) => getContext<() => TimeTravel>(key);

const coverKey = Symbol('cover');

/** Registers a component that may cover the stage. `uncover` is called when a link in it jumps to a moment. */
export function setStageCover(uncover: () => void): void {
  setContext(coverKey, uncover);
}

/** A function that shows a moment on the stage, and brings the stage into sight. */
export function getMomentShower(): (moment: number) => void {
  const timeTravel = getTimeTravel();
  const uncover = getContext<(() => void) | undefined>(coverKey);
  return (moment) => {
    timeTravel().show(moment);
    uncover?.();
  };
}
