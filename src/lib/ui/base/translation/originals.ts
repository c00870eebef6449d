/** The nodes as Svelte has left them, for each element whose children have been replaced since. */

const children = new WeakMap<Node, readonly ChildNode[]>();
/** These two have an entry for each node in `children`; `texts` only for text nodes. */
const parents = new WeakMap<Node, Node>();
const texts = new WeakMap<Node, string>();

export const parentOf = (node: Node): Node | null => parents.get(node) ?? node.parentNode;

export const childrenOf = (parent: Node): readonly ChildNode[] =>
  children.get(parent) ?? [...parent.childNodes];

export const originalTextOf = (node: Text): string => texts.get(node) ?? node.data;

/** Whether the page may show something else in the place of `node`. */
export const isReplaced = (node: Node): boolean => parents.has(node);

export function setOriginalText(node: Node, text: string): void {
  if (isReplaced(node)) texts.set(node, text);
  else node.nodeValue = text;
}

/** Call it before the children of `parent` are replaced. */
export function remember(parent: Node, nodes = childrenOf(parent)): void {
  if (children.has(parent)) return;
  // An element of the translator may contain nodes that it took from one of ours.
  const own = nodes.filter((node) => !parents.has(node));
  children.set(parent, own);
  for (const node of own) {
    parents.set(node, parent);
    if (node instanceof Text) texts.set(node, originalTextOf(node));
  }
}

/** Remembers how the page was before these changes, which are given oldest first. */
export function rememberBefore(records: readonly MutationRecord[]): void {
  const moves = new Map<Node, MutationRecord[]>();
  for (const record of records) {
    if (record.type !== 'childList' || children.has(record.target)) continue;
    moves.set(record.target, [...(moves.get(record.target) ?? []), record]);
  }
  const edits = records.filter(({ type }) => type === 'characterData');
  for (const { target, oldValue } of edits) {
    if (!texts.has(target)) texts.set(target, oldValue ?? '');
  }
  for (const [parent, changes] of moves) {
    remember(parent, changes.reduceRight(undone, childrenOf(parent)));
  }
  for (const { target } of edits) {
    const parent = parentOf(target);
    if (parent) remember(parent);
  }
}

function undone(nodes: readonly ChildNode[], change: MutationRecord): readonly ChildNode[] {
  const added = new Set(change.addedNodes);
  const rest = nodes.filter((node) => !added.has(node));
  const place = rest.indexOf(change.previousSibling as ChildNode) + 1;
  return rest.toSpliced(place, 0, ...(change.removedNodes as NodeListOf<ChildNode>));
}

/** Gives `parent` its own children back. Those that are in their place are not moved, so they keep their state. */
export function restore(parent: Node): void {
  const own = children.get(parent);
  if (!own) return;
  const strangers = [...parent.childNodes].filter((node) => parents.get(node) !== parent);
  for (const node of strangers) node.remove();
  let next = parent.firstChild;
  for (const node of own) {
    if (node instanceof Text && node.data !== originalTextOf(node))
      node.data = originalTextOf(node);
    if (node === next) next = node.nextSibling;
    else parent.insertBefore(node, next);
    parents.delete(node);
    texts.delete(node);
  }
  children.delete(parent);
}
