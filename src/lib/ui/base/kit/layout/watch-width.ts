import type { Attachment } from 'svelte/attachments';

/**
 * Reports the width of an element in px, at once and after each change. Use it instead of `bind:clientWidth` if the width
 * decides the element's height: a report inside the observer's own frame makes browsers raise "ResizeObserver loop".
 */
export function watchWidth(report: (width: number) => void): Attachment<HTMLElement> {
  return (node) => {
    let frame = 0;
    const sizes = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => report(node.clientWidth));
    });
    sizes.observe(node);
    report(node.clientWidth);
    return () => {
      cancelAnimationFrame(frame);
      sizes.disconnect();
    };
  };
}
