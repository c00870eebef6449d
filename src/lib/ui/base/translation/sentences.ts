/**
 * Gives a translator new sentences in place of those that have changed. A *sentence* is an element with its text and
 * its inline elements. A translator may move words anywhere inside it, so it is replaced as a whole.
 */
import {
  childrenOf,
  isReplaced,
  parentOf,
  remember,
  restore,
  setOriginalText,
  originalTextOf,
} from './originals.ts';
import { keepTranslation, recallTranslation, type Skeleton } from './recall.ts';
import { splitVerbatim, splitVerbatimAndNumbers, type Piece } from './verbatim.ts';

const inlineTags = new Set(
  'a abbr b bdi cite code del em i ins kbd mark q s small span strong sub sup time u'.split(' '),
);
/** These show only plain text. */
const plainTags = new Set(['option', 'textarea', 'noscript', 'script', 'style']);

/** Neighbouring text nodes and comments of Svelte, which people read as one text. */
interface Run {
  readonly parent: Element;
  readonly nodes: readonly ChildNode[];
  readonly pieces: readonly Piece[];
}

/** A sentence that we have drawn. Each verbatim piece stands in a *slot*, an element that translators leave alone. */
interface Drawing {
  /** Equal for two sentences that differ only in their slots. */
  readonly prose: string;
  readonly slots: readonly number[];
  readonly skeleton: Skeleton | null;
}

const drawings = new WeakMap<Node, Drawing>();
/** Since the last drawing. */
const changed = new Set<Element>();
const added = new Set<Element>();
let slotCount = 0;

const isInline = (node: Node): node is Element =>
  node instanceof HTMLElement && inlineTags.has(node.localName);

export function isTranslatable(node: Node | null): boolean {
  if (node === null) return true;
  const rule = node instanceof Element ? node.getAttribute('translate') : null;
  return rule === null ? isTranslatable(parentOf(node)) : rule !== 'no';
}

/** The sentence that `node` is a part of. If a translator has put a copy in its place, it is the one around that. */
function sentenceOf(node: Node): Node {
  const parent = parentOf(node);
  const isPart = isInline(node) || (!node.isConnected && parent !== null);
  return parent && isPart ? sentenceOf(parent) : node;
}

/** The sentence itself and its inline elements, outer ones first. */
const partsOf = (sentence: Element): Element[] => [
  sentence,
  ...childrenOf(sentence).filter(isInline).flatMap(partsOf),
];

function restoreSentence(sentence: Element): void {
  const drawing = drawings.get(sentence);
  if (drawing?.skeleton) keepTranslation(drawing.skeleton, drawing.slots);
  drawings.delete(sentence);
  keepingFocus(() => {
    for (const part of partsOf(sentence)) restore(part);
  });
}

/** An element loses the focus when it is moved. */
function keepingFocus<T>(move: () => T): T {
  const focused = document.activeElement;
  const result = move();
  if (focused !== document.activeElement && focused instanceof HTMLElement) {
    focused.focus({ preventScroll: true });
  }
  return result;
}

/** Puts Svelte's own nodes back into `parent` and its sentence, until the next drawing. */
export function reclaim(parent: Node | null): void {
  if (!(parent instanceof Element)) return;
  const sentence = sentenceOf(parent);
  if (sentence instanceof Element && sentence.isConnected) {
    restoreSentence(sentence);
    changed.add(sentence);
  }
  restore(parent);
}

/** Sets the text of one of Svelte's nodes. The page shows it with the next drawing. */
export function changeText(node: Node, text: string): void {
  const parent = parentOf(node);
  if (!parent?.isConnected) reclaim(parent);
  else if (isTranslatable(parent)) changed.add(sentenceOf(parent) as Element);
  else if (isReplaced(node)) reclaim(parent);
  setOriginalText(node, text);
}

/** `node` is about to be put on the page. */
export function noteAdded(node: Node): void {
  const nodes = node instanceof DocumentFragment ? node.children : [node];
  for (const one of nodes) if (one instanceof Element) added.add(one);
}

export function drawSentences(): void {
  for (const sentence of changed) if (sentence.isConnected) drawChanged(sentence);
  for (const element of added) if (element.isConnected) drawNew(element);
  changed.clear();
  added.clear();
}

/** Numbers get slots too. So a sentence that counts seconds is translated once more, and not once a second. */
function drawChanged(sentence: Element): void {
  const runs = runsOf(sentence, splitVerbatimAndNumbers);
  if (!fillSlots(sentence, runs)) draw(sentence, runs);
}

