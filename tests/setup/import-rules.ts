/** Defines which folder may import which, and how an import is written. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import ts from 'typescript';
import { findingAt, syntaxNodesOf, type ParsedSource } from './parsed-sources.ts';

/**
 * A file may import from its own folder in this table, and from the lines above it. Folders on one line do not import
 * each other. `*` stands for each subfolder. Files outside the table, such as tests, may import everything.
 */
const layers = [
  ['protocols/shared/'],
  ['protocols/*/'],
  ['protocols/', 'signaling/'],
  ['src/lib/runtime/controls/'],
  ['src/lib/runtime/host/'],
  ['src/lib/runtime/version/'],
  ['src/lib/runtime/budget/'],
  ['src/lib/runtime/sandbox/'],
  ['src/lib/runtime/lie/'],
  ['src/lib/runtime/simulator/'],
  ['src/lib/runtime/platform/'],
  ['src/lib/runtime/hall/'],
  ['src/lib/runtime/mesh/'],
  ['src/lib/runtime/tab/'],
  ['src/lib/runtime/room/'],
  ['src/lib/runtime/groups/'],
  ['src/lib/runtime/connection/'],
  ['src/lib/runtime/replay/'],
  ['src/lib/ui/base/'],
  ['src/lib/ui/cluster/'],
  ['src/lib/ui/panels/'],
  ['src/lib/ui/screens/'],
  ['src/lib/features/printer/', 'src/lib/features/banks/', 'src/lib/features/own-code/'],
  ['src/lib/features/workshop/'],
  ['src/lib/features/reference/'],
  ['src/lib/app/'],
  ['src/'],
];

/** Imports that the layers would allow, but that are forbidden all the same. */
const exceptions = [
  {
    from: /^src\/(?!lib\/runtime\/)/,
    to: /\/runtime\/room\/(session|session-options|connected-member)\.ts$/,
    why: 'the session is private to the runtime',
  },
  {
    from: /^src\/lib\/features\//,
    to: /\/runtime\/room\/(joined-room|entry\/room-entry|seats\/seats?)\.ts$/,
    why: 'a feature gets a RoomHandle',
  },
];

interface Layer {
  /** The folder, with `*` filled in. */
  readonly folder: string;
  readonly line: number;
}

/** The first folder of the table that holds `path`; `null` if none does. */
export function layerOf(path: string): Layer | null {
  for (const [line, folders] of layers.entries()) {
    for (const pattern of folders) {
      const folder = new RegExp(`^${pattern.replace('*', '[^/]+')}`).exec(path)?.[0];
      if (folder) return { folder, line };
    }
  }
  return null;
}

/** The protocol that a file belongs to, as its core or as its picture. Students' files need the runtime's help. */
function protocolOf(path: string): string | undefined {
  return /^(?:src\/lib\/ui\/cluster\/)?protocols\/(?!shared\/|own\/)([^/]+)\//.exec(path)?.[1];
}

/** Why `from` must not import `to`; `null` if it may. */
function importProblem(from: string, to: string): string | null {
  const importer = layerOf(from);
  if (!importer) return null;
  const imported = layerOf(to);
  if (!imported || (imported.folder !== importer.folder && imported.line >= importer.line)) {
    return `${importer.folder} imports ${to}`;
  }
  const exception = exceptions.find((rule) => rule.from.test(from) && rule.to.test(to));
  if (exception) return `imports ${to}, but ${exception.why}`;
  // So a new protocol costs one folder and one line in a registry.
  const mayKnowProtocols = from.endsWith('protocols/registry.ts') || from.includes('/features/');
  if (protocolOf(to) && protocolOf(to) !== protocolOf(from) && !mayKnowProtocols) {
    return `only a registry or a feature may import ${to}`;
  }
  return null;
}

