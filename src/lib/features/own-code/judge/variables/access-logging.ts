/**
 * Instruments a student's file to log each evaluated expression, with the variables and fields that it uses. Line
 * numbers do not change.
 */
import type { AnyNode, ClassBody, MemberExpression } from 'acorn';
import { childrenOf, isChangingMethod, isInChain } from '#runtime/sandbox/instrument.ts';
import type { ParsedSourceFile } from '#runtime/sandbox/parse.ts';
import { ScriptEditor } from '#runtime/sandbox/script-editor.ts';
import { type Binding, bindingsOf, isFunctionNode, namesInPattern, nodesWithin } from './scopes.ts';

/** The names of the global functions that the instrumented file calls. `inspecting-runtime.ts` defines them. */
export const loggingGlobals = {
  /** Logs a value at a site, and returns the value: `(site, value) => value`. */
  log: '$synodLog',
  /** Registers the file's top-level variables, each as a pair of its name and a getter function. */
  declare: '$synodDeclare',
  /** Registers a function that returns the private fields of a class instance, as pairs of name and value. */
  declarePrivate: '$synodDeclarePrivate',
} as const;

/** A whole expression, such as the test of an `if`, or the value of one field of an object. */
export interface ExpressionSite {
  readonly type: 'expression';
  /** The syntactic role of the expression. A `result` is the return value of a function. */
  readonly kind: 'statement' | 'condition' | 'loop' | 'result' | 'field';
  readonly line: number;
  /** The field's key, if the expression is the value of an object's field. */
  readonly key: string | null;
  /** Whether the expression is a single identifier, which only passes on a value that was computed elsewhere. */
  readonly isName: boolean;
  /** The names of all variables, functions and fields that occur in the expression. */
  readonly words: ReadonlySet<string>;
  /** The nearest condition or loop in the same function that decides whether the expression runs. */
  readonly guard: ExpressionSite | null;
  /** The function that contains the expression, or the program if it is at the top level. */
  readonly owner: AnyNode;
  readonly declares: readonly Binding[];
  /** The variables that the branches of this condition assign. They depend on the condition even if no branch runs. */
  readonly controls: readonly Binding[];
}

/** An instrumented place in the student's file. The access log refers to a site by its index in `sites`. */
export type LoggingSite =
  | ExpressionSite
  | { readonly type: 'end'; readonly of: ExpressionSite }
  /** An access to a variable. A read logs the variable's value. */
  | { readonly type: 'name'; readonly binding: Binding; readonly isWrite: boolean }
  /** An access to a field. It logs the object that has the field. */
  | {
      readonly type: 'member';
      /** The names of the accessed fields, or `null` for a computed access such as `object[key]`. */
      readonly keys: readonly string[] | null;
      readonly isWrite: boolean;
      /** The variable that holds the object, if the object is a plain identifier. */
      readonly binding: Binding | null;
    };

export interface LoggingFile {
  readonly script: string;
  readonly sites: readonly LoggingSite[];
  /** The top-level names that are declared with `const`. */
  readonly constants: ReadonlySet<string>;
}

interface Context {
  /** The enclosing scopes, the innermost first. */
  readonly scopes: readonly ReadonlyMap<string, Binding>[];
  readonly guard: ExpressionSite | null;
  readonly owner: AnyNode;
  /** How the node is used. A `target` is assigned, declared or deleted. Only a `value` can be wrapped in a call. */
  readonly role: 'value' | 'target' | 'callee';
}

/** The kind of an expression, by its position in the syntax tree. The key is `ParentType.field`. */
const expressionKinds: Readonly<Record<string, ExpressionSite['kind']>> = {
  'ExpressionStatement.expression': 'statement',
  'VariableDeclarator.init': 'statement',
  'PropertyDefinition.value': 'statement',
  'ThrowStatement.argument': 'statement',
  'IfStatement.test': 'condition',
  'SwitchStatement.discriminant': 'condition',
  'WhileStatement.test': 'loop',
  'DoWhileStatement.test': 'loop',
  'ForStatement.test': 'loop',
  'ForStatement.update': 'statement',
  'ForOfStatement.right': 'loop',
  'ForInStatement.right': 'loop',
  'ReturnStatement.argument': 'result',
  'ArrowFunctionExpression.body': 'result',
  'Property.value': 'field',
};

/** The fields of syntax nodes whose identifier does not refer to a variable. */
const nameFields = /^(key|property|label|meta|specifiers)$/;
const targetFields =
  /\.(id|params|param)$|^(Assignment|ForOf|ForIn)\w+\.left$|^UpdateExpression\.argument$/;
