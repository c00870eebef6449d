import type { Attachment } from 'svelte/attachments';

const scales = [1, 0.9, 0.8, 0.7, 0.6];

/**
 * Makes the content of a box fit its height, because nobody scrolls a wall. It first lowers `--fit` from 1 to 0.6; the
 * box's style multiplies its font size by that, and keeps a least size. Then it hides descendants that have
 * `data-spare`, those with the lowest number first. If the content still does not fit, the box gets the attribute
 * `data-overflowing`, so that its style can let it grow.
 */
export const fitToHeight: Attachment<HTMLElement> = (box) => {
  const isFull = (): boolean => box.scrollHeight > box.clientHeight + 1;
  const rank = ({ dataset }: HTMLElement): number => Number(dataset['spare']);
  function adjust(): void {
    box.removeAttribute('data-overflowing');
    const spare = [...box.querySelectorAll<HTMLElement>('[data-spare]')];
    for (const part of spare) part.style.display = '';
    for (const scale of scales) {
      box.style.setProperty('--fit', String(scale));
      if (!isFull()) return;
    }
    for (const part of spare.sort((a, b) => rank(a) - rank(b))) {
      if (isFull()) part.style.display = 'none';
    }
    box.toggleAttribute('data-overflowing', isFull());
  }
  // Adjust in the next frame: resizing inside the observer's callback raises the error "ResizeObserver loop".
  let frame = 0;
  function adjustSoon(): void {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(adjust);
  }
  const sizes = new ResizeObserver(adjustSoon);
  const changes = new MutationObserver(adjustSoon);
  sizes.observe(box);
  changes.observe(box, { subtree: true, childList: true, characterData: true });
  return () => {
    cancelAnimationFrame(frame);
    sizes.disconnect();
    changes.disconnect();
  };
};
