/** Walks valibot schemas to find their untrusted text (`contract/display/untrusted-text.ts`) and their literals. */
import type * as v from 'valibot';
import {
  type UntrustedTextKind,
  schemaMarkOf,
} from '#protocols/shared/contract/display/untrusted-text.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** The properties that a valibot schema can have. Its `type` determines which are present. */
export interface SchemaNode extends v.GenericSchema {
  readonly entries?: Readonly<Record<string, SchemaNode>>;
  /** The allowed values of a picklist, or the alternative schemas of a variant or union. */
  readonly options?: readonly unknown[];
  /** For a variant, the name of its discriminator field. For a record, the schema of its keys. */
  readonly key?: string | SchemaNode;
  readonly value?: SchemaNode;
  readonly item?: SchemaNode;
  readonly items?: readonly SchemaNode[];
  readonly wrapped?: SchemaNode;
  readonly literal?: unknown;
  readonly pipe?: readonly unknown[];
}

/**
 * Returns the replacement for one untrusted string.
 * @param writer the member that the data names as the text's author; `null` if it names none
 */
export type UntrustedTextReplacer = (
  text: string,
  kind: UntrustedTextKind,
  writer: MemberId | null,
) => string;

type Mapper = (value: unknown, replace: UntrustedTextReplacer, writer: MemberId | null) => unknown;
type Fields = Readonly<Record<string, unknown>>;

/** Caches each schema's compiled mapper, because every trace is tagged. `null` if it has no untrusted text. */
const mappers = new WeakMap<SchemaNode, Mapper | null>();

/**
 * A copy of `data` in which each string that `schema` marks is replaced. Parts without marks stay the same objects.
 *
 * @param data must fit `schema`. Further fields stay as they are
 * @throws if two options of a variant with marks have the same value in its key
 */
export function mapUntrustedText<T>(
  schema: v.GenericSchema,
  data: T,
  replace: UntrustedTextReplacer,
): T {
  const map = mapperOf(schema);
  return map ? (map(data, replace, null) as T) : data;
}

function mapperOf(schema: SchemaNode): Mapper | null {
  if (!mappers.has(schema)) mappers.set(schema, compile(schema));
  return mappers.get(schema) ?? null;
}

function compile(schema: SchemaNode): Mapper | null {
  const mark = schemaMarkOf(schema);
  if (mark !== undefined && mark !== 'writer') {
    return (value, replace, writer) =>
      typeof value === 'string' ? replace(value, mark, writer) : value;
  }
  if (schema.entries) return objectMapper(schema.entries);
  if (schema.type === 'variant') return variantMapper(schema);
  if (schema.items) return tupleMapper(schema.items);
  const inner = schema.wrapped ?? schema.item ?? schema.value;
  const map = inner && mapperOf(inner);
  if (!map) return null;
  if (schema.wrapped) {
    return (value, replace, writer) =>
      value === null || value === undefined ? value : map(value, replace, writer);
  }
  if (schema.item) {
    return (list, replace, writer) => (list as unknown[]).map((one) => map(one, replace, writer));
  }
  return (record, replace, writer) =>
    Object.fromEntries(
      Object.entries(record as Fields).map(([key, one]) => [key, map(one, replace, writer)]),
    );
}

function objectMapper(entries: NonNullable<SchemaNode['entries']>): Mapper | null {
  const fields = Object.entries(entries).flatMap(([name, schema]) => {
    const map = mapperOf(schema);
    return map ? [{ name, map }] : [];
  });
  if (fields.length === 0) return null;
  const writerField = Object.entries(entries).find(([, schema]) => isWriter(schema))?.[0];
  return (object, replace, outerWriter) => {
    const copy = { ...(object as Fields) };
    const named = writerField === undefined ? null : (copy[writerField] as MemberId | null);
    const writer = named ?? outerWriter;
    for (const { name, map } of fields) {
      if (name in copy) copy[name] = map(copy[name], replace, writer);
    }
    return copy;
  };
}

const isWriter = (schema: SchemaNode): boolean =>
  schemaMarkOf(schema) === 'writer' || (schema.wrapped !== undefined && isWriter(schema.wrapped));

function variantMapper(schema: SchemaNode): Mapper | null {
  const key = schema.key as string;
  const options = schema.options as readonly SchemaNode[];
  if (!options.some(mapperOf)) return null;
  const byKey = new Map<unknown, Mapper | null>();
  for (const option of options) {
    const values = valuesOf(option.entries?.[key]);
    if (values.length === 0 || values.some((value) => byKey.has(value))) {
      throw new Error(`the field ${key} does not tell the options of its variant apart`);
    }
    for (const value of values) byKey.set(value, mapperOf(option));
  }
  return (object, replace, writer) =>
    byKey.get((object as Fields)[key])?.(object, replace, writer) ?? object;
}

function tupleMapper(items: readonly SchemaNode[]): Mapper | null {
  const maps = items.map(mapperOf);
  if (maps.every((map) => map === null)) return null;
  return (tuple, replace, writer) =>
    (tuple as unknown[]).map((item, i) => maps[i]?.(item, replace, writer) ?? item);
}

/** The values that a literal or picklist schema accepts. Empty for any other schema. */
function valuesOf(schema: SchemaNode | undefined): readonly unknown[] {
  if (schema?.type === 'literal') return [schema.literal];
  return schema?.type === 'picklist' ? (schema.options ?? []) : [];
}

/** The names of all fields in `schemas`, at any depth, each with the values of its literals and picklists. */
export function wordsByFieldOf(
  schemas: Readonly<Record<string, v.GenericSchema>>,
): ReadonlyMap<string, ReadonlySet<unknown>> {
  const fields = new Map<string, Set<unknown>>();
  function read(field: string, schema: SchemaNode): void {
    const words = fields.get(field) ?? new Set();
    fields.set(field, words);
    for (const word of valuesOf(schema)) words.add(word);
    const { type, entries = {}, options = [], items = [], pipe = [], item, wrapped } = schema;
    const variants = type === 'picklist' ? [] : options;
    for (const part of [...variants, ...items, ...pipe, item, wrapped])
      if (part) read(field, part as SchemaNode);
    for (const [inner, part] of Object.entries(entries)) read(inner, part);
  }
  for (const [field, schema] of Object.entries(schemas)) read(field, schema);
  return fields;
}

/** The values of all literals and picklists in `schemas`, at any depth. */
export const schemaLiteralsOf = (schemas: readonly v.GenericSchema[]): ReadonlySet<unknown> =>
  new Set(
    schemas.flatMap((root) =>
      [...wordsByFieldOf({ root }).values()].flatMap((words) => [...words]),
    ),
  );