const patternFields = /^(ObjectPattern|ArrayPattern|RestElement|Property|ChainExpression)$/;

function roleOf(parent: AnyNode, field: string, { role }: Context): Context['role'] {
  if (field === 'callee' || field === 'tag') return 'callee';
  const isDeleted = parent.type === 'UnaryExpression' && parent.operator === 'delete';
  if (isDeleted || targetFields.test(`${parent.type}.${field}`)) return 'target';
  return patternFields.test(parent.type) && field !== 'key' ? role : 'value';
}

function nameOf(node: AnyNode): string | null {
  if (node.type === 'PrivateIdentifier') return `#${node.name}`;
  return node.type === 'Identifier' ? node.name : null;
}

function namesAssignedBy(node: AnyNode): string[] {
  if (node.type === 'AssignmentExpression') return namesInPattern(node.left);
  return node.type === 'UpdateExpression' ? namesInPattern(node.argument) : [];
}

/** The name or pattern that `parent` binds, if it is a variable declarator, a `for…of` or a `for…in` loop. */
function patternOf(parent: AnyNode): AnyNode | undefined {
  if (parent.type === 'VariableDeclarator') return parent.id;
  if (parent.type !== 'ForOfStatement' && parent.type !== 'ForInStatement') return undefined;
  return parent.left.type === 'VariableDeclaration' ? parent.left.declarations[0]?.id : parent.left;
}

const isJump = ({ type }: AnyNode): boolean => /^(Return|Break|Continue|Throw)Statement/.test(type);

function resolve(names: readonly string[], { scopes }: Context): Binding[] {
  return names
    .flatMap((name) => scopes.find((scope) => scope.has(name))?.get(name) ?? [])
    .filter(({ kind }) => kind !== 'function');
}

class Rewriter {
  readonly sites: LoggingSite[] = [];
  readonly editor: ScriptEditor;

  constructor(script: string) {
    this.editor = new ScriptEditor(script);
  }

  /**
   * Instruments the children of `node`.
   * @returns the condition that decides whether the statement after `node` runs
   */
  visit(node: AnyNode, outer: Context): ExpressionSite | null {
    const bindings = new Map(bindingsOf(node).map((binding) => [binding.name, binding]));
    const scopes = bindings.size > 0 ? [bindings, ...outer.scopes] : outer.scopes;
    const context = isFunctionNode(node)
      ? { ...outer, scopes, guard: null, owner: node }
      : { ...outer, scopes };
    const isComputed = 'computed' in node && node.computed;
    let { guard } = context;
    for (const { field, child } of childrenOf(node)) {
      // Do not wrap a constructor: `new A()` would become `new log(A)()`, which constructs `log`.
      const isConstructor = node.type === 'NewExpression' && field === 'callee';
      if (isConstructor || (nameFields.test(field) && !isComputed)) continue;
      const role = roleOf(node, field, context);
      const next = this.#visitChild(child, node, field, { ...context, guard, role });
      if (node.type !== 'IfStatement' || field === 'test') guard = next;
    }
    if (node.type === 'ClassBody') this.#declarePrivateFields(node);
    const canLeave = node.type === 'IfStatement' && nodesWithin(node).some(isJump);
    return canLeave ? guard : outer.guard;
  }

