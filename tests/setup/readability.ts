/** Checks that keep the code easy to read: nothing is squeezed, a name has one meaning, and comments say something. */
import ts from 'typescript';
import { findingAt, syntaxNodesOf, type ParsedSource } from './parsed-sources.ts';

/** `[a, b] = [b, a]` swaps two values, which separate assignments cannot do. */
function isSwap(left: ts.ArrayLiteralExpression, right: ts.ArrayLiteralExpression): boolean {
  const first = left.elements[0]?.getText();
  return first !== undefined && (right.elements[1]?.getText().startsWith(first) ?? false);
}

function isSqueezed(node: ts.Node): boolean {
  if (ts.isSpreadAssignment(node)) return ts.isObjectLiteralExpression(node.expression);
  if (ts.isVariableDeclaration(node)) {
    const { name, initializer } = node;
    if (!ts.isArrayBindingPattern(name) || !initializer) return false;
    if (!ts.isArrayLiteralExpression(initializer)) return false;
    return !initializer.elements.some(ts.isSpreadElement);
  }
  if (!ts.isBinaryExpression(node)) return false;
  const { left, right } = node;
  if (!ts.isArrayLiteralExpression(left) || !ts.isArrayLiteralExpression(right)) return false;
  return !isSwap(left, right);
}

/** Fields, declarations and assignments that share a line only to be short. */
export function crowdedLineFindings(source: ParsedSource): string[] {
  return syntaxNodesOf(source.tree)
    .filter(isSqueezed)
    .map((node) => findingAt(source, node, 'squeezed'));
}

const isProduct = (path: string): boolean => !path.startsWith('tests/');

function* exportedNames({ tree }: ParsedSource): Generator<string> {
  for (const statement of tree.statements) {
    const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
    if (!modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) continue;
    const declarations = ts.isVariableStatement(statement)
      ? statement.declarationList.declarations
      : [statement as ts.DeclarationStatement];
    for (const { name } of declarations) {
      if (name) yield name.getText();
    }
  }
}

/**
 * A protocol, and a layer that some protocols share, uses the names of its paper: each has its own `Vote` and `send`.
 * So has each variant of HotStuff, because all three implement one set of rules. All other code shares one set of names.
 */
function namespaceOf(path: string): string {
  if (/^protocols\/hotstuff\/(basic|chained|jolteon)\.ts$/.test(path)) return path;
  const own = /^(src\/lib\/ui\/cluster\/)?protocols\/(?!shared\/)[^/]+\//;
  const layer = /^protocols\/shared\/(?!contract\/|kit\/|client\/|checking\/)[^/]+\//;
  const program = /^src\/lib\/features\/[^/]+\/program\//;
  return (own.exec(path) ?? layer.exec(path) ?? program.exec(path))?.[0] ?? '';
}

/** Names that several files of one namespace export. */
export function ambiguousNames(sources: readonly ParsedSource[]): string[] {
  const files = new Map<string, Set<string>>();
  // The router dictates what the files of routes export.
  const own = sources.filter(({ path }) => isProduct(path) && !path.startsWith('src/routes/'));
  for (const source of own.filter(({ path }) => path.endsWith('.ts'))) {
    for (const name of exportedNames(source)) {
      const key = namespaceOf(source.path) + name;
      files.set(key, (files.get(key) ?? new Set()).add(source.path));
    }
  }
  return [...files]
    .filter(([, paths]) => paths.size > 1)
    .map(([name, paths]) => `${name}: ${[...paths].join(', ')}`);
}

const isProtocol = (path: string): boolean => path.startsWith('protocols/');

/** The number of a rule, an invariant, a scenario or a lie: `K2`, `HBR12`, `TMI7`. */
const ruleNumbers = /\b[A-Z]{1,4}\d+[a-z]?\b/g;

/** A place in a paper, or the words that say that the paper has no such place. A rule's number alone is no source. */
const citation =
  /§ ?[\dIVX]|\b(figures?|algorithms?|lines?|steps?|phases?|tables?) \d|\bour addition\b|\bnot in the paper\b/i;

const sentenceWordsMin = 6;

/** The text of a comment on one line, without its slashes and stars. */
function proseOf(comment: string): string {
  return comment
    .replace(/^\/\*+|\*\/$|^\s*(\/\/|\*(?!\/))/gm, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** The words of a text. Numbers of rules, and what stands in brackets, do not count. */
function wordsIn(text: string): string[] {
  const plain = text.replace(/\([^)]*\)/g, '').replace(ruleNumbers, '');
  return plain.match(/\p{L}[\p{L}’'-]*/gu) ?? [];
}

/** The node that carries the docstring if `node` declares a handler: a function or a method named `on…`. */
function handlerAt(node: ts.Node): ts.Node | null {
  const isHandlerName = (name: ts.Node | undefined) => /^#?on[A-Z]/.test(name?.getText() ?? '');
  if (ts.isFunctionDeclaration(node)) return isHandlerName(node.name) ? node : null;
  // The method of an object literal implements an interface, and the docstring stands there.
  if (ts.isMethodDeclaration(node) && ts.isClassLike(node.parent)) {
    return isHandlerName(node.name) ? node : null;
  }
  if (!ts.isVariableDeclaration(node) || !isHandlerName(node.name)) return null;
  return node.initializer && ts.isFunctionLike(node.initializer) ? node.parent.parent : null;
}

/** Handlers of protocols that do not say what they do, or where that comes from. Code for tests has no paper to cite. */
export function handlerFindings(source: ParsedSource): string[] {
  if (!isProtocol(source.path)) return [];
  const needsCitation = !/\/(faults|checking)[/.]/.test(source.path);
  const findings: string[] = [];
  for (const node of syntaxNodesOf(source.tree)) {
    const handler = handlerAt(node);
    if (!handler) continue;
    const comment = ts.getJSDocCommentsAndTags(handler).at(-1)?.getText() ?? '';
    const [docstring = ''] = proseOf(comment).split('@param');
    const sentences = docstring.split(/\.\s+(?=\p{Lu})/u);
    if (!sentences.some((sentence) => wordsIn(sentence).length >= sentenceWordsMin)) {
      findings.push(findingAt(source, node, 'say in a sentence what this handler does'));
    }
    if (needsCitation && !citation.test(docstring)) {
      findings.push(
        findingAt(source, node, 'cite the paper (§4.2, Figure 2), or write "Our addition"'),
      );
    }
  }
  return findings;
}

/** Comments in protocols that consist only of numbers of rules, which the reader would have to look up. */
export function ruleIdOnlyCommentFindings(source: ParsedSource): string[] {
  if (!isProtocol(source.path)) return [];
  const findings: string[] = [];
  // A line comment that follows another one only ends its sentence.
  const comments = /\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*(?:\n\s*\/\/.*)*/g;
  for (const match of source.text.matchAll(comments)) {
    const text = proseOf(match[0]);
    const rest = text.replace(ruleNumbers, '');
    if (rest === text || /\p{L}/u.test(rest.replace(/\b(and|or|to|see)\b/gi, ''))) continue;
    const { line } = source.tree.getLineAndCharacterOfPosition(match.index);
    findings.push(`${source.path}:${line + 1} only numbers of rules: ${text}`);
  }
  return findings;
}