/** Draws the sentences in `element` that have something to keep from a translator. */
function drawNew(element: Element): void {
  if (!isInline(element) && !drawings.has(element)) {
    const runs = runsOf(element, splitVerbatim);
    if (verbatimIn(runs).length > 0) draw(element, runs);
  }
  for (const child of childrenOf(element)) if (child instanceof Element) drawNew(child);
}

function runsOf(sentence: Element, split: (text: string) => Piece[]): Run[] {
  return partsOf(sentence)
    .filter(isTranslatable)
    .flatMap((parent) => {
      const isPlain = !(parent instanceof HTMLElement) || plainTags.has(parent.localName);
      return betweenElements(childrenOf(parent)).flatMap((nodes) => {
        const text = nodes
          .map((node) => (node instanceof Text ? originalTextOf(node) : ''))
          .join('');
        const pieces = isPlain || text.trim() === '' ? [{ text, isVerbatim: false }] : split(text);
        return nodes.length === 0 ? [] : { parent, nodes, pieces };
      });
    });
}

function betweenElements(nodes: readonly ChildNode[]): ChildNode[][] {
  const groups: ChildNode[][] = [[]];
  for (const node of nodes) {
    if (node instanceof Element) groups.push([]);
    else groups.at(-1)?.push(node);
  }
  return groups;
}

const verbatimIn = (runs: readonly Run[]): Piece[] =>
  runs.flatMap(({ pieces }) => pieces.filter(({ isVerbatim }) => isVerbatim));

const proseOf = (runs: readonly Run[]): string =>
  JSON.stringify(runs.map(({ pieces }) => pieces.map((one) => one.isVerbatim || one.text)));

/** Changes only the slots, so the translation stays. Returns `false` if that is not enough. */
function fillSlots(sentence: Element, runs: readonly Run[]): boolean {
  const drawing = drawings.get(sentence);
  if (drawing?.prose !== proseOf(runs)) return false;
  return verbatimIn(runs).every(({ text }, i) => {
    // A translator may have copied or dropped a slot.
    const slots = sentence.querySelectorAll(`[data-slot="${drawing.slots[i]}"]`);
    for (const slot of slots) if (slot.textContent !== text) slot.textContent = text;
    return slots.length > 0;
  });
}

function draw(sentence: Element, runs: readonly Run[]): void {
  restoreSentence(sentence);
  const prose = proseOf(runs);
  const skeleton = skeletonOf(sentence, runs);
  for (const part of skeleton?.parts ?? []) remember(part);
  const recalled = skeleton && keepingFocus(() => recallTranslation(skeleton));
  drawings.set(sentence, { prose, skeleton, slots: recalled ?? replaceRuns(runs) });
  if (recalled) fillSlots(sentence, runs);
}

/** `null` if the sentence has no prose, or if it contains blocks, which should not be moved. */
function skeletonOf(sentence: Element, runs: readonly Run[]): Skeleton | null {
  const parts = partsOf(sentence).filter(isTranslatable);
  const inner = parts.flatMap(childrenOf).filter((node) => node instanceof Element);
  const hasProse = runs.some(({ pieces }) => pieces.some(({ text }) => text.trim() !== ''));
  if (!hasProse || !inner.every((one) => one.matches('button, svg') || isInline(one))) return null;
  const shapeOf = (part: Element): string[] =>
    childrenOf(part).map((node) => `${node.nodeName} ${parts.includes(node as Element)}`);
  const key = JSON.stringify([parts.map(shapeOf), proseOf(runs)]);
  return { key, parts, elements: [sentence, ...inner] };
}

/** With new nodes: translators skip those that they know, and a late answer must not find its old place. */
function replaceRuns(runs: readonly Run[]): number[] {
  const slots: number[] = [];
  const nodeOf = ({ text, isVerbatim }: Piece): Node => {
    if (!isVerbatim) return new Text(text);
    const slot = spanOf([text], 'slot', String(++slotCount));
    slots.push(slotCount);
    slot.translate = false;
    return slot;
  };
  for (const { parent, nodes, pieces } of runs) {
    if (pieces.every(({ text }) => text.trim() === '')) continue;
    remember(parent);
    const shown = pieces.map(nodeOf);
    // In a flex or grid container, a text must remain one item.
    nodes[0]?.before(...(shown.length > 1 ? [spanOf(shown, 'run')] : shown));
    for (const node of nodes) node.remove();
  }
  return slots;
}

function spanOf(content: readonly (Node | string)[], kind: 'run' | 'slot', id = ''): HTMLElement {
  const span = document.createElement('span');
  span.dataset[kind] = id;
  span.append(...content);
  return span;
}
