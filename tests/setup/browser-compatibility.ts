/** Finds the browser's features that code and styles use, and asks MDN's data since when browsers have them. */
import { createRequire } from 'node:module';
import type { CompatData, CompatStatement, Identifier } from '@mdn/browser-compat-data/types';
import { parse } from 'svelte/compiler';
import ts from 'typescript';
import { projectRoot } from '#cli/setup/files.mjs';
import { syntaxNodesOf, type ParsedSource } from './parsed-sources.ts';

const data = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData;

export const supportedBrowsers = ['chrome', 'firefox', 'safari'] as const;
export type BrowserName = (typeof supportedBrowsers)[number];

export interface BrowserFeature {
  /** Such as `Array.prototype.at`, `Object.hasOwn`, `:has` or `text-wrap: pretty`. */
  readonly name: string;
  readonly compat: CompatStatement;
}

export interface BrowserFeatureUse extends BrowserFeature {
  readonly path: string;
  readonly isFunction: boolean;
}

/** The first version that has the feature without a flag or a prefix; `Infinity` if there is none. */
export function firstSupportedVersion({ compat }: BrowserFeature, browser: BrowserName): number {
  const versions = [compat.support[browser] ?? []]
    .flat()
    .filter(({ flags, prefix, alternative_name }) => !flags && !prefix && !alternative_name)
    .map(({ version_added }) => parseFloat(String(version_added).replace('≤', '')) || Infinity);
  return Math.min(...versions);
}

/** Whether one of the browsers got the feature in `year` or later. */
export const isFeatureAddedSince = (feature: BrowserFeature, year: number): boolean =>
  supportedBrowsers.some((browser) => {
    const release = data.browsers[browser].releases[firstSupportedVersion(feature, browser)];
    return parseInt(release?.release_date ?? '') >= year;
  });

const featureIf = (name: string, entry: Identifier | undefined): BrowserFeature[] =>
  entry?.__compat ? [{ name, compat: entry.__compat }] : [];

/** The feature at a path such as `Array.prototype.at`, if the data has it. */
export function builtInFeatures(name: string): BrowserFeature[] {
  const builtins = data.javascript['builtins'];
  const [first = '', ...rest] = name.split('.');
  const owner = builtins?.[first] ?? builtins?.['Intl']?.[first] ?? data.api[first];
  const member = rest.at(-1);
  if (member === undefined) return featureIf(name, owner ?? data.api['Window']?.[first]);
  const asStatic = rest.length === 1 ? owner?.[`${member}_static`] : undefined;
  const inherited = /\dArray$/.test(first) ? builtins?.['TypedArray']?.[member] : undefined;
  return featureIf(name, asStatic ?? owner?.[member] ?? inherited);
}

/** The outermost expressions under `node`, which is a part of the syntax tree of the component `text`. */
function expressionsUnder(node: unknown, text: string): string[] {
  if (typeof node !== 'object' || node === null) return [];
  const { type, start, end } = node as { type?: string; start?: number; end?: number };
  if (type?.endsWith('Expression')) return [text.slice(start, end)];
  return Object.values(node).flatMap((child) => expressionsUnder(child, text));
}

/** A component's code includes the expressions in its markup. The variables of its blocks have no type there. */
function codeOf({ path, text, tree }: ParsedSource): string {
  if (!path.endsWith('.svelte')) return text;
  const expressions = expressionsUnder(parse(text, { modern: true }).fragment, text);
  return [tree.text, ...expressions.map((expression) => `(${expression})`)].join(';\n');
}

/** A program of `sources` and their imports. It knows the newest built-ins, and none of Node's. */
function programOf(sources: readonly ParsedSource[]): ts.Program {
  const options: ts.CompilerOptions = {
    lib: ['lib.esnext.d.ts', 'lib.dom.d.ts'],
    types: ['svelte'],
    module: ts.ModuleKind.Preserve,
  };
  const trees = new Map(sources.map((source) => [programPath(source.path), codeOf(source)]));
  const host = ts.createCompilerHost(options, true);
  host.readFile = (path) => trees.get(path) ?? ts.sys.readFile(path);
  return ts.createProgram([...trees.keys()], options, host);
}

