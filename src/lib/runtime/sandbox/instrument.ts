/**
 * Instruments a file so that it records which lines run. Files always run instrumented, so they behave the same whether
 * or not the lines are read, and every failure has a line number.
 */
import type { AnyNode } from 'acorn';
import { FileError, type CoverageProbe } from '#protocols/shared/contract/sandbox.ts';
import { type ParsedSourceFile, nestedTooDeeplyText } from './parse.ts';
import { ScriptEditor } from './script-editor.ts';

/** In the script, item 0 of this array is the current line, and item n is 1 once the nth probe has run. */
export const lineMarksVariable = '$synodLines';
/** The name of the temporary variable that holds a call's result while the current line is restored. */
export const callResultVariable = '$synodResult';

export interface InstrumentedFile {
  /** The instrumented code, without `export`. It needs {@link lineMarksVariable} and {@link callResultVariable}. */
  readonly script: string;
  readonly lineCount: number;
  readonly probes: readonly CoverageProbe[];
  /** For each name of a variable or field, the lines that write to it. */
  readonly writers: ReadonlyMap<string, ReadonlySet<number>>;
}

/** The maximum depth of the syntax tree. Each `else if` adds a level. */
const depthMax = 150;
const changingMethods = /^(push|pop|shift|unshift|splice|sort|reverse|fill|copyWithin)$/;
/** The mutating methods of `Set`, `Map` and `Object`. */
const otherChangingMethods = /^(add|set|delete\w*|clear|assign|define\w+)$/;
const noImport = 'A file cannot import anything. All that it can use is there without an import.';
const noAsync =
  'A file cannot use async or await. Each function does its work at once, and returns.';

const lineOf = (node: AnyNode): number => node.loc?.start.line ?? 1;
const isNode = (value: unknown): value is AnyNode =>
  typeof (value as Partial<AnyNode> | null)?.type === 'string';

function refuseUnsupported(node: AnyNode): void {
  const { type } = node;
  const hasSource = 'source' in node && node.source !== null;
  if (hasSource || (type === 'MetaProperty' && node.meta.name === 'import')) {
    throw new FileError(noImport, lineOf(node));
  }
  if (
    type === 'AwaitExpression' ||
    ('async' in node && node.async) ||
    ('await' in node && node.await)
  ) {
    throw new FileError(noAsync, lineOf(node));
  }
  if (type === 'ExportDefaultDeclaration' && !('id' in node.declaration && node.declaration.id)) {
    throw new FileError('Declare each function by its name, without export default.', lineOf(node));
  }
}

/**
 * The names that an assignment to `target` writes to. For `saved.log[i].term` they are `saved` and `log`; `term` is
 * left out, because it would be mistaken for `saved.term`.
 */
function namesIn(target: AnyNode): string[] {
  if (target.type === 'Identifier') return [target.name];
  if (target.type === 'ArrayPattern') {
    return target.elements.flatMap((element) => (element ? namesIn(element) : []));
  }
  if (target.type !== 'MemberExpression') return [];
  const { object, property, computed } = target;
  const isOfItem = object.type === 'MemberExpression' && object.computed;
  return [...namesIn(object), ...(computed || isOfItem ? [] : namesIn(property))];
}

function namesWrittenBy(node: AnyNode): string[] {
  if (node.type === 'AssignmentExpression') return namesIn(node.left);
  if (node.type === 'UpdateExpression') return namesIn(node.argument);
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return [];
  const { object, property } = node.callee;
  return property.type === 'Identifier' && changingMethods.test(property.name)
    ? namesIn(object)
    : [];
}

/** Whether a built-in method of this name changes its object. */
export const isChangingMethod = (name: string): boolean =>
  changingMethods.test(name) || otherChangingMethods.test(name);

function isWriting(node: AnyNode): boolean {
  if (/^(Assignment|Update)Expression$/.test(node.type)) return true;
  if (node.type === 'UnaryExpression') return node.operator === 'delete';
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return false;
  const { property } = node.callee;
  return property.type === 'Identifier' && isChangingMethod(property.name);
}

/** How a probe is put before a node: `before`, the probe's code, `between`, the node, and `after`. */
interface Wrapper {
  readonly kind: CoverageProbe['kind'];
  readonly texts: readonly [before: string, between: string, after: string];
}

