/**
 * Svelte changes the page only through these functions (vite-plugin.ts), so every other change is somebody else's. Until
 * a translator has shown itself, they are the plain operations of the DOM.
 */
import { parentOf, rememberBefore } from './originals.ts';
import { changeText, drawSentences, isTranslatable, noteAdded, reclaim } from './sentences.ts';

let observer: MutationObserver | null = null;
let isTranslated = false;
let isChanging = false;
let isDrawingDue = false;

export function insertBefore(next: ChildNode, node: Node): void {
  ownChange(() => {
    if (isTranslated) prepareMove(node, parentOf(next));
    next.before(node);
  });
}

export function appendChild(parent: Node, node: Node): Node {
  return ownChange(() => {
    if (isTranslated) prepareMove(node, parent);
    return parent.appendChild(node);
  });
}

export const removeNode = (node: ChildNode): void => amongSiblings(node, () => node.remove());

export const nextSiblingOf = (node: Node): Node | null =>
  amongSiblings(node, () => node.nextSibling);

export const parentNodeOf = (node: Node): Node | null => amongSiblings(node, () => node.parentNode);

export function removeChildren(parent: Node): void {
  ownChange(() => {
    if (isTranslated) reclaim(parent);
    parent.textContent = '';
  });
}

export function setText(node: Node, text: string): void {
  ownChange(() => {
    if (isTranslated) changeText(node, text);
    else node.nodeValue = text;
  });
}

function prepareMove(node: Node, newParent: Node | null): void {
  reclaim(parentOf(node));
  reclaim(newParent);
  noteAdded(node);
}

/** Does `work` while `node` stands where Svelte has put it. */
function amongSiblings<T>(node: Node, work: () => T): T {
  return ownChange(() => {
    if (isTranslated) reclaim(parentOf(node));
    return work();
  });
}

function ownChange<T>(change: () => T): T {
  return unobserved(() => {
    // Asked for before the change, so that we draw before a translator hears of it.
    if (isTranslated) drawSoon();
    return change();
  });
}

/** Hears the changes of others so far, and then ignores those of `change`. */
function unobserved<T>(change: () => T): T {
  // The removal of an element with the focus runs handlers, which may draw.
  if (isChanging) return change();
  observer ??= observePage();
  onForeignChanges(observer.takeRecords());
  isChanging = true;
  try {
    return change();
  } finally {
    isChanging = false;
    observer.takeRecords();
  }
}

function observePage(): MutationObserver {
  const created = new MutationObserver(onForeignChanges);
  created.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
  return created;
}

function onForeignChanges(records: readonly MutationRecord[]): void {
  if (!isTranslated && records.some(isTranslation)) {
    isTranslated = true;
    // The translator has had the names in the sentences so far.
    noteAdded(document.body);
    drawSoon();
  }
  if (isTranslated) rememberBefore(records);
}

/** Other extensions, such as password managers, only add elements. The editor changes only untranslatable text. */
function isTranslation({ type, target, addedNodes, removedNodes }: MutationRecord): boolean {
  if (!target.isConnected || !isTranslatable(target)) return false;
  return (
    type === 'characterData' ||
    [...removedNodes].some((node) => node instanceof Text) ||
    [...addedNodes].some((node) => node.nodeName === 'FONT')
  );
}

function drawSoon(): void {
  if (isDrawingDue) return;
  isDrawingDue = true;
  queueMicrotask(() => {
    isDrawingDue = false;
    unobserved(drawSentences);
  });
}
