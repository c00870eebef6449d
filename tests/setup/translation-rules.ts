/** Finds the markup that a browser's translator would break. The rules: src/lib/ui/base/translation/README.md. */
import { parse, type AST } from 'svelte/compiler';
import { hasOwnVerbatimWord } from '#ui/base/translation/verbatim.ts';

type Node = AST.Fragment['nodes'][number];
type Element = AST.RegularElement | AST.SvelteElement;

export const translationRemedies = {
  expression: 'Put this expression into <Text>, or into an element with translate="no".',
  loose: 'These words have no element of their own. Put them into one, or into <Text>.',
  mixed: 'These words stand beside something that changes. Put them into <Text>.',
  verbatim: 'These words contain a name. Put them into <Text>, or give the name translate="no".',
  plain: 'This element cannot show a component. Put it into {#key}, or give it translate="no".',
};

export interface TranslationViolation {
  readonly rule: keyof typeof translationRemedies;
  /** The offset of the text or the expression in the source. */
  readonly start: number;
}

interface Scope {
  readonly source: string;
  readonly isTranslated: boolean;
  /** The expressions of the `{#key}` blocks around the nearest element. They cannot change within it. */
  readonly keys: readonly string[];
}

/** Each has one root element that stays, and needs no empty text node. So it may stand among words. */
const stableComponents = new Set(['Text', 'Explained', 'Icon']);
/** Translators leave the content of these alone. In a component, a `title` is the tooltip of a picture. */
const skippedTags = new Set(['textarea', 'title']);
/** These show no HTML elements. */
const plainTags = new Set(['option', 'text', 'tspan']);

const isElement = (node: Node): node is Element =>
  node.type === 'RegularElement' || node.type === 'SvelteElement';

function fragmentsOf(node: Node): AST.Fragment[] {
  return Object.values(node).filter(
    (value: { type?: unknown } | null): value is AST.Fragment => value?.type === 'Fragment',
  );
}

function translateAttributeOf({ attributes }: Element | AST.Component): AST.Attribute | undefined {
  return attributes.find(
    (one): one is AST.Attribute => one.type === 'Attribute' && one.name === 'translate',
  );
}

/** The text of an attribute, or `undefined` if it is not a constant. */
function constantOf(attribute: Element['attributes'][number]): string | undefined {
  if (attribute.type !== 'Attribute') return undefined;
  if (attribute.value === true) return '';
  const parts = [attribute.value].flat();
  return parts.every((part) => part.type === 'Text')
    ? parts.map(({ data }) => data).join('')
    : undefined;
}

function codeOf({ expression }: AST.ExpressionTag | AST.KeyBlock, { source }: Scope): string {
  const { start, end } = expression as unknown as AST.BaseNode;
  return source.slice(start, end);
}

const isKeyed = (node: Node, scope: Scope): boolean =>
  node.type === 'ExpressionTag' && scope.keys.includes(codeOf(node, scope));

const hasWords = (node: Node, scope: Scope): boolean =>
  node.type === 'Text' ? /\p{L}/u.test(node.data) : isKeyed(node, scope);

/** Whether Svelte never touches `node` again, so that a copy may take its place. */
function isConstant(node: Node, scope: Scope): boolean {
  if (node.type !== 'RegularElement')
    return node.type === 'Text' || node.type === 'Comment' || isKeyed(node, scope);
  return (
    node.attributes.every((attribute) => constantOf(attribute) !== undefined) &&
    node.fragment.nodes.every((child) => isConstant(child, scope))
  );
}

/** Whether `node` still works after a translator has rewritten an element around it. */
function isStable(node: Node, scope: Scope): boolean {
  if (node.type === 'Component') return stableComponents.has(node.name);
  if (!isElement(node)) return isConstant(node, scope);
  const mayBeCopied =
    /^(em|i|svelte:element)$/.test(node.name) ||
    (translateAttributeOf(node) && !/^(a|button|input|select|textarea)$/.test(node.name));
  if (mayBeCopied) return isConstant(node, scope);
  return node.fragment.nodes.every((child) => isStable(child, scope));
}

/** `parent` is the node whose content `nodes` are, or `null` at the top of a component. */
function* violationsIn(
  nodes: readonly Node[],
  parent: Node | null,
  scope: Scope,
): Generator<TranslationViolation> {
  for (const node of nodes) {
    const rule = scope.isTranslated ? brokenRule(node, parent, scope) : null;
    if (rule) yield { rule, start: node.start };
    if ('name' in node && skippedTags.has(node.name)) continue;
    for (const fragment of fragmentsOf(node))
      yield* violationsIn(fragment.nodes, node, scopeWithin(node, scope));
  }
}

function brokenRule(
  node: Node,
  parent: Node | null,
  scope: Scope,
): TranslationViolation['rule'] | null {
  if (node.type === 'Component' && parent && isElement(parent) && plainTags.has(parent.name))
    return 'plain';
  if (!hasWords(node, scope)) return node.type === 'ExpressionTag' ? 'expression' : null;
  if (!parent || !isElement(parent)) return 'loose';
  if (!parent.fragment.nodes.every((one) => isStable(one, scope))) return 'mixed';
  const hasName = node.type === 'Text' && hasOwnVerbatimWord(node.data);
  return hasName ? 'verbatim' : null;
}

function scopeWithin(node: Node, scope: Scope): Scope {
  if (node.type === 'KeyBlock') return { ...scope, keys: [...scope.keys, codeOf(node, scope)] };
  // These may give the name in a key another meaning.
  if (node.type === 'EachBlock' || node.type === 'SnippetBlock') return { ...scope, keys: [] };
  // A component that takes `translate` gives it to the element around its children.
  const attribute = (isElement(node) || node.type === 'Component') && translateAttributeOf(node);
  return attribute ? { ...scope, isTranslated: constantOf(attribute) !== 'no' } : scope;
}

/** In the order of `source`, the text of one component. Throws if Svelte cannot parse it. */
export function translationViolations(source: string): TranslationViolation[] {
  const { nodes } = parse(source, { modern: true }).fragment;
  return [...violationsIn(nodes, null, { source, isTranslated: true, keys: [] })];
}
