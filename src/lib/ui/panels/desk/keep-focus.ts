/** Keeps the keyboard's place in a list whose buttons come and go. */
import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';

/**
 * When the focused element inside `frame` is removed, its nearest surviving ancestor with `tabindex="-1"` takes the
 * focus. Tab then leads to the next button there.
 */
export const keepFocus: Attachment<HTMLElement> = (frame) => {
  let path: readonly EventTarget[] = [];
  const stopListening = on(frame, 'focusin', (event) => (path = event.composedPath()));
  const observer = new MutationObserver(() => {
    const [focused, ...ancestors] = path.filter((one) => one instanceof HTMLElement);
    if (!focused || focused.isConnected || document.activeElement !== document.body) return;
    ancestors
      .find((one) => one.isConnected && one.getAttribute('tabindex') === '-1')
      ?.focus({ preventScroll: true });
  });
  observer.observe(frame, { childList: true, subtree: true });
  return () => {
    stopListening();
    observer.disconnect();
  };
};
