/**
 * The closing behaviour (light dismiss) of all popovers. The class `popover` styles them, and their components position
 * them. We cannot use the native `popover="auto"`: it needs Safari 17 or Firefox 125.
 */
import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';

/** Where the focus is when a popover closes. If `inside`, it must return to the opener; if `elsewhere`, it stays. */
export type PopoverFocus = 'inside' | 'elsewhere';

/**
 * Attach it to an open popover. It calls `onClose` on Esc, and on a press or the focus outside both the popover and
 * `opener`. By default, the popover's whole parent counts as its opener.
 */
export function lightDismiss(onClose: (focus: PopoverFocus) => void, opener?: Element): Attachment {
  return (popover) => {
    /** Events in a dialog above the popover, such as the *Why?* explanation, must not close the popover. */
    const isInOtherDialog = ({ target }: Event): boolean =>
      target instanceof Element && target.closest('dialog')?.contains(popover) === false;

    function closeIfOutside(event: Event): void {
      const parts = [popover, opener ?? popover.parentElement];
      const isInside = parts.some((part) => part?.contains(event.target as Node));
      if (!isInside && !isInOtherDialog(event)) onClose('elsewhere');
    }

    function closeOnEscape(event: KeyboardEvent): void {
      if (event.key !== 'Escape' || isInOtherDialog(event)) return;
      event.preventDefault();
      onClose('inside');
    }

    const listeners = new AbortController();
    const { signal } = listeners;
    on(document, 'pointerdown', closeIfOutside, { signal });
    on(document, 'focusin', closeIfOutside, { signal });
    on(document, 'keydown', closeOnEscape, { signal });
    return () => listeners.abort();
  };
}