/** TypeScript takes only the extensions that it knows, and paths with forward slashes. */
const programPath = (path: string): string =>
  ts.sys
    .resolvePath(`${projectRoot}/${path.replace(/\.svelte$/, '.script.ts')}`)
    .replaceAll('\\', '/');

/** The paths that `node` may stand for, the likeliest first. TypeScript declares some members in mixins. */
function pathsOf(node: ts.Identifier, declaration: ts.Node, checker: ts.TypeChecker): string[] {
  const { parent } = node;
  if (!ts.isPropertyAccessExpression(parent) || parent.name !== node) return [node.text];
  if (/^(window|globalThis|self)$/.test(parent.expression.getText())) return [node.text];
  const type = checker.getTypeAtLocation(parent.expression).getNonNullableType();
  const declaredIn = ts.isInterfaceDeclaration(declaration.parent) && declaration.parent.name.text;
  const receivers = [type, ...(type.isClassOrInterface() ? (type.getBaseTypes() ?? []) : [])];
  const owners = [declaredIn || '', ...receivers.map((each) => each.getSymbol()?.name ?? '')];
  return [
    `${parent.expression.getText()}.${node.text}`,
    ...owners.map(
      (owner) => `${owner.replace(/^Readonly|(?<=.)Object$/, '')}.prototype.${node.text}`,
    ),
  ];
}

const isInType = (node: ts.Node): boolean =>
  ts.findAncestor(node, ts.isPartOfTypeNode) !== undefined;

/** Each use of a global, or of a member of a built-in class. */
export function builtInUsesIn(sources: readonly ParsedSource[]): BrowserFeatureUse[] {
  const program = programOf(sources);
  const checker = program.getTypeChecker();
  const usesAt = (node: ts.Node, path: string): BrowserFeatureUse[] => {
    if (!ts.isIdentifier(node)) return [];
    const declaration = checker.getSymbolAtLocation(node)?.declarations?.[0];
    if (!declaration || !program.isSourceFileDefaultLibrary(declaration.getSourceFile())) return [];
    if (isInType(node)) return [];
    const type = checker.getTypeAtLocation(node).getNonNullableType();
    const isFunction = type.getCallSignatures().length + type.getConstructSignatures().length > 0;
    const [feature] = pathsOf(node, declaration, checker).flatMap(builtInFeatures);
    return feature ? [{ ...feature, path, isFunction }] : [];
  };
  return sources.flatMap(({ path }) => {
    const tree = program.getSourceFile(programPath(path));
    if (!tree) throw new Error(`TypeScript has not read ${path}.`);
    return syntaxNodesOf(tree).flatMap((node) => usesAt(node, path));
  });
}

/** The properties, keywords, functions, units, pseudo-classes and at-rules in `css`. */
export function cssFeaturesIn(css: string): BrowserFeature[] {
  const { properties, selectors, types, 'at-rules': atRules } = data.css;
  const code = css.replace(/\/\*.*?\*\//gs, '');
  const words = (text: string, pattern: RegExp): string[] => text.match(pattern) ?? [];
  const functionOf = (name: string) => types?.[name] ?? types?.['color']?.[name];
  const declarations = [...code.matchAll(/([a-z-]+): ([^;{}]+)/g)];
  return [
    ...words(code, /(?<=@)[a-z-]+/g).flatMap((name) => featureIf(`@${name}`, atRules?.[name])),
    ...words(code, /(?<=:)[a-z-]+/g).flatMap((name) => featureIf(`:${name}`, selectors?.[name])),
    ...declarations.flatMap(([, property = '', value = '']) => [
      ...featureIf(property, properties?.[property]),
      ...words(value, /[a-z-]+/g).flatMap((word) =>
        featureIf(`${property}: ${word}`, properties?.[property]?.[word]),
      ),
      ...words(value, /[a-z-]+(?=\()/g).flatMap((name) => featureIf(`${name}()`, functionOf(name))),
      ...words(value, /(?<=\d)[a-z]+/g).flatMap((unit) =>
        featureIf(unit, types?.['length']?.[unit]),
      ),
    ]),
  ];
}
