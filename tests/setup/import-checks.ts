/** The checks of imports that the lint rule (lint-plugin.mjs) cannot make. */
import ts from 'typescript';
import { resolveImport, specifierProblem } from './import-rules.mjs';
import { findingAt, syntaxNodesOf, type ParsedSource } from './parsed-sources.ts';

/** Wrong dynamic imports of a component. Oxlint does not read markup, such as `{#await import('…')}`. */
export function markupImportFindings(source: ParsedSource): string[] {
  if (!source.path.endsWith('.svelte')) return [];
  return syntaxNodesOf(source.tree)
    .filter(ts.isCallExpression)
    .filter((call) => call.expression.kind === ts.SyntaxKind.ImportKeyword)
    .flatMap((call) => call.arguments.filter(ts.isStringLiteral))
    .flatMap((node) => {
      const problem = specifierProblem(source.path, node.text);
      return problem ? [findingAt(source, node, problem)] : [];
    });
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
