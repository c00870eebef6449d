/**
 * A Svelte context with which the menu of lies opens the editor. If it is unset, as in an embed, the menu omits that
 * item.
 */
import { getContext, setContext } from 'svelte';

const key = Symbol('lie writer');

export function setLieEditorOpener(open: () => void): void {
  setContext(key, open);
}

export const getLieEditorOpener = (): (() => void) | undefined => getContext(key);
