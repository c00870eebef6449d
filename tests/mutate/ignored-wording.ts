/** What is only wording for people, and so is not changed. A test that pinned it would state no rule. */

export const ignoredWordingNote =
  'Left out as wording: reasons.ts; tables of the types Terms and LetterMeaning; texts with two words in a row;\n' +
  'the texts and the rule, activity and groupLabel of an event; lists and objects that hold nothing but such texts.';

/** The parts of Babel's syntax tree that we read. */
interface Syntax {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly name?: string;
  readonly value?: unknown;
  readonly key?: Syntax;
  readonly id?: Syntax;
  readonly callee?: Syntax;
  readonly typeAnnotation?: Syntax;
  readonly returnType?: Syntax;
  readonly quasis?: readonly { readonly value: { readonly raw: string } }[];
  readonly properties?: readonly Syntax[];
  readonly elements?: readonly Syntax[];
}

export interface SyntaxPath {
  readonly node: Syntax;
  readonly parent: Syntax;
  readonly hub: { getCode(): string; readonly file: { readonly opts: { filename: string } } };
}

/** The functions of `contract/display/events.ts` whose texts are parts of a sentence. */
const sayers = new Set(['event', 'countField', 'booleanField', 'optionalField', 'replicasField']);
const eventLabels = new Set(['rule', 'activity', 'groupLabel']);

export function isWordingNode({ node, parent, hub }: SyntaxPath): boolean {
  const file = hub.file.opts.filename;
  if (file.endsWith('/reasons.ts')) return true;
  const type = node.id?.typeAnnotation ?? node.returnType;
  if (type && /\b(Terms|LetterMeaning)\b/.test(hub.getCode().slice(type.start, type.end))) {
    return true;
  }
  if (!file.endsWith('/events.ts')) return isSentences(node);
  if (node.type === 'StringLiteral' && sayers.has(parent.callee?.name ?? '')) return true;
  return isLabels(node) || isSentences(node);
}

function isLabels(node: Syntax): boolean {
  if (node.type === 'ObjectProperty') return eventLabels.has(node.key?.name ?? '');
  return node.type === 'ObjectExpression' && holdsOnly(node.properties, isLabels);
}

function isSentences(node: Syntax): boolean {
  switch (node.type) {
    case 'StringLiteral':
      return hasTwoWords(String(node.value));
    case 'TemplateLiteral':
      return node.quasis?.some(({ value }) => hasTwoWords(value.raw)) ?? false;
    case 'ObjectProperty':
      return isSentences(node.value as Syntax);
    case 'ObjectExpression':
    case 'ArrayExpression':
      return holdsOnly(node.properties ?? node.elements, isSentences);
    default:
      return false;
  }
}

const hasTwoWords = (text: string): boolean => /[\p{L}}][,:;.]? [\p{L}{]/u.test(text);

function holdsOnly(parts: readonly Syntax[] = [], is: (part: Syntax) => boolean): boolean {
  return parts.length > 0 && parts.every(is);
}
