/** Lets the menu of lies open the editor. A screen that sets nothing, such as an embedded one, has no such entry. */
import { getContext, setContext } from 'svelte';

const key = Symbol('lie writer');

export function setLieEditorOpener(open: () => void): void {
  setContext(key, open);
}

export const getLieEditorOpener = (): (() => void) | undefined => getContext(key);
