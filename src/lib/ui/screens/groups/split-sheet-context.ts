/** Lets every screen of a room open the sheet *Split into groups*. */
import { createContext } from 'svelte';

export const [getSplitSheetOpener, setSplitSheetOpener] = createContext<() => void>();
