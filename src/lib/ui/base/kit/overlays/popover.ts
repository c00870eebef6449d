/**
 * How every popover closes. The class `popover` gives it its look, and its component places it. The browser's own
 * `popover="auto"` cannot do this for us: Safari has it since version 17, and Firefox since 125.
 */
import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';

/** `inside`: the focus must go back to the opener. `elsewhere`: the person has moved it already. */
export type PopoverFocus = 'inside' | 'elsewhere';

/**
 * Attach it to an open popover. It calls `onClose` on Esc, and on a press or the focus outside both the popover and
 * `opener`. By default, the popover's whole parent counts as its opener.
 */
export function lightDismiss(onClose: (focus: PopoverFocus) => void, opener?: Element): Attachment {
  return (popover) => {
    /** A dialog over the popover, such as the answer to *Why?*, leaves it open. */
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
