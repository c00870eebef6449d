/** Finds the declaration that a name in a file refers to. */
import type { AnyNode } from 'acorn';
import { childrenOf } from '#runtime/sandbox/instrument.ts';

/** One declared name. */
export interface Binding {
  readonly name: string;
  readonly kind: 'constant' | 'variable' | 'parameter' | 'function';
  /** The node whose scope has the name: the program, a function, a block or a loop. */
  readonly scope: AnyNode;
}

export const isFunctionNode = ({ type }: AnyNode): boolean => type.includes('Function');

/** The names that a pattern such as `{ a, b: [c] }` declares or assigns. */
export function namesInPattern(pattern: AnyNode | null | undefined): string[] {
  if (pattern?.type === 'Identifier') return [pattern.name];
  if (pattern?.type === 'ObjectPattern') return pattern.properties.flatMap(namesInPattern);
  if (pattern?.type === 'ArrayPattern') return pattern.elements.flatMap(namesInPattern);
  if (pattern?.type === 'Property') return namesInPattern(pattern.value);
  if (pattern?.type === 'AssignmentPattern') return namesInPattern(pattern.left);
  return pattern?.type === 'RestElement' ? namesInPattern(pattern.argument) : [];
}

/** `node` and all nodes below it, without the insides of functions. */
export function nodesWithin(node: AnyNode): AnyNode[] {
  if (isFunctionNode(node)) return [node];
  return [node, ...childrenOf(node).flatMap(({ child }) => nodesWithin(child))];
}

function declaredBy(node: AnyNode, scope: AnyNode): Binding[] {
  if (node.type === 'VariableDeclaration') {
    const kind = node.kind === 'const' ? 'constant' : 'variable';
    const names = node.declarations.flatMap(({ id }) => namesInPattern(id));
    return names.map((name) => ({ name, kind, scope }));
  }
  if (node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') {
    // Treat a class as a constant and not as a function, because its static fields can hold state.
    const kind = node.type === 'ClassDeclaration' ? 'constant' : 'function';
    return namesInPattern(node.id).map((name) => ({ name, kind, scope }));
  }
  const isTransparent = node.type.startsWith('Export') || node.type === 'SwitchCase';
  return isTransparent ? childrenOf(node).flatMap(({ child }) => declaredBy(child, scope)) : [];
}

const isVar = (node: AnyNode): boolean =>
  node.type === 'VariableDeclaration' && node.kind === 'var';

/** The names that are declared in the scope of this node, in source order. Most nodes declare none. */
export function bindingsOf(scope: AnyNode): Binding[] {
  if (scope.type.startsWith('Export') || scope.type === 'SwitchCase') return [];
  const children = childrenOf(scope).map(({ child }) => child);
  const hasVars = scope.type === 'Program' || isFunctionNode(scope);
  const vars = hasVars ? children.flatMap(nodesWithin).filter(isVar) : [];
  const declarations = [...children.filter((child) => !isVar(child)), ...vars];
  const parameters = [
    ...('params' in scope ? scope.params : []),
    scope.type === 'CatchClause' ? scope.param : null,
  ].flatMap(namesInPattern);
  return [
    ...parameters.map((name): Binding => ({ name, kind: 'parameter', scope })),
    ...declarations.sort((a, b) => a.start - b.start).flatMap((node) => declaredBy(node, scope)),
  ];
}
