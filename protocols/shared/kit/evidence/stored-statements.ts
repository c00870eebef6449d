/**
 * Statements in files, which another release may have signed. Their bodies may lack fields of today's messages, or have
 * more. A signature covers the body as it was stored, so nothing here adds a field or drops one.
 */
import * as v from 'valibot';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { canonicalJson } from '../encoding/canonical.ts';
import { aggregateSignedSchema, optionalShareSchema } from '../signatures/aggregate.ts';
import { isSigned, type Signed, type Statement } from '../signatures/signed.ts';
import type { VerificationContext } from './evidence.ts';

function hasCanonicalText(value: unknown): boolean {
  try {
    canonicalJson(value as Json);
    return true;
  } catch {
    return false;
  }
}

const anyBodySchema = v.custom<Statement>(
  (body) => typeof (body as Partial<Statement> | null)?.kind === 'string' && hasCanonicalText(body),
);

/** A statement of any protocol and version: enough to check its signature. Its body is not copied. */
export const anyStatementSchema: v.GenericSchema<unknown, Signed> = v.union([
  optionalShareSchema(anyBodySchema),
  aggregateSignedSchema(anyBodySchema),
]);

/** Whether all statements at any depth of `value` are validly signed. It needs no rule of a protocol. */
export function hasOnlyValidSignatures(value: unknown, verification: VerificationContext): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (isSigned(value)) {
    if (!v.is(anyStatementSchema, value) || !verification.hasValidSignature(value)) return false;
  }
  return Object.values(value).every((part) => hasOnlyValidSignatures(part, verification));
}

/** A rule has read a field that a stored statement does not have. So the rule cannot judge that statement. */
class MissingFieldError extends Error {}

/** The result of `judge`, or the error if it has read a field that a stored statement lacks. */
export function unlessFieldMissing<T>(judge: () => T): T | MissingFieldError {
  try {
    return judge();
  } catch (error) {
    if (error instanceof MissingFieldError) return error;
    throw error;
  }
}

/** The parts of valibot's schemas that hold other schemas. */
interface SchemaNode extends v.GenericSchema {
  readonly pipe?: readonly [SchemaNode, ...v.GenericPipeAction[]];
  readonly entries?: Readonly<Record<string, SchemaNode>>;
  readonly options?: readonly SchemaNode[];
  readonly item?: SchemaNode;
  readonly wrapped?: SchemaNode;
}

/**
 * Today's schema of statements, for stored ones: a body may lack fields, or have unknown ones. The fields that it shares
 * with today's keep their types and bounds, on which the rules rely. A rule that took a missing field for `undefined`
 * could convict an honest replica, so reading one throws a {@link MissingFieldError}.
 */
export function storedStatementSchema<S extends Statement>(
  statement: v.GenericSchema<unknown, Signed<S>>,
): v.GenericSchema<unknown, Signed<S>> {
  return withOpenFields(statement) as typeof statement;
}

function withOpenFields(schema: SchemaNode): v.GenericSchema {
  const { type, pipe, entries, options, item, wrapped } = schema;
  if (pipe) {
    const [first, ...actions] = pipe;
    return v.pipe(withOpenFields(first), ...actions);
  }
  if (entries) return openObjectSchema(entries);
  if (item) return v.array(withOpenFields(item));
  if (options && (type === 'union' || type === 'variant'))
    return v.union(options.map(withOpenFields));
  if (wrapped && type === 'nullable') return v.nullable(withOpenFields(wrapped));
  if (wrapped && type === 'exact_optional') return v.exactOptional(withOpenFields(wrapped));
  return schema;
}

function openObjectSchema(entries: NonNullable<SchemaNode['entries']>): v.GenericSchema {
  const fields = Object.entries(entries);
  const opened = Object.fromEntries(fields.map(([name, field]) => [name, withOpenFields(field)]));
  // No signature covers the fields beside a body, so anybody could add one, such as a false share.
  if ('body' in entries) return v.strictObject(opened);
  const required = fields.flatMap(([name, { type }]) => (type.endsWith('optional') ? [] : name));
  return v.pipe(
    v.partial(v.looseObject(opened)),
    v.transform((value) => {
      for (const name of required) if (!(name in value)) markMissing(value, name);
      return value;
    }),
  );
}

/** The property is not enumerable, so it stays out of the signed text. */
function markMissing(value: object, name: string): void {
  Object.defineProperty(value, name, {
    get() {
      throw new MissingFieldError(`it lacks the field "${name}"`);
    },
  });
}