/** Cores and the rules of signaling run in browsers and in Node. They may import only these packages. */
const portable = { files: /^(protocols|signaling\/rules)\//, packages: /^(valibot|@noble\/)/ };

const aliases = {
  '#protocols/': 'protocols/',
  '#signaling/': 'signaling/',
  '#runtime/': 'src/lib/runtime/',
  '#ui/': 'src/lib/ui/',
  '#features/': 'src/lib/features/',
  '#app/': 'src/lib/app/',
  '#cli/': 'src/cli/',
};

/** The path of an import specifier; `null` for a package. */
export function resolveImport(from: string, specifier: string): string | null {
  if (specifier === '#more-protocols') return 'protocols/more.ts';
  if (specifier.startsWith('$lib/')) return `src/lib/${specifier.slice('$lib/'.length)}`;
  for (const [alias, folder] of Object.entries(aliases)) {
    if (specifier.startsWith(alias)) return folder + specifier.slice(alias.length);
  }
  return specifier.startsWith('.') ? posix.join(posix.dirname(from), specifier) : null;
}

/** The folders whose subfolders are modules. The first that matches counts. */
const groups = [
  /^protocols\/(shared\/)?/,
  /^src\/lib\/ui\/cluster\/protocols\//,
  /^src\/lib\/(runtime|app|ui\/[^/]+|features\/[^/]+(\/ui)?)\//,
  /^src\/(lib\/)?/,
];

/** The module that a file belongs to, such as `protocols/raft/` or `src/lib/ui/cluster/stage/`. */
function moduleOf(path: string): string {
  const group = groups.map((pattern) => pattern.exec(path)?.[0]).find(Boolean) ?? '';
  return path.slice(0, Math.max(group.length, path.indexOf('/', group.length) + 1));
}

/** The one way to import `to` in `from`: relative inside a module, and by an alias across modules. */
function spellingOf(from: string, to: string): string {
  const found = Object.entries(aliases).find(([, folder]) => to.startsWith(folder));
  if (found && !to.startsWith(moduleOf(from))) return found[0] + to.slice(found[1].length);
  const relative = posix.relative(posix.dirname(from), to);
  return relative.startsWith('../') ? relative : `./${relative}`;
}

/** All imports of a file: static and dynamic ones, re-exports, and workers by URL. */
function* specifiersOf(source: ParsedSource): Generator<ts.StringLiteral> {
  for (const node of syntaxNodesOf(source.tree)) {
    if (!ts.isStringLiteral(node)) continue;
    const { parent } = node;
    const isImport = ts.isImportDeclaration(parent) || ts.isExportDeclaration(parent);
    const isType = ts.isLiteralTypeNode(parent) && ts.isImportTypeNode(parent.parent);
    const isCall =
      ts.isCallExpression(parent) && parent.expression.kind === ts.SyntaxKind.ImportKeyword;
    const isUrl =
      ts.isNewExpression(parent) &&
      parent.expression.getText(source.tree) === 'URL' &&
      parent.arguments?.[1]?.getText(source.tree) === 'import.meta.url' &&
      /\.(ts|js|svelte)$/.test(node.text);
    if (isImport || isType || isCall || isUrl) yield node;
  }
}

/** Forbidden imports. */
export function importFindings(source: ParsedSource): string[] {
  return [...specifiersOf(source)].flatMap((node) => {
    const path = resolveImport(source.path, node.text);
    const problem =
      path === null ? packageProblem(source.path, node.text) : importProblem(source.path, path);
    return problem ? [findingAt(source, node, problem)] : [];
  });
}

const manifest = JSON.parse(readFileSync('package.json', 'utf8')) as { devDependencies: object };
/** A production install lacks these packages. */
const devPackages = Object.keys(manifest.devDependencies);

function packageProblem(from: string, name: string): string | null {
  const isDevPackage = devPackages.some((dev) => `${name}/`.startsWith(`${dev}/`));
  if (isDevPackage && layerOf(from)) return `imports ${name}, a development dependency`;
  return portable.files.test(from) && !portable.packages.test(name) ? `imports ${name}` : null;
}

/** Imports that are spelt in another way than {@link spellingOf} says. The address of a worker is always relative. */
export function importSpellingFindings(source: ParsedSource): string[] {
  const findings: string[] = [];
  for (const node of specifiersOf(source)) {
    const path = resolveImport(source.path, node.text);
    if (path === null || node.text === '#more-protocols' || ts.isNewExpression(node.parent))
      continue;
    const spelling = spellingOf(source.path, path);
    if (node.text !== spelling) findings.push(findingAt(source, node, `write '${spelling}'`));
  }
  return findings;
}

/** The files that load before `source` runs. Only `import type` and `export type` load nothing: `import { type A }` does. */
function staticImportsOf({ path, tree }: ParsedSource): string[] {
  return tree.statements.flatMap((node) => {
    if (!ts.isImportDeclaration(node) && !ts.isExportDeclaration(node)) return [];
    const isType = ts.isImportDeclaration(node)
      ? node.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword
      : node.isTypeOnly;
    const specifier = node.moduleSpecifier;
    if (isType || !specifier || !ts.isStringLiteral(specifier)) return [];
    return resolveImport(path, specifier.text) ?? [];
  });
}

/**
 * Cycles of static imports, as `a.ts → b.ts → a.ts`: at least one for each group of files that import each other. A
 * component may import itself. Oxlint's `import/no-cycle` would miss a cycle through `import { type A }`.
 */
export function importCycles(sources: readonly ParsedSource[]): string[] {
  const importsOf = new Map(sources.map((source) => [source.path, staticImportsOf(source)]));
  const visited = new Set<string>();
  const cycles: string[] = [];
  const visit = (path: string, importers: readonly string[]): void => {
    const start = importers.indexOf(path);
    if (start >= 0) cycles.push([...importers.slice(start), path].join(' → '));
    if (visited.has(path)) return;
    visited.add(path);
    for (const next of importsOf.get(path) ?? []) {
      if (next !== path) visit(next, [...importers, path]);
    }
  };
  for (const path of importsOf.keys()) visit(path, []);
  return cycles;
}
