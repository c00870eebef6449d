/** Tells a screen that it runs in `embed.html`, inside somebody else's page. */
import { hasContext, setContext } from 'svelte';

const key = Symbol('embedded');

export const setEmbedded = (): void => void setContext(key, true);

/** Whether the screen runs in `embed.html`. If so, the user cannot navigate away, and links open new tabs. */
export const isEmbedded = (): boolean => hasContext(key);
