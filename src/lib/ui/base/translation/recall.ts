/**
 * Keeps the translation of a sentence that leaves the page, for when the same words return. Otherwise a text that
 * alternates, such as "waiting" and "done", would be English for a moment at each change. Only what stands in `<font>`
 * elements, as in Chrome, is kept: other translators would take their own words for English.
 */

/** One of Svelte's elements by its number in the sentence, or a node that belongs to the translation. */
type Place = number | Node;

interface Translation {
  readonly contents: readonly (readonly [parent: Place, children: readonly Place[]])[];
  readonly slots: readonly number[];
}

/** The elements that Svelte has put into a sentence, beginning with the sentence itself. */
export interface Skeleton {
  /** Equal for sentences with the same prose in the same elements. */
  readonly key: string;
  readonly elements: readonly Element[];
  /** Those of them whose text belongs to this sentence, and may be translated. */
  readonly parts: readonly Element[];
}

const translationsMax = 300;
/** Oldest first. Each has nodes of its own, so it can stand in one place at a time. */
const kept: { readonly key: string; readonly translation: Translation }[] = [];

/** Translators note the language on the root element. It changes when a person chooses another, or the original. */
function keyOf({ key }: Skeleton): string {
  const { lang, className } = document.documentElement;
  return `${lang} ${className} ${key}`;
}

/** Call it while the page still shows the sentence. It does nothing unless all of it is translated. */
export function keepTranslation(skeleton: Skeleton, slots: readonly number[]): void {
  const { elements, parts } = skeleton;
  const placeOf = (node: Node): Place => {
    if (node instanceof Element) return elements.includes(node) ? elements.indexOf(node) : node;
    // A blank node may be Svelte's.
    return node instanceof Text && node.data.trim() !== '' ? node : node.cloneNode();
  };
  const contents: [Place, Place[]][] = [];
  const isComplete = (node: Node, isInFont: boolean): boolean => {
    if (!(node instanceof Element))
      return isInFont || !(node instanceof Text && /\p{L}/u.test(node.data));
    if (elements.includes(node) ? !parts.includes(node) : node.matches('[data-slot]')) return true;
    // Anything else is a copy of one of Svelte's elements, which would not follow the original.
    if (!elements.includes(node) && !node.matches('font, [data-run]')) return false;
    const children = [...node.childNodes];
    contents.push([placeOf(node), children.map(placeOf)]);
    return children.every((child) => isComplete(child, isInFont || node.matches('font')));
  };
  const [sentence] = elements;
  if (!sentence?.querySelector('font') || !elements.every((one) => sentence.contains(one))) return;
  const hasSlots = slots.every((id) => sentence.querySelector(`[data-slot="${id}"]`));
  if (!hasSlots || !isComplete(sentence, false)) return;
  kept.push({ key: keyOf(skeleton), translation: { contents, slots } });
  if (kept.length > translationsMax) kept.shift();
}

/** Puts a kept translation into the parts of `skeleton`, and returns its slots; `null` if there is none. */
export function recallTranslation(skeleton: Skeleton): readonly number[] | null {
  const key = keyOf(skeleton);
  const index = kept.findLastIndex((one) => one.key === key);
  const translation = index < 0 ? undefined : kept.splice(index, 1)[0]?.translation;
  if (!translation) return null;
  const nodeAt = (place: Place): Node =>
    typeof place === 'number' ? (skeleton.elements[place] as Element) : place;
  for (const [parent, children] of translation.contents) {
    (nodeAt(parent) as Element).replaceChildren(...children.map(nodeAt));
  }
  return translation.slots;
}