  #visitChild(node: AnyNode, parent: AnyNode, field: string, context: Context) {
    const expression = expressionSiteOf(node, parent, field, context);
    const accesses = [...destructuringSitesOf(parent, field), ...nameSitesOf(node, context)];
    const { log } = loggingGlobals;
    if (expression) {
      const start = this.#add(expression);
      const end = this.#add({ type: 'end', of: expression });
      const isShorthand = parent.type === 'Property' && parent.shorthand;
      this.editor.insert(node.start, isShorthand ? `${expression.key}:` : '');
      this.editor.insert(node.start, ` ${log}(${end},(${log}(${start}),`);
    }
    const [open, close] = node.type === 'SequenceExpression' ? ['(', ')'] : ['', ''];
    for (const site of accesses)
      this.editor.insert(node.start, ` ${log}(${this.#add(site)},${open}`);
    const guard =
      node.type === 'MemberExpression'
        ? this.#visitMember(node, context)
        : this.visit(node, context);
    this.editor.insert(node.end, `${close})`.repeat(accesses.length) + (expression ? '))' : ''));
    return expression?.kind === 'condition' || expression?.kind === 'loop' ? expression : guard;
  }

  #visitMember(node: MemberExpression, context: Context): ExpressionSite | null {
    const { object, property, computed } = node;
    const key = computed ? null : nameOf(property);
    const isChanging = context.role === 'callee' && isChangingMethod(key ?? '');
    // Do not wrap an object inside an optional chain, because the parentheses would end the chain.
    const isLogged = object.type !== 'Super' && !isInChain(object);
    const site: LoggingSite = {
      type: 'member',
      keys: key === null ? null : [key],
      isWrite: context.role === 'target' || isChanging,
      binding: resolve(namesInPattern(object), context)[0] ?? null,
    };
    const inner: Context = { ...context, role: 'value' };
    if (isLogged) this.editor.insert(object.start, ` ${loggingGlobals.log}(${this.#add(site)},(`);
    this.#visitChild(object, node, 'object', inner);
    if (isLogged) this.editor.insert(object.end, '))');
    if (computed) this.#visitChild(property, node, 'property', inner);
    return context.guard;
  }

  /** Adds a static block that exposes the private fields of a class, since only code inside the class can read them. */
  #declarePrivateFields({ body, end }: ClassBody): void {
    const names = body.flatMap((part) =>
      part.type === 'PropertyDefinition' && part.key.type === 'PrivateIdentifier' && !part.static
        ? `#${part.key.name}`
        : [],
    );
    if (names.length === 0) return;
    const pairs = names.map((name) => `['${name}',o.${name}]`);
    const read = `(o)=>${names.map((name) => `${name} in o`).join('&&')}?[${pairs.join()}]:[]`;
    this.editor.insert(end - 1, `;static{${loggingGlobals.declarePrivate}(${read})}`);
  }

  #add(site: LoggingSite): number {
    return this.sites.push(site) - 1;
  }
}

function expressionSiteOf(
  node: AnyNode,
  parent: AnyNode,
  field: string,
  context: Context,
): ExpressionSite | null {
  const kind = expressionKinds[`${parent.type}.${field}`];
  const isCode = isFunctionNode(node) || /^(ClassExpression|BlockStatement)$/.test(node.type);
  if (!kind || isCode || context.role !== 'value') return null;
  const controlled = kind === 'condition' ? nodesWithin(parent).flatMap(namesAssignedBy) : [];
  return {
    type: 'expression',
    kind,
    line: node.loc?.start.line ?? 1,
    key: parent.type === 'Property' ? nameOf(parent.key) : null,
    isName: node.type === 'Identifier',
    words: new Set(nodesWithin(node).flatMap((part) => nameOf(part) ?? [])),
    guard: context.guard,
    owner: context.owner,
    declares: resolve(namesInPattern(patternOf(parent)), context),
    controls: resolve([...new Set(controlled)], context),
  };
}

/** The logging site for a destructuring such as `const { a, b } = object`, which reads the fields `a` and `b`. */
function destructuringSitesOf(parent: AnyNode, field: string): LoggingSite[] {
  const pattern = field === 'init' ? patternOf(parent) : undefined;
  if (pattern?.type !== 'ObjectPattern') return [];
  const keys = pattern.properties.flatMap((part) => ('key' in part && nameOf(part.key)) || []);
  return [{ type: 'member', keys, isWrite: false, binding: null }];
}

function nameSitesOf(node: AnyNode, context: Context): LoggingSite[] {
  const sitesOf = (names: readonly string[], access: { readonly isWrite: boolean }) =>
    resolve(names, context).map((binding): LoggingSite => ({ type: 'name', binding, ...access }));
  if (node.type === 'Identifier')
    return context.role === 'value' ? sitesOf([node.name], { isWrite: false }) : [];
  return sitesOf(namesAssignedBy(node), { isWrite: true });
}

/** @param file must have been accepted by the sandbox, which limits its depth and so bounds the recursion here */
export function addAccessLogging({ script, tree }: ParsedSourceFile): LoggingFile {
  const rewriter = new Rewriter(script);
  rewriter.visit(tree, { scopes: [], guard: null, owner: tree, role: 'value' });
  const variables = bindingsOf(tree).filter(({ kind }) => kind !== 'function');
  const readers = [...new Set(variables.map(({ name }) => `['${name}',()=>${name}]`))];
  return {
    script: `${loggingGlobals.declare}([${readers.join()}]);${rewriter.editor.finish()}`,
    sites: rewriter.sites,
    constants: new Set(variables.flatMap(({ name, kind }) => (kind === 'constant' ? name : []))),
  };
}
