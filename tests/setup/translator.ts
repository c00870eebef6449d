/**
 * Imitates what the translators of browsers do to a page (src/lib/ui/base/translation/README.md). Its language is English in
 * other letters, with words that are 40 % longer, so a test can read it back. These functions run in the page.
 */

export type TranslatorEngine = 'Chrome' | 'Edge' | 'Firefox' | 'Safari';
export const translatorEngines: readonly TranslatorEngine[] = [
  'Chrome',
  'Edge',
  'Firefox',
  'Safari',
];

export interface Translator {
  /** Every text that it was given, oldest first; without attributes. */
  readonly given: readonly string[];
  /** Translates what is new. It does so by itself, a moment after each change. */
  readonly translate: () => void;
  readonly stop: () => void;
}

interface Memory {
  /** Nodes whose text it has written. */
  readonly done: WeakSet<Node>;
  readonly given: string[];
}

/** A to Z and a to z become letters of the Cyrillic alphabet; `ъ` pads a word. */
function foreign(text: string): string {
  return text.replace(/[a-z]+/gi, (word) => {
    const codes = [...word].map((letter) => letter.charCodeAt(0) + 0x3cf);
    return String.fromCharCode(...codes) + 'ъ'.repeat(Math.round(0.4 * word.length));
  });
}

function english(text: string): string {
  const letterOf = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) - 0x3cf);
  return text.replaceAll('ъ', '').replace(/[А-щ]/g, letterOf);
}

/** What `node` says, in English and in its first order. */
export function readBack(node: Node): string {
  if (node instanceof Text) return english(node.data);
  if (!(node instanceof Element) || node.matches('noscript, script, style')) return '';
  const children = [...node.childNodes];
  const isReversed = node.querySelector(':scope > font.reversed') !== null;
  return (isReversed ? children.reverse() : children).map(readBack).join('');
}

function isNew(node: Node, { done }: Memory): node is Text {
  return node instanceof Text && /[a-z]/i.test(node.data) && !done.has(node);
}

function translated(text: string, { done, given }: Memory, node = new Text()): Text {
  given.push(text);
  node.data = foreign(text);
  done.add(node);
  return node;
}

function fontAround(...nodes: Node[]): HTMLElement {
  const font = document.createElement('font');
  font.append(...nodes);
  return font;
}

function isPhrase(node: Node): boolean {
  return !(node instanceof Element) || node.matches('a, b, code, em, font, i, span, strong');
}

/** Merges neighbours, which also removes empty nodes. Puts each text into two fonts. Changes the order. */
function likeChrome(parent: Element, memory: Memory): void {
  parent.normalize();
  for (const node of [...parent.childNodes]) {
    if (isNew(node, memory))
      node.replaceWith(fontAround(fontAround(translated(node.data, memory))));
  }
  if (![...parent.childNodes].every(isPhrase)) return;
  parent.append(...[...parent.childNodes].reverse());
  parent.querySelector(':scope > font')?.classList.add('reversed');
}

/** Moves a text into one font together with its inline elements. */
function likeEdge(parent: Element, memory: Memory): void {
  for (const node of [...parent.childNodes]) {
    if (isNew(node, memory)) node.replaceWith(translated(node.data, memory));
  }
  if ([...parent.childNodes].every(isPhrase) && getComputedStyle(parent).display === 'block') {
    parent.append(fontAround(...parent.childNodes));
  }
}

/** Takes all children out, and writes the texts into the first text nodes. The others, and comments, do not return. */
function likeFirefox(parent: Element, memory: Memory): void {
  const children = [...parent.childNodes];
  const free = children.filter((node) => node instanceof Text);
  const pieces: (string | Element)[] = [];
  for (const node of children) {
    node.remove();
    if (node instanceof Element) pieces.push(node);
    if (!(node instanceof Text) || node.data === '') continue;
    pieces.push((typeof pieces.at(-1) === 'string' ? (pieces.pop() as string) : '') + node.data);
  }
  for (const piece of pieces) {
    parent.append(typeof piece === 'string' ? translated(piece, memory, free.shift()) : piece);
  }
}

/** Makes new text nodes. The words of an emphasis move out of it, and other inline elements are copied. */
function likeSafari(parent: Element, memory: Memory): void {
  for (const node of [...parent.childNodes]) {
    if (isNew(node, memory)) node.replaceWith(translated(node.data, memory));
    if (!(node instanceof HTMLElement)) continue;
    if (node.matches('b, strong') && node.translate && node.childElementCount === 0) {
      node.before(translated(node.textContent, memory));
      node.replaceChildren();
    } else if (node.matches('em, i, [translate=no]:not(a, button, input, select)')) {
      if (isPhrase(node)) node.replaceWith(node.cloneNode(true));
    }
  }
}

function translateAttributes(element: Element): void {
  for (const name of ['aria-label', 'title', 'placeholder', 'alt']) {
    const text = element.getAttribute(name) ?? '';
    if (/[a-z]/i.test(text)) element.setAttribute(name, foreign(text));
  }
}

export function startTranslator(engine: TranslatorEngine, root: Element): Translator {
  const memory: Memory = { done: new WeakSet(), given: [] };
  document.documentElement.lang = `x-${engine}`;
  const like = { Chrome: likeChrome, Edge: likeEdge, Firefox: likeFirefox, Safari: likeSafari };
  const visit = (element: Element): void => {
    if (element.matches('[translate=no], noscript, script, style')) return;
    translateAttributes(element);
    const isSeen = element instanceof HTMLElement && !element.matches('textarea');
    if (isSeen && [...element.childNodes].some((node) => isNew(node, memory))) {
      like[element.matches('option') ? 'Safari' : engine](element, memory);
    }
    for (const child of [...element.children]) visit(child);
  };
  let due: ReturnType<typeof setTimeout> | undefined;
  const translate = (): void => {
    clearTimeout(due);
    due = undefined;
    visit(root);
  };
  const observer = new MutationObserver(() => (due ??= setTimeout(translate, 50)));
  observer.observe(root, { subtree: true, childList: true, characterData: true });
  translate();
  const stop = (): void => {
    observer.disconnect();
    clearTimeout(due);
  };
  return { given: memory.given, translate, stop };
}

/** Defines `readBack` and `startTranslator` in a page that cannot import this file. */
export const translatorScript = `{
  ${[foreign, english, readBack, isNew, translated, fontAround, isPhrase, translateAttributes].join('\n')}
  ${[likeChrome, likeEdge, likeFirefox, likeSafari, startTranslator].join('\n')}
  void Object.assign(globalThis, { readBack, startTranslator });
}`;
