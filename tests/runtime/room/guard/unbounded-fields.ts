/** Finds the places of a schema at which a sender chooses the size. */
import type * as v from 'valibot';
import { clientIdSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';

interface Node {
  readonly type: string;
  readonly pipe?: readonly Node[];
  readonly requirement?: unknown;
  readonly entries?: Readonly<Record<string, Node>>;
  readonly options?: readonly Node[];
  readonly items?: readonly Node[];
  readonly item?: Node;
  readonly key?: Node;
  readonly value?: Node;
  readonly wrapped?: Node;
  readonly check?: (input: unknown) => boolean;
}

const finite = ['literal', 'picklist', 'boolean', 'null', 'undefined', 'never'];

const tooMany = Array.from({ length: 100_000 });

const actionsOf = (node: Node): readonly Node[] =>
  (node.pipe ?? []).flatMap((step) => (step.pipe ? actionsOf(step) : step));

/** Whether the pattern matches only short texts: it is anchored, and every repetition has an end. */
function isShort(pattern: unknown): boolean {
  if (!(pattern instanceof RegExp)) return false;
  const source = pattern.source.replace(/\[[^\]]*\]|\\./g, 'x');
  return /^\^.*\$$/.test(source) && !/[*+]|,\}/.test(source);
}

function isBounded(node: Node): boolean {
  const actions = actionsOf(node);
  const has = (...types: string[]): boolean => actions.some(({ type }) => types.includes(type));
  switch (node.type) {
    case 'string':
      return (
        has('max_length', 'length', 'max_bytes') ||
        actions.some(({ type, requirement }) => type === 'regex' && isShort(requirement))
      );
    case 'number':
      return has('safe_integer') || (has('max_value') && has('min_value'));
    case 'custom':
      return [node, ...actions].some((step) => step === replicaIdSchema || step === clientIdSchema);
    case 'array':
      return has('max_length', 'length');
    case 'record':
      return has('max_entries');
    default:
      return [...finite, 'strict_object', 'strict_tuple', 'variant', 'union'].includes(node.type);
  }
}

function* walk(node: Node, path: string): Generator<string, void> {
  if (node.wrapped) return yield* walk(node.wrapped, path);
  // Some lists check their length first, and then their items.
  const list = node.type === 'custom' && node.pipe?.find(({ type }) => type === 'array');
  if (list && list.item && node.check?.(tooMany) === false) {
    return yield* walk(list.item, `${path}[]`);
  }
  if (!isBounded(node)) yield `${path}: ${node.type}`;
  for (const [name, entry] of Object.entries(node.entries ?? {})) {
    yield* walk(entry, `${path}.${name}`);
  }
  if (node.type !== 'picklist') for (const option of node.options ?? []) yield* walk(option, path);
  for (const item of [...(node.items ?? []), node.item, node.value]) {
    if (item) yield* walk(item, `${path}[]`);
  }
  if (node.type === 'record' && node.key) yield* walk(node.key, `${path}[key]`);
}

/** Each as `path: type`, such as `fork.grounds: unknown`. */
export function unboundedFieldsIn(schema: v.GenericSchema, name: string): readonly string[] {
  return [...new Set(walk(schema, name))];
}