/** Chooses how to insert a probe before `node`, which is `parent[field]`. Returns `null` if it gets no probe. */
function wrapperOf(node: AnyNode, parent: AnyNode, field: string): Wrapper | null {
  const isStatement = /(Statement|Declaration)$/.test(node.type);
  if (isStatement) {
    const isSilent = /^(Block|Empty|Function)/.test(node.type) || node.type.startsWith('Export');
    const isInList = /^(Program|BlockStatement|StaticBlock|SwitchCase|Export)/.test(parent.type);
    // Insert no probe between a label and its loop, or in the header of a `for`, where no statement is allowed.
    if (isSilent || parent.type === 'LabeledStatement' || /^(init|left)$/.test(field)) return null;
    return { kind: 'statement', texts: isInList ? [';', ';', ''] : ['{', ';', '}'] };
  }
  const texts = ['(', ',', ')'] as const;
  const isLoopTest = field === 'test' && /^(While|DoWhile|For)Statement$/.test(parent.type);
  const isShortBody = field === 'body' && parent.type === 'ArrowFunctionExpression';
  if (isLoopTest || isShortBody) return { kind: 'statement', texts };
  const isOperand =
    (parent.type === 'ConditionalExpression' && field !== 'test') ||
    (parent.type === 'LogicalExpression' && field === 'right');
  return isOperand ? { kind: 'operand', texts } : null;
}

/** The nodes below `node` in the order of the text, each with the field that holds it. */
export function childrenOf(node: AnyNode): { readonly field: string; readonly child: AnyNode }[] {
  const children = Object.entries(node).flatMap(([field, value]) =>
    [value].flat().flatMap((child) => (isNode(child) ? [{ field, child }] : [])),
  );
  return children.sort((a, b) => a.child.start - b.child.start);
}

class Writer {
  readonly writers = new Map<string, Set<number>>();
  readonly probes: { -readonly [Key in keyof CoverageProbe]: CoverageProbe[Key] }[] = [];
  readonly editor: ScriptEditor;

  constructor(script: string) {
    this.editor = new ScriptEditor(script);
  }

  /**
   * Inserts probes into the subtree of `node`.
   * @param around the line of the enclosing statement, and the index of the enclosing probe
   */
  visit(node: AnyNode, depth: number, around: { line: number; probe: number }): void {
    const { line } = around;
    if (depth > depthMax) throw new FileError(nestedTooDeeplyText, lineOf(node));
    refuseUnsupported(node);
    const probe = this.probes[around.probe];
    if (probe && isWriting(node)) probe.isWriting = true;
    for (const name of namesWrittenBy(node)) {
      this.writers.set(name, (this.writers.get(name) ?? new Set<number>()).add(line));
    }
    if (node.type === 'ExportNamedDeclaration' || node.type === 'ExportDefaultDeclaration') {
      this.editor.replace(node.start, node.declaration?.start ?? node.end, ';');
    }
    for (const { field, child } of childrenOf(node)) {
      const wrapper = wrapperOf(child, node, field);
      const [before, after] = wrapper ? this.#addProbe(child, wrapper) : ['', ''];
      const childLine = wrapper?.kind === 'statement' ? lineOf(child) : line;
      const childProbe = wrapper ? this.probes.length - 1 : around.probe;
      // The callee overwrites the current line, so we restore it after the call. Calls in an optional chain are left
      // alone, because parentheses would break the chain.
      const isCall = child.type === 'CallExpression' && !isInChain(child);
      this.editor.insert(child.start, isCall ? `${before}(${callResultVariable}=` : before);
      this.visit(child, depth + 1, { line: childLine, probe: childProbe });
      this.editor.insert(
        child.end,
        isCall ? `,${lineMarksVariable}[0]=${childLine},${callResultVariable})${after}` : after,
      );
    }
  }

  /** @returns the text to put before and after `node` */
  #addProbe(node: AnyNode, { kind, texts: [before, between, after] }: Wrapper): [string, string] {
    const line = lineOf(node);
    const mark = `${lineMarksVariable}[${this.probes.push({ line, kind, isWriting: false })}]=1`;
    const code = kind === 'statement' ? `${lineMarksVariable}[0]=${line},${mark}` : mark;
    return [before + code + between, after];
  }
}

/** Whether this call or member access is part of an optional chain: a `?.` occurs at or before it. */
export function isInChain(node: AnyNode): boolean {
  let link = node;
  while (link.type === 'CallExpression' || link.type === 'MemberExpression') {
    if (link.optional) return true;
    link = link.type === 'CallExpression' ? link.callee : link.object;
  }
  return false;
}

/** @throws FileError for `import`, `async`, and code that is nested too deeply */
export function instrumentFile({ script, tree }: ParsedSourceFile): InstrumentedFile {
  const writer = new Writer(script);
  writer.visit(tree, 0, { line: 1, probe: -1 });
  return {
    script: writer.editor.finish(),
    lineCount: script.split('\n').length,
    probes: writer.probes,
    writers: writer.writers,
  };
}
