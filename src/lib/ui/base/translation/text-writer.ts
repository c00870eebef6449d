import { splitVerbatim, splitVerbatimAndNumbers, type TextSegment } from './verbatim.ts';

/**
 * Returns a function that updates the text of `element`, even after the browser's translator has rewritten it. Names,
 * values and commands go into *slots*: spans with `translate="no"`. From the second update on, numbers do too. If only
 * slots change, the translation stays, so a countdown does not flicker. Otherwise all children are replaced.
 */
export function createTextWriter(element: HTMLElement): (text: string) => void {
  let shownWording: string | null = null;
  return (text) => {
    const pieces = shownWording === null ? splitVerbatim(text) : splitVerbatimAndNumbers(text);
    const wording = JSON.stringify(pieces.map((piece) => piece.isVerbatim || piece.text));
    if (wording === shownWording && fillSlots(element, pieces)) return;
    element.replaceChildren(...pieces.map(nodeOf));
    shownWording = wording;
  };
}

function nodeOf({ text, isVerbatim }: TextSegment, index: number): Node | string {
  if (!isVerbatim) return text;
  const slot = document.createElement('span');
  slot.translate = false;
  slot.dataset['slot'] = String(index);
  slot.textContent = text;
  return slot;
}

/**
 * Updates the slots in place. Queries them each time, because a translator may move or copy them. Returns `false` if a
 * slot is missing.
 */
function fillSlots(element: HTMLElement, pieces: readonly TextSegment[]): boolean {
  return pieces.every(({ text, isVerbatim }, index) => {
    if (!isVerbatim) return true;
    const slots = element.querySelectorAll(`[data-slot="${index}"]`);
    for (const slot of slots) if (slot.textContent !== text) slot.textContent = text;
    return slots.length > 0;
  });
}
